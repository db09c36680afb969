package io.tallystick.nostro.ledger;

import io.tallystick.nostro.ledger.Debts.Debt;
import io.tallystick.nostro.ledger.EntryNote.Purpose;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Counts open items and unanswered payment orders of one nostro account. Reads each transfer once,
 * so that pages can poll it. Not thread-safe.
 */
public final class Backlog {
  private final Ledger ledger;
  private final String suspense;
  private final String bank;
  private final OpenKeys items;
  private final OrderBook orders;

  /** Members that have paid in what the bank has taken back. */
  private final Set<String> reversed = new TreeSet<>();

  private final Debts debts;
  private final Nostro nostro;
  private long suspenseReadNs;
  private long bankReadNs;

  public Backlog(Ledger ledger, MemberMoney money, Nostro nostro) {
    BankAccounts accounts = new BankAccounts(money.program());
    this.ledger = ledger;
    this.suspense = accounts.suspense(nostro.currency());
    this.bank = accounts.bank(nostro);
    this.debts = new Debts(ledger, money);
    this.nostro = nostro;
    this.orders = new OrderBook(ledger, money);
    this.items = new OpenKeys(accounts.world(nostro));
  }

  /** Reads new transfers. */
  public void catchUp() {
    suspenseReadNs = read(suspense, suspenseReadNs, items::take);
    bankReadNs =
        read(
            bank,
            bankReadNs,
            row -> {
              reversal(row);
            });
  }

  private long read(String account, long afterNs, Consumer<Settled> each) {
    long[] latestNs = {afterNs};
    ledger.transfersOf(
        account,
        afterNs + 1,
        Long.MAX_VALUE,
        row -> {
          each.accept(row);
          latestNs[0] = row.timestampNs();
        });
    return latestNs[0];
  }

  private void reversal(Settled row) {
    // Read as JSON only if needed, since there may be 100,000 entries.
    if (row.code() == Codes.BANK_ENTRY && row.note().contains(Purpose.PAY_IN_TAKEN_BACK.name())) {
      reversed.add(EntryNote.read(row.note()).subject());
    }
  }

  /** Members' debts from pay-ins that the bank has reversed. */
  public List<Debt> debts() {
    return reversed.isEmpty() ? List.of() : debts.of(reversed);
  }

  /** Entries not yet attributed to a member, order or pay-in. */
  public int openItems() {
    return items.keys().size();
  }

  /** Payment orders that the bank has neither answered nor executed. */
  public int unansweredOrders() {
    return orders.unanswered(nostro);
  }
}
