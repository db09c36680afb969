package io.tallystick.nostro.match;

import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * Decides whether a notice reports a new payment. A notice taken for a repeat by mistake is booked
 * by its statement; one booked by mistake may be paid out. So evidence of a repeat prevails. An
 * entry of an intraday report is a notice in a format of its own.
 */
public final class NoticeRule {
  /** A reference that more payments of one amount share identifies none of them. */
  private static final int SHARERS_MAX = 32;

  private static final List<Source> FORMATS =
      List.of(Source.ISO_NOTICE, Source.MT_NOTICE, Source.ISO_INTRADAY, Source.MT_INTRADAY);

  private final PaymentIndex byFingerprint = new PaymentIndex(PaymentIndex.by(Report::fingerprint));
  private final PaymentIndex byReference = new PaymentIndex(PaymentIndex::references, SHARERS_MAX);

  /** For each format, the payments that may lack a notice in it. */
  private final Map<Source, PaymentIndex> unnoticed = new EnumMap<>(Source.class);

  /** Payments with a notice that has no reference of the bank, or whose format is unknown. */
  private final PaymentIndex vague = new PaymentIndex(Report::days);

  private final PaymentIndex byDay = new PaymentIndex(Report::days);

  /** Payments by those of their lines that have another value date than their first notice. */
  private final PaymentIndex redated = new PaymentIndex(Report::days);

  private final PaymentIndex payIns = PaymentIndex.ofPayIns();

  /** Two entries of one message are two payments. */
  private final Set<BankPayment> ofMessage = new HashSet<>();

  private final ChangedReferences changed = new ChangedReferences(byDay, ofMessage);
  private final Predicate<BankPayment> isOverdue;

  /** The rule for notices with the given amounts, in minor units. */
  public NoticeRule(NostroBooks books, Set<Long> amounts) {
    this.isOverdue = books.overdue();
    FORMATS.forEach(format -> unnoticed.put(format, new PaymentIndex(PaymentIndex::amount)));
    List<BankPayment> known =
        new ArrayList<>(
            books.payments().stream().filter(one -> amounts.contains(one.amount())).toList());
    // Newest first, since searches are bounded and most notices concern the last days.
    Collections.reverse(known);
    known.forEach(payment -> payment.reports().forEach(report -> index(payment, report)));
    books.payments().stream().filter(one -> one.place().isBooked()).forEach(payIns::add);
  }

  public void beginMessage() {
    ofMessage.clear();
    changed.beginReport();
  }

  /** Records what an entry of the current message has become. */
  public void add(BankPayment payment, Report notice) {
    ofMessage.add(payment);
    index(payment, notice);
    payIns.add(payment, notice);
  }

  /** Records a payment that the current message has reported before its load was interrupted. */
  public void exclude(BankPayment payment) {
    ofMessage.add(payment);
  }

  private void index(BankPayment payment, Report report) {
    if (report.source() == Source.GAP || report.source() == Source.INTERNAL) {
      return;
    }
    byFingerprint.add(payment, report);
    byReference.add(payment, report);
    for (Source format : unnoticed.keySet()) {
      if (!payment.has(format)) {
        unnoticed.get(format).add(payment, report);
      }
    }
    if (report.source().isNotice()) {
      byDay.add(payment, report);
      if (report.references().bank() == 0) {
        vague.add(payment, report);
      }
    } else if (report.valueDay() != payment.first().valueDay()) {
      redated.add(payment, report);
    }
  }

  /** Whether this very notice is recorded for the payment. */
  public static boolean isRecorded(BankPayment payment, Report notice) {
    return payment.any(known -> known.fingerprint() == notice.fingerprint());
  }

  /**
   * Decides about a notice.
   *
   * @param payOuts finds those whose orders it names, which may cost a request to the ledger
   */
  public Verdict decide(Report notice, Supplier<List<String>> payOuts) {
    Optional<BankPayment> same = identified(notice).or(() -> repeated(notice));
    if (same.isEmpty()) {
      return changed.pair(notice) || isDoubtful(notice) ? Verdict.DOUBTFUL : Verdict.NEW;
    }
    BankPayment payment = same.get();
    // An entry that was held before still accounts for its missing reference.
    if (!payment.place().isBooked() && !changed.pair(notice) && isReleased(payment, notice)) {
      return Verdict.releases(payment);
    }
    return isRecorded(payment, notice) || !PayeeRule.differ(notice, payOuts.get(), payment)
        ? Verdict.repeats(payment)
        : Verdict.DOUBTFUL;
  }

  /** Whether this report lists a held entry beside an equal one, and no other doubt remains. */
  private boolean isReleased(BankPayment held, Report entry) {
    boolean isListedTwice = changed.hasListedEqual(entry);
    ofMessage.add(held);
    return isListedTwice
        && isRecorded(held, entry)
        && held.place() == Place.HELD
        && !held.placement().isAlarm()
        && held.awaitsStatement()
        && !isOverdue.test(held)
        && !isDoubtful(entry);
  }

