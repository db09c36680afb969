package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.event.defaults.DebtBooked;
import io.tallystick.fx.club.event.defaults.DefaultRows;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/** The transfers of one step: money, and the records that change the book of defaults. */
final class Entries {
  private final List<Entry> entries = new ArrayList<>();
  private final List<AccountDraft> accounts = new ArrayList<>();

  private record Entry(Event event, Movement movement) {}

  Entries record(Event event) {
    return move(event, Accounts.none());
  }

  Entries move(Event event, Movement movement) {
    entries.add(new Entry(event, movement));
    return this;
  }

  /** Credits a member's balance from its debt account, which leaves its position as it is. */
  Entries debt(String member, String currency, long amount, DebtBooked.Cause cause) {
    AccountDraft debt = Accounts.debtDraft(member, currency);
    return opening(debt)
        .move(
            new DebtBooked(cause),
            new Movement(debt.name(), Accounts.balance(member, currency), amount, currency));
  }

  /** Names an account that may not exist yet. */
  Entries opening(AccountDraft account) {
    accounts.add(account);
    return this;
  }

  List<Movement> movements() {
    return entries.stream()
        .filter(one -> one.event.code() != Code.DEFAULT_RECORD)
        .map(Entry::movement)
        .toList();
  }

  List<AccountDraft> accounts() {
    return accounts.stream().distinct().toList();
  }

  /**
   * @param turn number of the step
   * @param attempt from 0; a refusal burns the ids of an attempt
   */
  List<Posting> rows(long turn, int attempt) {
    List<Posting> rows = new ArrayList<>();
    for (Entry entry : entries) {
      rows.add(DefaultRows.inStep(entry.event, entry.movement, turn, attempt, rows.size()));
    }
    return rows;
  }
}
