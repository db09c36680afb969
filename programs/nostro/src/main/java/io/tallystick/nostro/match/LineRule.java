package io.tallystick.nostro.match;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.BitSet;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.BiPredicate;
import java.util.function.IntFunction;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

/** Pairs the new lines of a statement with the notices that they confirm. */
public final class LineRule {
  private final List<BankPayment> booked;
  private final List<BankPayment> held;
  private final Set<BankPayment> taken = new HashSet<>();
  private final Verdict[] verdicts;
  private final Map<Integer, List<Verdict>> details = new HashMap<>();

  /**
   * Decides about lines that no other statement has booked.
   *
   * @param known for each line, the batch whose booking was interrupted, or else {@link
   *     Verdict#NEW}
   */
  public LineRule(NostroBooks books, List<StatementLine> lines, List<Verdict> known) {
    List<BankPayment> notices = books.awaitingStatement();
    this.booked = notices.stream().filter(one -> one.place() != Place.HELD).toList();
    this.held = notices.stream().filter(one -> one.place() == Place.HELD).toList();
    this.verdicts = known.toArray(Verdict[]::new);
    int[] fresh =
        IntStream.range(0, lines.size()).filter(at -> verdicts[at].payment().isEmpty()).toArray();
    Pairing whole =
        new Pairing(
            Arrays.stream(fresh).mapToObj(at -> lines.get(at).report()).toList(),
            taken,
            (at, notice) -> paysOtherOrder(lines.get(fresh[at]), notice));
    BitSet ambiguous = confirm(whole);
    for (int at = 0; at < fresh.length; at++) {
      verdicts[fresh[at]] = whole.verdict(at, verdicts[fresh[at]]);
    }
    pairDetails(lines);
    ambiguous.or(doubt(whole));
    ambiguous.stream()
        .map(at -> fresh[at])
        .filter(line -> verdicts[line].kind() == Verdict.Kind.NEW)
        .forEach(line -> verdicts[line] = Verdict.DOUBTFUL);
  }

  public Verdict line(int line) {
    return verdicts[line];
  }

  /** The verdict on a detail of a batch that is not split yet. */
  public Verdict detail(int line, int detail) {
    return details.get(line).get(detail);
  }

  /** Whether an unconfirmed notice may be the same payment as a line. */
  public static boolean mayConfirm(BankPayment notice, Report line) {
    return notice.any(line::restates)
        || (notice.resembles(line)
            && notice.any(one -> one.sharesDay(line) || mayBeBookedAs(one, line)));
  }

  private static boolean paysOtherOrder(StatementLine line, BankPayment notice) {
    return PayeeRule.differ(line.report(), line.payOuts(), notice);
  }

  private static boolean mayBeBookedAs(Report notice, Report line) {
    return notice.isShortlyBefore(line) || notice.isAcrossMidnight(line);
  }

  private void pairDetails(List<StatementLine> lines) {
    List<Report> reports = new ArrayList<>();
    Map<Integer, Integer> firsts = new LinkedHashMap<>();
    for (int line = 0; line < lines.size(); line++) {
      boolean isToSplit =
          verdicts[line]
              .payment()
              .map(one -> one.place() == Place.HELD || one.unsplit() != 0)
              .orElse(true);
      if (isToSplit && !lines.get(line).details().isEmpty()) {
        firsts.put(line, reports.size());
        reports.addAll(lines.get(line).details());
      }
    }
    Pairing parts = new Pairing(reports, taken, Pairing.Exclusion.NONE);
    BitSet doubtful = confirm(parts);
    doubtful.or(doubt(parts));
    IntFunction<Verdict> verdict =
        at -> doubtful.get(at) ? Verdict.DOUBTFUL : parts.verdict(at, Verdict.NEW);
    firsts.forEach(
        (line, first) ->
            details.put(
                line,
                IntStream.range(first, first + lines.get(line).details().size())
                    .mapToObj(verdict)
                    .toList()));
  }

  /**
   * Pairs lines with notices, and returns the lines that fit notices of several payers. Notices
   * whose money is booked come first: a held one is a further payment only if a line is left for
   * it.
   */
  private BitSet confirm(Pairing lines) {
    BitSet guessed = confirm(lines, booked);
    PaymentIndex rest = new PaymentIndex(Report::days);
    if (!guessed.isEmpty()) {
      left(lines, rest);
    }
    BitSet ambiguous = new BitSet();
    guessed.stream().filter(at -> hasRival(lines, at, rest)).forEach(ambiguous::set);
    confirm(lines, held);
    ambiguous.or(takenFromBooked(lines));
    ambiguous.stream().forEach(lines::unpair);
    return ambiguous;
  }

