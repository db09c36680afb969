package io.tallystick.queue.settle;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.queue.error.QueueError;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.event.PaymentEntered;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.Payment;
import io.tallystick.queue.settle.payment.PaymentName;
import io.tallystick.queue.settle.payment.State;
import io.tallystick.queue.settle.payment.Step;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

/** Operations on single payments: enter, list, change and cancel. */
public final class QueueDesk {

  /** Retries after concurrent changes of the payment. */
  private static final int LOOKS_MAX = 100;

  private final Ledger ledger;
  private final QueueReads reads;
  private final Settler settler;
  private final EntrySettlement onEntry;
  private final InstantSource clock;
  private final QueueIds ids = new QueueIds();

  public QueueDesk(Ledger ledger, InstantSource clock) {
    this.clock = clock;
    this.onEntry = new EntrySettlement(ledger);
    this.ledger = ledger;
    this.reads = new QueueReads(ledger);
    this.settler = new Settler(ledger);
  }

  /**
   * Enters a payment. It settles at once if its payer has the funds and no earlier payment blocks
   * it, or if it offsets payments from its payee. A repeated payment has no effect; a different one
   * with the same name is refused.
   */
  public Entry enter(Payment payment) {
    enterAll(List.of(payment));
    onEntry.settle(payment, clock.instant());
    return reads.payment(payment.name());
  }

  /**
   * Enters payments for the next run. If some names belong to different payments, it enters the
   * others and then fails with {@code reference_used}.
   */
  public void enterAll(List<Payment> payments) {
    Map<String, Set<String>> banks = new TreeMap<>();
    for (Payment payment : payments) {
      Set<String> known = banks.computeIfAbsent(payment.currency(), code -> new TreeSet<>());
      known.add(payment.name().payer());
      known.add(payment.payee());
    }
    banks.forEach((currency, known) -> ledger.open(QueueAccounts.of(known, currency)));
    List<PaymentName> taken = new ArrayList<>();
    int from = 0;
    for (Body body : Body.of(payments.stream().map(this::entry).map(List::of).toList())) {
      int to = from + body.rows().size();
      taken.addAll(enterBody(payments.subList(from, to), body.rows()));
      from = to;
    }
    if (!taken.isEmpty()) {
      throw Refusals.referencesUsed(taken, payments.size());
    }
  }

  /** Returns the names that belong to different payments. */
  private List<PaymentName> enterBody(List<Payment> payments, List<Posting> rows) {
    List<RowResult> results = ledger.submit(rows).join();
    List<PaymentName> taken = new ArrayList<>();
    for (int row = 0; row < payments.size(); row++) {
      if (results.get(row).isTakenOtherwise()) {
        taken.add(payments.get(row).name());
      } else if (!results.get(row).isSettled()) {
        throw Refusals.of(results.get(row));
      }
    }
    return taken;
  }

  private Posting entry(Payment payment) {
    return new PaymentEntered(payment).posting(ids);
  }

  /** Waiting and held payments by currency, in settlement order. */
  public List<Entry> open() {
    Book book = reads.book();
    return book.currencies().stream().flatMap(currency -> book.open(currency).stream()).toList();
  }

  /** The current state of a payment. */
  public Entry payment(PaymentName name) {
    return reads.payment(name);
  }

  /** Changes a payment. Does nothing if the change has already been made. */
  public Entry change(PaymentName name, Step step, String who) {
    for (int looks = 0; looks < LOOKS_MAX; looks++) {
      Entry entry = reads.payment(name);
      if (isDone(entry, step)) {
        return entry;
      }
      if (entry.state().isLast()) {
        throw QueueError.PAYMENT_ENDED.error(
            name + " is " + entry.state().text() + ": it cannot be " + step.text() + " any more");
      }
      if (settler.change(entry, step, who)) {
        return reads.payment(name);
      }
    }
    throw QueueError.PAYMENT_CHANGING.error(
        "others changed " + name + " " + LOOKS_MAX + " times meanwhile: run the command again");
  }

  private static boolean isDone(Entry entry, Step step) {
    return switch (step) {
      case HOLD -> entry.state() == State.HELD;
      case RELEASE -> entry.state() == State.WAITING;
      case CANCEL -> entry.state() == State.CANCELLED;
      case EXPIRE -> entry.state() == State.EXPIRED;
      case URGENT, HIGH, NORMAL -> !entry.state().isLast() && Step.to(entry.priority()) == step;
    };
  }
}
