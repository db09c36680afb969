package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.CounterpartyBook;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.book.Receipt;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.ReceiptEvent;
import io.tallystick.program.event.PayOutTerms;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Decides which of a counterparty's receipts settle a receivable without an operator. A debit
 * settles a payable by the same rules.
 */
public final class ReceiptRules {
  private final List<ReceiptEvent.Applied> applied = new ArrayList<>();
  private final Map<Receipt, Doubt> doubts = new LinkedHashMap<>();

  /** The open amounts that this decision has not yet settled. */
  private final List<Candidate> candidates = new ArrayList<>();

  private final Timetable timetable;
  private final Instant now;

  /** Why a receipt is an open item. */
  public enum Doubt {
    EARLY("early: it settles its receivable on the value date"),
    AMBIGUOUS("ambiguous: several fixings have this amount"),
    SHORT("short: less than the open amount"),
    EXCESS("more than the open amount"),
    SURPLUS("left over from a payment that has settled a fixing"),
    UNEXPECTED("unexpected: no fixing has an open amount in this currency");

    private final String text;

    Doubt(String text) {
      this.text = text;
    }

    public String text() {
      return text;
    }
  }

  private record Candidate(Fixing fixing, Leg leg, Amount open) {}

  public ReceiptRules(CounterpartyBook book, Timetable timetable, Instant now) {
    this.timetable = timetable;
    this.now = now;
    List<Receipt> open = new ArrayList<>(book.receipts().stream().filter(Receipt::isOpen).toList());
    if (open.isEmpty()) {
      return;
    }
    for (Fixing fixing : book.fixings()) {
      fixing.legs().stream()
          .filter(Leg::isOpen)
          .forEach(leg -> candidates.add(new Candidate(fixing, leg, leg.open())));
    }
    open.removeIf(this::carryOver);
    open.removeIf(this::settleByReference);
    open.stream()
        .collect(Collectors.groupingBy(Receipt::rest, LinkedHashMap::new, Collectors.toList()))
        .forEach(this::settleByAmount);
    doubts.replaceAll((receipt, any) -> doubt(receipt));
  }

  public List<ReceiptEvent.Applied> applied() {
    return applied;
  }

  /** The open items that remain. */
  public Map<Receipt, Doubt> doubts() {
    return doubts;
  }

  /** The receipt of a void fixing settles its successor, whatever their amounts. */
  private boolean carryOver(Receipt receipt) {
    Optional<Candidate> successor =
        candidates.stream()
            .filter(
                one ->
                    one.fixing.name().series().equals(receipt.carriedTo()) && receipt.fits(one.leg))
            .filter(one -> receipt.applied().isEmpty())
            .max(Comparator.comparing(one -> one.fixing.name().number()));
    successor.ifPresent(one -> settle(receipt, one));
    return successor.isPresent();
  }

  private boolean settleByReference(Receipt receipt) {
    List<Candidate> named =
        dueWith(receipt.rest()).stream().filter(one -> isNamed(one, receipt.remittance())).toList();
    if (named.size() == 1) {
      settle(receipt, named.get(0));
    }
    return named.size() == 1;
  }

  /** Equal amounts are no doubt once all of them have arrived. */
  private void settleByAmount(Amount amount, List<Receipt> equal) {
    List<Candidate> due = dueWith(amount);
    for (int at = 0; at < equal.size(); at++) {
      if (due.size() <= equal.size() && at < due.size()) {
        settle(equal.get(at), due.get(at));
      } else {
        doubts.put(equal.get(at), Doubt.UNEXPECTED);
      }
    }
  }

  private void settle(Receipt receipt, Candidate candidate) {
    Amount part = candidate.open.sized(Math.min(candidate.open.size(), receipt.rest().size()));
    applied.add(new ReceiptEvent.Applied(receipt.name(), candidate.fixing.name(), part));
    candidates.removeIf(
        one -> one.fixing.name().equals(candidate.fixing.name()) && one.leg.equals(candidate.leg));
    if (!part.equals(candidate.open)) {
      candidates.add(
          new Candidate(
              candidate.fixing, candidate.leg, part.with(candidate.open.minor() - part.minor())));
    }
  }

  private List<Candidate> dueWith(Amount amount) {
    return candidates.stream().filter(one -> one.open.equals(amount) && isDue(one)).toList();
  }

  /** Our own payment counts whenever the bank has made it. */
  private boolean isDue(Candidate candidate) {
    return candidate.leg.isPayable()
        || !now.isBefore(
            timetable.beginning(candidate.leg.currency(), candidate.fixing.valueDate()));
  }

  private static boolean isNamed(Candidate candidate, String remittance) {
    String words = '.' + PayOutTerms.plain(remittance) + '.';
    return Stream.of(
            candidate.fixing.name().reference(),
            candidate.fixing.terms().theirReference(),
            candidate.leg.advice())
        .anyMatch(
            reference ->
                !reference.isEmpty() && words.contains('.' + PayOutTerms.plain(reference) + '.'));
  }

  private Doubt doubt(Receipt receipt) {
    List<Candidate> fitting = candidates.stream().filter(one -> receipt.fits(one.leg)).toList();
    if (!receipt.applied().isEmpty()) {
      return Doubt.SURPLUS;
    }
    if (fitting.isEmpty()) {
      return Doubt.UNEXPECTED;
    }
    if (!dueWith(receipt.rest()).isEmpty()) {
      return Doubt.AMBIGUOUS;
    }
    if (fitting.stream().anyMatch(one -> one.open.equals(receipt.rest()))) {
      return Doubt.EARLY;
    }
    return fitting.stream().anyMatch(one -> one.open.size() > receipt.rest().size())
        ? Doubt.SHORT
        : Doubt.EXCESS;
  }
}
