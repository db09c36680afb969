package io.tallystick.queue.settle;

import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.PaymentName;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Reads the queue from the ledger. */
final class QueueReads {

  private final Ledger ledger;

  QueueReads(Ledger ledger) {
    this.ledger = ledger;
  }

  /** All waiting payments, and some that have ended. */
  Book book() {
    // Each run records the entry time of the oldest waiting payment, which limits what is read.
    long fromNs = ledger.latest(Query.of(QueueCode.RUN)).map(run -> run.data().data64()).orElse(0L);
    return book(fromNs, Long.MAX_VALUE);
  }

  /** The current state of all payments entered in a period. */
  Book book(long fromNs, long toNs) {
    List<Settled> entered = ledger.find(Query.of(QueueCode.ENTERED).between(fromNs, toNs));
    if (entered.isEmpty()) {
      return Book.of(List.of(), List.of(), List.of(), new QueueIds()::entered);
    }
    long firstNs = entered.get(0).timestampNs();
    return Book.of(
        entered,
        ledger.find(Query.of(QueueCode.STEP).between(firstNs, Long.MAX_VALUE)),
        ledger.find(Query.of(QueueCode.PAID).between(firstNs, Long.MAX_VALUE)),
        new QueueIds()::entered);
  }

  /** One payment; fails with {@code payment_not_found}. */
  Entry payment(PaymentName name) {
    Id id = new QueueIds().entered(name);
    Settled entered =
        ledger
            .find(id)
            .orElseThrow(() -> QueueError.PAYMENT_NOT_FOUND.error("there is no payment " + name));
    return Book.of(
            List.of(entered),
            ledger.find(Query.of(QueueCode.STEP).with(id)),
            ledger.find(Query.of(QueueCode.PAID).with(id)),
            new QueueIds()::entered)
        .all()
        .get(0);
  }

  /** Available balances of the payers and payees of some payments, in minor units. */
  Map<String, Long> balances(Collection<Entry> entries, String currency) {
    Set<String> banks = new TreeSet<>();
    for (Entry entry : entries) {
      banks.add(entry.payer());
      banks.add(entry.payment().payee());
    }
    return balances(banks, currency);
  }

  /** Available balances, less pending debits and debts, in minor units; 0 and more. */
  Map<String, Long> balances(Set<String> banks, String currency) {
    List<String> accounts = new ArrayList<>();
    for (String bank : banks) {
      accounts.add(QueueAccounts.paying(bank, currency));
      accounts.add(QueueAccounts.debt(bank, currency));
    }
    var sheet = ledger.balances(accounts, Ledger.NOW);
    Map<String, Long> balances = new HashMap<>();
    for (String bank : banks) {
      long available = sheet.get(QueueAccounts.paying(bank, currency)).available();
      long debt = -sheet.get(QueueAccounts.debt(bank, currency)).net();
      balances.put(bank, Math.max(0, available - debt));
    }
    return balances;
  }
}