  /**
   * Lines that confirm a held notice, although the booked one that it may repeat in an intraday
   * report is left without a line.
   */
  private BitSet takenFromBooked(Pairing lines) {
    BitSet doubtful = new BitSet();
    if (held.isEmpty()) {
      return doubtful;
    }
    PaymentIndex equal = left(lines, new PaymentIndex(PaymentIndex::amount));
    PaymentIndex payIns = left(lines, PaymentIndex.ofPayIns());
    for (int at = 0; at < lines.size(); at++) {
      Report line = lines.report(at);
      Optional<BankPayment> partner = lines.partner(at).filter(one -> one.place() == Place.HELD);
      if (partner.isPresent()) {
        Predicate<BankPayment> fits =
            one -> (one.hasIntraday() || partner.get().hasIntraday()) && mayConfirm(one, line);
        doubtful.set(at, equal.first(line, fits).or(() -> payIns.first(line, fits)).isPresent());
      }
    }
    return doubtful;
  }

  /** Fills an index with the booked notices that have no line. */
  private PaymentIndex left(Pairing lines, PaymentIndex index) {
    booked.stream().filter(one -> !lines.isTaken(one)).forEach(index::add);
    return index;
  }

  private static boolean hasRival(Pairing lines, int at, PaymentIndex rest) {
    Report line = lines.report(at);
    Payer chosen = lines.partner(at).orElseThrow().first().payer();
    Predicate<BankPayment> isRival =
        one ->
            one.resembles(line) && one.sharesDay(line) && one.first().payer().differsFrom(chosen);
    return rest.first(line, isRival).isPresent();
  }

  /** Returns the lines that neither a reference of the bank nor the payer has paired. */
  private static BitSet confirm(Pairing lines, List<BankPayment> notices) {
    BiPredicate<BankPayment, Report> sameDay =
        (one, line) -> one.admits(line) && one.sharesBookingDay(line);
    lines.pass(notices, PaymentIndex.by(line -> line.references().uetr()), BankPayment::admits);
    lines.pass(notices, LineRule::referenceAndPayer, sameDay.and(BankPayment::sharesBankReference));
    // A reversal quotes another payment's reference, so the value date comes before the kind of
    // the common reference.
    BitSet guessed = confirmByReference(lines, notices, sameDay.and(LineRule::agreesInValueDate));
    guessed.or(confirmByReference(lines, notices, sameDay));
    lines.pass(notices, PaymentIndex::payerAndDay, sameDay);
    lines.pass(
        notices,
        PaymentIndex::references,
        (one, line) -> one.admits(line) && one.any(notice -> notice.isShortlyBefore(line)));
    guessed.or(lines.pass(notices, Report::days, sameDay.and(BankPayment::resembles)));
    guessed.or(lines.pass(notices, PaymentIndex::amount, sameDay.and(BankPayment::resembles)));
    lines.pass(
        notices,
        PaymentIndex.by(line -> line.references().bank()),
        (one, line) -> one.admits(line) && one.any(notice -> isOfStatement(notice, line)));
    return guessed;
  }

  /** Returns the lines that a reference other than the bank's has paired. */
  private static BitSet confirmByReference(
      Pairing lines, List<BankPayment> notices, BiPredicate<BankPayment, Report> fits) {
    lines.pass(notices, PaymentIndex::references, fits.and(BankPayment::sharesBankReference));
    return lines.pass(notices, PaymentIndex::references, fits);
  }

  /** The value date does not outweigh a reference of the bank that differs. */
  private static boolean agreesInValueDate(BankPayment notice, Report line) {
    return notice.sharesValueDate(line) && !notice.differsInBankReference(line);
  }

  /** Whether a notice is dated a day after a line, but not after that line's statement. */
  private static boolean isOfStatement(Report notice, Report line) {
    return notice.isAcrossMidnight(line) && notice.day() <= line.reportedDay();
  }

  private static LongStream referenceAndPayer(Report report) {
    long payer = report.payer().identity();
    return payer == 0
        ? LongStream.empty()
        : report.references().all().map(one -> Hashes.of(payer, one));
  }

  /**
   * Lines that may be a notice's booking on another day, or with another amount. A notice holds up
   * one line of its amount, and all that restate it.
   */
  private BitSet doubt(Pairing lines) {
    BitSet doubtful = lines.pass(booked, PaymentIndex::payer, LineRule::mayConfirm);
    doubtful.or(lines.pass(booked, PaymentIndex::amount, LineRule::mayConfirm));
    PaymentIndex payIns = left(lines, PaymentIndex.ofPayIns());
    for (int at = 0; at < lines.size(); at++) {
      Report line = lines.report(at);
      if (lines.partner(at).isEmpty()
          && payIns.first(line, one -> one.any(line::restates)).isPresent()) {
        doubtful.set(at);
      }
    }
    return doubtful;
  }
}