  /** The payment that its fingerprint, its UETR or the bank's reference identifies. */
  public Optional<BankPayment> identified(Report notice) {
    Predicate<Report> sharesUetr = known -> known.references().sharesUetr(notice.references());
    return byFingerprint
        .first(notice, one -> isRecorded(one, notice))
        .or(() -> referenced(notice, one -> one.any(sharesUetr)))
        .or(
            () ->
                referenced(
                    notice, one -> one.sharesDay(notice) && one.sharesBankReference(notice)));
  }

  private Optional<BankPayment> repeated(Report notice) {
    return referenced(notice, one -> one.sharesDay(notice) && isFirstOfItsFormat(one, notice))
        .or(() -> lacking(notice, one -> isListedIntraday(one, notice)))
        .or(() -> lacking(notice, one -> !one.hasNotice() && one.sharesDay(notice)))
        .or(() -> referenced(notice, one -> !one.hasNotice() && one.any(notice::isShortlyBefore)));
  }

  /** Intraday reports list what other formats report too, so the payer and the dates suffice. */
  private static boolean isListedIntraday(BankPayment payment, Report notice) {
    long payer = notice.payer().identity();
    return (notice.source().isIntraday() || payment.hasIntraday())
        && payer != 0
        && payment.any(one -> one.payer().identity() == payer)
        && payment.sharesDay(notice)
        && !payment.differsInValueDate(notice);
  }

  private static boolean isFirstOfItsFormat(BankPayment payment, Report notice) {
    return !payment.has(notice.source()) && !payment.has(Source.NOTICE);
  }

  private boolean isDoubtful(Report notice) {
    PaymentIndex sameFormat = notice.references().bank() == 0 ? byDay : vague;
    return referenced(
            notice,
            one ->
                (one.sharesDay(notice) && !isOtherEntry(one, notice))
                    || isQuotedNearby(one, notice))
        .or(() -> lacking(notice, one -> mayBeItsOtherReport(one, notice)))
        .or(() -> sameFormat.first(notice, one -> resembles(one, notice) && one.sharesDay(notice)))
        .or(() -> payIns.first(notice, one -> isRestated(one, notice)))
        .or(() -> redated.first(notice, one -> mayHaveTakenItsLine(one, notice)))
        .isPresent();
  }

  /**
   * A line that arrives before its own notice confirms an equal one. Booking the late notice too
   * would make both credits available too early, or double one if the equal notice was a repeat.
   */
  private boolean mayHaveTakenItsLine(BankPayment payment, Report notice) {
    return resembles(payment, notice)
        && payment.sharesValueDate(notice)
        && !payment.isStatedWithBankReference(payment.first());
  }

  /** Advices alone do not restate each other: the payments of a batch may share a reference. */
  private boolean isRestated(BankPayment payment, Report notice) {
    return (notice.source().isIntraday() || payment.hasIntraday() || !payment.hasNotice())
        && !ofMessage.contains(payment)
        && payment.any(notice::restates);
  }

  /** {@link ChangedReferences} decides about intraday entries that differ in their references. */
  private static boolean isOtherEntry(BankPayment payment, Report entry) {
    return entry.source().isIntraday()
        && payment.any(
            one ->
                one.source() == entry.source()
                    && one.references().differsInBankReference(entry.references()));
  }

  private static boolean isQuotedNearby(BankPayment payment, Report notice) {
    return !payment.has(notice.source())
        && payment.sharesBankReference(notice)
        && payment.any(one -> one.isShortlyBefore(notice) || notice.isShortlyBefore(one));
  }

  private static boolean mayBeItsOtherReport(BankPayment payment, Report notice) {
    if (notice.source().isAdvice()
        && payment.has(Source.NOTICE)
        && payment.differsInBankReference(notice)
        && !payment.isStated()) {
      // Most banks send all notices in one format.
      return false;
    }
    return payment.sharesDay(notice)
        || mayBeBookedLater(payment, notice)
        || mayBeDatedOtherwise(payment, notice);
  }

  /** The statement of an earlier day shows that the notice is of another payment. */
  private static boolean mayBeDatedOtherwise(BankPayment payment, Report notice) {
    return payment.any(notice::isAcrossMidnight)
        && payment
            .statedOn()
            .map(day -> day.toEpochDay() >= notice.day())
            .orElseGet(payment::awaitsStatement);
  }

  /** A bank may book a payment some days after the date of its advice. */
  private static boolean mayBeBookedLater(BankPayment payment, Report notice) {
    if (!payment.any(one -> one.source().isAdvice())) {
      return payment.any(notice::isShortlyBefore);
    }
    return notice.source().isIntraday()
        && payment.awaitsStatement()
        && payment.any(one -> one.isShortlyBefore(notice));
  }

  private Optional<BankPayment> referenced(Report notice, Predicate<BankPayment> fits) {
    return byReference.first(
        notice, one -> !ofMessage.contains(one) && one.admits(notice) && fits.test(one));
  }

  /** A payment that has no notice in this format. */
  private Optional<BankPayment> lacking(Report notice, Predicate<BankPayment> fits) {
    Source format = notice.source();
    return unnoticed
        .get(format)
        .first(notice, one -> one.has(format), fits.and(one -> resembles(one, notice)));
  }

  private boolean resembles(BankPayment payment, Report notice) {
    return !ofMessage.contains(payment) && payment.resembles(notice);
  }
}
