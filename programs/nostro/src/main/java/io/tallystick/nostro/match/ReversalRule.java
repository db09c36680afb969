package io.tallystick.nostro.match;

import io.tallystick.base.Lazy;
import java.util.EnumSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

/** Finds the payment that a reversal takes back, in whichever order the two are reported. */
public final class ReversalRule {
  private static final Set<Place> REVERSIBLE =
      EnumSet.of(
          Place.SUSPENSE, Place.PAID_IN, Place.ASSIGNED, Place.NETWORK, Place.TYPED, Place.SWEEP);

  /** The total of a batch takes its parts back in one request. */
  private static final int PARTS_MAX = 200;

  private final NostroBooks books;

  /** Reversals in suspense, which are few. */
  private final PaymentIndex unplaced = new PaymentIndex(PaymentIndex::references);

  private boolean hasUnplaced;

  /** Built for the first reversal, since most files have none. */
  private final Lazy<Candidates> candidates = new Lazy<>(this::indexAll);

  private record Candidates(PaymentIndex byReference, PaymentIndex byPayer) {
    void add(BankPayment payment) {
      byReference.add(payment);
      byPayer.add(payment);
    }
  }

  public ReversalRule(NostroBooks books) {
    this.books = books;
    books.payments().forEach(this::add);
  }

  /** Adds a payment that is new, or has a new report. */
  public void add(BankPayment payment) {
    if (payment.place() == Place.SUSPENSE && payment.any(Report::isReversal)) {
      unplaced.add(payment);
      hasUnplaced = true;
    }
    candidates.ifComputed().ifPresent(built -> built.add(payment));
  }

  private Candidates indexAll() {
    Candidates all =
        new Candidates(
            new PaymentIndex(PaymentIndex::references), new PaymentIndex(PaymentIndex::payer));
    for (BankPayment payment : books.payments()) {
      add(payment);
      all.add(payment);
    }
    return all;
  }

  /**
   * The payment that a reversal takes back: the only one that a reference names, or else the latest
   * of the payer's if they all went to the same member.
   */
  public Optional<BankPayment> reversedBy(Report reversal) {
    List<BankPayment> named =
        candidates.get().byReference().all(reversal).filter(one -> fits(one, reversal)).toList();
    List<BankPayment> byBank =
        named.stream().filter(one -> one.sharesBankReference(reversal)).toList();
    // The payments of a batch all have its reference.
    List<BankPayment> byBoth =
        byBank.stream()
            .filter(
                one -> one.any(it -> it.references().sharesPayerReference(reversal.references())))
            .toList();
    List<BankPayment> found = byBank.isEmpty() ? named : byBoth.isEmpty() ? byBank : byBoth;
    if (found.isEmpty()) {
      found = candidates.get().byPayer().all(reversal).filter(one -> fits(one, reversal)).toList();
    }
    // A line and the notice that operators have matched it with are one candidate.
    List<BankPayment> left =
        found.stream()
            .filter(ReversalRule::isReversible)
            .map(one -> holders(one).size() == 1 ? holders(one).get(0) : one)
            .distinct()
            .toList();
    boolean isClear = left.size() == 1 || haveOneOwner(left);
    boolean isElsewhere =
        found.stream().anyMatch(one -> one.place() == Place.HELD && one.isStated());
    return isClear && !isElsewhere ? Optional.of(latest(left, reversal)) : Optional.empty();
  }

  private static boolean haveOneOwner(List<BankPayment> payments) {
    List<String> owners =
        payments.stream()
            .map(one -> one.place() == Place.SUSPENSE ? "" : one.placement().subject())
            .distinct()
            .toList();
    return owners.size() == 1 && !owners.contains("");
  }

  /** Prefers the reversal's value date, since it decides whether available money is taken back. */
  private static BankPayment latest(List<BankPayment> equal, Report reversal) {
    return equal.stream()
        .filter(one -> reversal.valueDay() != Report.UNDATED)
        .filter(one -> one.any(report -> report.valueDay() == reversal.valueDay()))
        .reduce((earlier, later) -> later)
        .orElse(equal.get(equal.size() - 1));
  }

  /** The reversal in suspense that names a payment which is reported only now. */
  public Optional<BankPayment> reversalOf(Report report) {
    if (!hasUnplaced || report.isReversal()) {
      return Optional.empty();
    }
    List<BankPayment> found =
        unplaced
            .all(report)
            .filter(one -> one.place() == Place.SUSPENSE && one.amount() == -report.amount())
            .filter(one -> !one.any(it -> it.differsInParty(report)))
            .filter(one -> !mayNameAnother(one.first(), report))
            .filter(one -> one.first().day() >= report.earliestDay())
            .toList();
    return found.size() == 1 ? Optional.of(found.get(0)) : Optional.empty();
  }

  private static boolean mayNameAnother(Report reversal, Report payment) {
    return reversal.payer().identity() == 0
        && reversal.references().sharesOnlyBankReference(payment.references());
  }

  /** The payments that hold the money of one: itself, or the parts of a batch. */
  public static List<BankPayment> holders(BankPayment payment) {
    return payment.place() == Place.BATCH
        ? payment.parts().stream().flatMap(part -> holders(part).stream()).toList()
        : List.of(payment);
  }

  private static boolean isReversible(BankPayment payment) {
    List<BankPayment> holders = holders(payment);
    return payment.unsplit() == 0
        && holders.size() <= PARTS_MAX
        && holders.stream()
            .allMatch(one -> REVERSIBLE.contains(one.place()) || one.placement().isForward());
  }

  private static boolean fits(BankPayment payment, Report reversal) {
    boolean isReversible =
        payment.place() != Place.VOID && !payment.isDropped() && !payment.first().isReversal();
    boolean isEarlier =
        reversal.bookingDay() == Report.UNDATED
            || payment.first().bookingDay() <= reversal.bookingDay();
    Predicate<Report> differs =
        one ->
            one.differsInParty(reversal) || one.references().differsInUetr(reversal.references());
    return payment.amount() == -reversal.amount()
        && isReversible
        && isEarlier
        && !payment.any(differs);
  }
}
