package io.tallystick.cards.bank;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.exchange.PaymentFile;
import io.tallystick.cards.flow.CardPayments;
import io.tallystick.cards.flow.CardPayments.Payment;
import io.tallystick.cards.flow.Catalogue;
import io.tallystick.cards.flow.DuePayOuts;
import io.tallystick.cards.flow.DuePayOuts.Withheld;
import io.tallystick.cards.table.TableName;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.ledger.BankTables;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.forgotten.PayOutTerms;
import io.tallystick.program.inbox.Retries;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Pays creditors out after each settlement, where the table {@code funding} says so. It runs apart
 * from the settlements, and one member's failure delays no other. Not thread-safe.
 */
public final class AutomaticPayOuts {
  /** Between checks of a pay-out that waits for approval. Another task pays it once approved. */
  private static final Duration BETWEEN_REQUESTS = Duration.ofHours(1);

  /** After this time without a file, the copy that booked a pay-out is taken to have ended. */
  private static final Duration TO_WRITE = Duration.ofMinutes(1);

  private final Ledger ledger;
  private final CardBank bank;
  private final Path folder;
  private final InstantSource clock;
  private final Results results;
  private final Catalogue catalogue;
  private final DuePayOuts payOuts;
  private final CardPayments payments;
  private final Retries<Payment> retries;
  private final Map<Payment, Instant> requested = new HashMap<>();

  /** By currency, since when it is paid out without a break, as of {@link #version}. */
  private Map<String, Long> sinceNs = Map.of();

  private int version;

  /** Receives what happens to each pay-out. */
  public interface Results {
    void ordered(Payment payment, Path file);

    void waits(Payment payment);

    void withheld(Withheld part);

    void refused(Payment payment, TallystickException reason);
  }

  /**
   * @param folder contains {@code bank}, and {@code payments} for currencies without a nostro
   *     account
   */
  public AutomaticPayOuts(
      Ledger ledger, CardBank bank, Path folder, InstantSource clock, Results results) {
    this.ledger = ledger;
    this.bank = bank;
    this.folder = folder;
    this.clock = clock;
    this.results = results;
    this.catalogue = new Catalogue(ledger);
    this.payOuts = new DuePayOuts(ledger);
    this.payments = new CardPayments(ledger);
    this.retries = new Retries<>(clock);
  }

  /** Orders what is due. A pay-out that is refused is tried again in later rounds. */
  public void run(String who) throws IOException {
    catalogue.inForce(TableName.FUNDING, Long.MAX_VALUE).ifPresent(this::readSince);
    if (sinceNs.isEmpty()) {
      return;
    }
    payOuts.fix(sinceNs, this::withheld);
    List<Payment> due = payOuts.due();
    requested.keySet().retainAll(new HashSet<>(due));
    List<Payment> now = due.stream().filter(this::isDue).toList();
    if (now.isEmpty()) {
      return;
    }

    OrderFolder out =
        OrderFolder.ofServer(BankFolder.orders(folder.resolve("bank")), bank.calendars(ledger));
    BankTables tables = bank.tables(ledger);
    PayOuts orders = new PayOuts(ledger, bank, tables, out);
    for (Payment payment : now) {
      try {
        pay(payment, tables, orders, who);
        retries.succeeded(payment);
      } catch (TallystickException e) {
        refused(payment, e);
      }
    }
  }

  private void withheld(Withheld part) {
    results.withheld(part);
    Payment rest = part.payment();
    bank.money(ledger)
        .orders()
        .forgotten()
        .payOuts()
        .withheld(
            new PayOutTerms(
                rest.member(), rest.currency(), rest.reference(), rest.amount(), List.of()));
  }

  private void readSince(Settled latest) {
    if (latest.data().data32() == version) {
      return;
    }
    Map<String, Long> since = new HashMap<>();
    Set<String> unbroken = new HashSet<>(paidOut(latest));
    Optional<Settled> table = Optional.of(latest);
    while (table.isPresent() && !unbroken.isEmpty()) {
      long loadedNs = table.get().timestampNs();
      unbroken.retainAll(paidOut(table.get()));
      unbroken.forEach(currency -> since.put(currency, loadedNs));
      table = catalogue.inForce(TableName.FUNDING, loadedNs - 1);
    }
    sinceNs = since;
    version = latest.data().data32();
  }

  private Set<String> paidOut(Settled table) {
    return catalogue.asOf(Set.of(TableName.FUNDING), table.timestampNs()).paidOut();
  }

  private boolean isDue(Payment payment) {
    Instant last = requested.get(payment);
    return sinceNs.containsKey(payment.currency())
        && retries.isDue(payment)
        && (last == null || !clock.instant().isBefore(last.plus(BETWEEN_REQUESTS)));
  }

  private void pay(Payment payment, BankTables tables, PayOuts orders, String who)
      throws IOException {
    boolean hasNostro = tables.payingFrom(payment.currency(), Use.SETTLEMENT).isPresent();
    if (hasNostro && payments.isPaidOut(payment)) {
      // Repeating it would send the order again, as a possible duplicate.
      payOuts.end(payment);
      return;
    }
    PayOut payOut =
        new PayOut(payment.member(), payment.currency(), payment.amount(), payment.reference());
    if (!payments.isPaidOut(payment)
        && orders.isPaidByBank(payOut, Use.SETTLEMENT, () -> payOuts.since(payment))) {
      payOuts.end(payment);
      return;
    }
    Optional<Paid> paid = orders.payByOrder(payOut, Use.SETTLEMENT, who);
    if (paid.isEmpty()) {
      payAtOnce(payment, who);
    } else if (paid.get().outcome() != PaymentOutcome.WAITING) {
      paid.get().file().ifPresent(path -> results.ordered(payment, path));
      payOuts.end(payment);
    } else if (requested.put(payment, clock.instant()) == null) {
      results.waits(payment);
    }
  }

  private void payAtOnce(Payment payment, String who) throws IOException {
    if (!payments.isPaidOut(payment)) {
      payOuts.refuseShortfall(payment);
    }
    boolean isOwn = payments.payOut(payment, who) == PaymentOutcome.DONE;
    Settled paid = payments.paidOut(payment);
    if (!isOwn && PayOuts.leavesFileToOperator(ledger, paid, payment.reference())) {
      payOuts.end(payment);
    } else if (isOwn || clock.instant().isAfter(paid.time().plus(TO_WRITE))) {
      PaymentFile file =
          new PaymentFile(folder.resolve("payments"), catalogue.latest(Set.of(TableName.MEMBERS)));
      results.ordered(payment, file.write(payment, paid));
      payOuts.end(payment);
    }
  }

  private void refused(Payment payment, TallystickException reason) {
    if (Failures.isOutage(reason)) {
      throw reason;
    }
    boolean isOvertaken =
        Set.of("funds_missing", "window_unfunded", CardPayments.OVER_LIMIT).contains(reason.code())
            && payments.isPaidOut(payment);
    if (!isOvertaken && retries.failed(payment, reason.code())) {
      results.refused(payment, reason);
    }
    if (Set.of("order_withdrawn", "reference_used").contains(reason.code())) {
      payOuts.end(payment);
      retries.succeeded(payment);
    }
  }
}
