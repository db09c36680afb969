package io.tallystick.fx.defaults;

import io.tallystick.fx.defaults.book.Order;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The transfers of one step: money, and the notes that change the book of defaults. */
final class Entries {
  private final List<Entry> entries = new ArrayList<>();
  private final List<AccountDraft> accounts = new ArrayList<>();

  /**
   * @param ends the order whose end this row records
   */
  private record Entry(int code, Movement movement, String note, Optional<Order> ends) {}

  Entries note(String note) {
    entries.add(new Entry(Code.DEFAULT_RECORD, Accounts.none(), note, Optional.empty()));
    return this;
  }

  /** The id of this row follows from the order, so an order ends once. */
  Entries end(Order order, String note) {
    entries.add(new Entry(Code.DEFAULT_RECORD, Accounts.none(), note, Optional.of(order)));
    return this;
  }

  static Id endId(String orderKey) {
    return new Ids().of("default/end/" + orderKey);
  }

  Entries move(int code, Movement movement, String note) {
    entries.add(new Entry(code, movement, note, Optional.empty()));
    return this;
  }

  /** Credits a member's balance from its debt account, which leaves its position as it is. */
  Entries debt(String member, String currency, long amount, String note) {
    AccountDraft debt = Accounts.debtDraft(member, currency);
    return opening(debt)
        .move(
            Code.DEFAULT_DEBT,
            new Movement(debt.name(), Accounts.balance(member, currency), amount, currency),
            note);
  }

  /** Names an account that may not exist yet. */
  Entries opening(AccountDraft account) {
    accounts.add(account);
    return this;
  }

  List<Movement> movements() {
    return entries.stream()
        .filter(one -> one.code != Code.DEFAULT_RECORD)
        .map(Entry::movement)
        .toList();
  }

  List<AccountDraft> accounts() {
    return accounts.stream().distinct().toList();
  }

  /**
   * The rows. A step's digest covers ids but not notes, so each id also follows from its note.
   *
   * @param turn number of the step
   * @param attempt from 0; a refusal burns the ids of an attempt
   */
  List<Posting> rows(long turn, int attempt) {
    Ids ids = new Ids();
    List<Posting> rows = new ArrayList<>();
    for (Entry entry : entries) {
      Id id =
          entry.ends.isPresent()
              ? endId(entry.ends.get().key())
              : ids.of("default/" + turn + '/' + attempt + '/' + rows.size() + '/' + entry.note);
      rows.add(Posting.of(id, entry.code, entry.movement).with(entry.note));
    }
    return rows;
  }
}
