package io.tallystick.nostro.booking;

import io.tallystick.nostro.booking.EntryClassifier.Decision;
import io.tallystick.nostro.event.entry.EntryNote.Wording;
import io.tallystick.nostro.match.BankPayment;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Report;
import io.tallystick.nostro.match.ReversalRule;
import io.tallystick.nostro.match.Source;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Moves credits into and out of the forward account as their value dates change or begin. */
final class ValueDates {
  private final EntryBatch batch;
  private final PaymentMoves moves;
  private final EntryClassifier classifier;
  private final Map<Long, String> suspended;
  private final LocalDate today;

  /**
   * @param suspended by entry number, the ledger's refusals that send an entry into suspense
   * @param today in the account's time zone
   */
  ValueDates(
      EntryBatch batch,
      PaymentMoves moves,
      EntryClassifier classifier,
      Map<Long, String> suspended,
      LocalDate today) {
    this.batch = batch;
    this.moves = moves;
    this.classifier = classifier;
    this.suspended = suspended;
    this.today = today;
  }

  /**
   * The payments whose value date a statement's line corrects. Money that has reached its place is
   * taken back only for a later value date than its first notice had.
   */
  List<BankPayment> redated(BankPayment notice, Report line) {
    if (line.source() != Source.STATEMENT
        || line.valueDay() == Report.UNDATED
        || !notice.awaitsStatement()) {
      return List.of();
    }
    Optional<LocalDate> valueDate = line.forwardTo(today);
    return ReversalRule.holders(notice).stream()
        .filter(
            one ->
                one.placement().isForward()
                    || (one.place() != Place.ORDER && one.isPostponedBy(line)))
        .filter(one -> !one.placement().from(valueDate).equals(one.placement()))
        .toList();
  }

  /** Settles by itself, since debts and orders are read from the ledger. */
  void redate(BankPayment credit, Optional<LocalDate> valueDate, long number) {
    if (valueDate.isPresent()) {
      moves.move(credit, credit.placement(), credit.placement().from(valueDate), "", number);
    } else {
      release(credit, number);
    }
    batch.flush();
  }

  /** Books the forward-dated credits whose value date has begun, and returns them. */
  List<BankPayment> releaseDue() {
    List<BankPayment> due =
        batch.books().payments().stream()
            .filter(
                one -> one.placement().valueDate().filter(date -> !date.isAfter(today)).isPresent())
            .toList();
    for (BankPayment credit : due) {
      release(credit, PaymentMoves.number(credit));
      if (credit.place() == Place.ORDER) {
        // The next credit may be for the same order.
        batch.flush();
      }
      batch.flushIfFull();
    }
    batch.flush();
    return due;
  }

  private void release(BankPayment credit, long number) {
    Decision decision =
        suspended.containsKey(number)
            ? Decision.refused(suspended.get(number))
            : classifier.available(credit);
    String text = "value date " + credit.placement().valueDate().orElseThrow();
    moves.move(credit, credit.placement(), decision.placement(), text, number);
    decision.order().ifPresent(order -> moves.step(credit, order, today, Wording.NONE, number));
  }
}
