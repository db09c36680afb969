package io.tallystick.cards.clearing.dispute;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorCode;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.CardNumbers;
import io.tallystick.cards.scheme.file.CardRanges;
import io.tallystick.cards.scheme.file.DisputeRecord;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.ReasonRow;
import io.tallystick.cards.scheme.table.Reasons;
import io.tallystick.cards.scheme.table.Tables;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;

/** The state machine of cases, for the records of one file. */
public final class DisputeRules {
  /** Bounds the reads for a record, and how often a party can overtake a waiting decision. */
  static final int CASES_MAX = 20;

  private final TakenFile file;
  private final Reasons reasons;
  private final CardRanges cards;
  private final LocalDate day;

  /**
   * @param tables in force when the file was accepted
   */
  public DisputeRules(TakenFile file, Tables tables) {
    this.file = file;
    this.reasons = tables.reasons();
    this.cards = tables.bins();
    this.day = CaseState.day(file.taken());
  }

  /**
   * Decides on a record: returns its step, or its rejection.
   *
   * @param found what was cleared under its ARN
   * @param refunded minor units of the refunds that name it
   */
  public Judged judge(DisputeRecord record, Optional<Sale> found, long refunded) {
    // First, so that a third party cannot tell a sale from none.
    if (found.isEmpty() || !isParty(found.get().original())) {
      return record.rejected(
          "arn",
          ClearingError.ORIGINAL_NOT_FOUND,
          "nothing that concerns the sender was cleared under this ARN");
    }
    Sale sale = found.get();
    Optional<CaseState> before = Optional.ofNullable(sale.cases().get(record.reference()));
    String reason = before.map(state -> state.step().reason()).orElse(record.reason());
    Optional<ReasonRow> row = reasons.find(reason, record.stage(), sale.currency());
    return refuseSale(record, sale)
        .or(
            () ->
                before.isEmpty()
                    ? refuseFirst(record, sale, row)
                    : refuseNext(record, before.get(), row))
        .map(Judged.class::cast)
        .orElseGet(() -> step(record, sale, before.map(CaseState::step), row, refunded));
  }

  private boolean isParty(Original sale) {
    return sale.issuer().equals(file.member()) || sale.acquirer().equals(file.member());
  }

  private static Optional<Rejection> refuseSale(DisputeRecord record, Sale sale) {
    if (sale.isRefund() && !sale.isReversed()) {
      return rejected(
          record,
          "arn",
          ClearingError.KIND_NOT_DISPUTABLE,
          "a refund cannot be disputed, only its reversal");
    }
    if (!sale.isRefund() && sale.isReversed()) {
      return rejected(
          record, "arn", ClearingError.REVERSED_BEFORE, "the acquirer has reversed this sale");
    }
    if (!record.currency().equals(sale.currency())) {
      return rejected(
          record,
          "currency",
          ClearingError.ORIGINAL_DIFFERS,
          "amounts are in the sale's currency, " + sale.currency());
    }
    return sale.hasCardNumber(record.reference()) || sale.hasCardNumber(record.reason())
        ? rejected(
            record,
            "case",
            ClearingError.CARD_NUMBER_REPEATED,
            "case and reason may not contain the card number")
        : Optional.empty();
  }

  /** Judges the record that begins a case. */
  private Optional<Rejection> refuseFirst(
      DisputeRecord record, Sale sale, Optional<ReasonRow> row) {
    if (record.stage() != Stage.CHARGEBACK || !sale.original().issuer().equals(file.member())) {
      return outOfOrder(record, "a case begins with the issuer's chargeback");
    }
    if (CardNumbers.hasIssued(record.reference(), cards)) {
      return rejected(
          record,
          "case",
          ClearingError.CARD_NUMBER_REPEATED,
          "a case may not be a card number: choose another reference");
    }
    if (sale.cases().size() >= CASES_MAX) {
      return rejected(
          record,
          "case",
          ClearingError.TOO_MANY_CASES,
          "a sale has at most " + CASES_MAX + " cases");
    }
    if (row.isEmpty()) {
      return reasonUnknown(record);
    }
    LocalDate last = CaseState.day(sale.charge().principal().time()).plusDays(row.get().days());
    return refuseLate(record, last).or(() -> refuseAmount(record, sale.remainder()));
  }

  /** Judges a record by the latest state of its case. */
  private Optional<Rejection> refuseNext(
      DisputeRecord record, CaseState before, Optional<ReasonRow> row) {
    DisputeStep latest = before.step();
    boolean concedes = record.stage() == Stage.ACCEPTANCE;
    if (latest.stage() == Stage.ACCEPTANCE || latest.stage() == Stage.DECISION) {
      return ended(record, latest);
    }
    Stage next = latest.stage().next().orElse(Stage.DECISION);
    if (!concedes && !(record.stage() == next && before.waitsFor().equals(file.member()))) {
      return outOfOrder(
          record, "the next stage is the " + next.wireName() + " of " + before.waitsFor());
    }
    if (!record.reason().isEmpty() && !record.reason().equalsIgnoreCase(latest.reason())) {
      return rejected(
          record,
          "reason",
          ClearingError.REASON_UNKNOWN,
          "empty, or the reason of the case: " + latest.reason());
    }
    // A stage that the case was promised remains possible if its row is removed.
    if (!before.isInArbitration() && before.lastDay().isEmpty()) {
      return concedes ? ended(record, latest) : reasonUnknown(record);
    }
    Optional<LocalDate> ofRow =
        concedes
            ? row.map(one -> CaseState.day(before.booked()).plusDays(one.days()))
            : Optional.empty();
    return Stream.concat(before.lastDay().stream(), ofRow.stream())
        .min(Comparator.naturalOrder())
        .flatMap(last -> refuseLate(record, last))
        .or(() -> refuseAmount(record, latest.record().amount()));
  }

  private static Optional<Rejection> ended(DisputeRecord record, DisputeStep latest) {
    return outOfOrder(record, "the case has ended with its " + latest.stage().wireName());
  }

  private static Optional<Rejection> reasonUnknown(DisputeRecord record) {
    return rejected(
        record,
        "reason",
        ClearingError.REASON_UNKNOWN,
        "no " + record.stage().wireName() + " in " + record.currency() + " has this reason");
  }

  private Optional<Rejection> refuseLate(DisputeRecord record, LocalDate last) {
    return day.isAfter(last)
        ? rejected(record, "stage", ClearingError.TOO_LATE, "the last day was " + last)
        : Optional.empty();
  }

  /**
   * @param most minor units that the record can contest
   */
  private static Optional<Rejection> refuseAmount(DisputeRecord record, long most) {
    if (record.amount() > most) {
      return rejected(
          record,
          "amount",
          ClearingError.AMOUNT_EXCEEDS_ORIGINAL,
          "the remainder is " + most + " minor units");
    }
    return record.stage() == Stage.ACCEPTANCE && record.amount() < most
        ? rejected(
            record,
            "amount",
            ClearingError.ORIGINAL_DIFFERS,
            "an acceptance concedes all that is contested: " + most + " minor units")
        : Optional.empty();
  }

  private DisputeStep step(
      DisputeRecord record,
      Sale sale,
      Optional<DisputeStep> before,
      Optional<ReasonRow> row,
      long refunded) {
    Original original = sale.original();
    String reason = before.map(DisputeStep::reason).orElse(record.reason());
    long toIssuer =
        switch (record.stage()) {
          case CHARGEBACK -> record.amount();
          case REPRESENTMENT -> -record.amount();
          case PRE_ARBITRATION, ARBITRATION -> 0;
          case ACCEPTANCE, DECISION ->
              award(before.orElseThrow(), original.acquirer().equals(file.member()));
        };
    int days =
        record
            .stage()
            .next()
            .flatMap(next -> reasons.find(reason, next, sale.currency()))
            .map(ReasonRow::days)
            .orElse(DisputeStep.NO_DEADLINE);
    return new DisputeStep(
        record,
        sale.steps().size() + 1,
        file.name(),
        file.member(),
        original.issuer(),
        original.acquirer(),
        reason,
        before.map(DisputeStep::chargeback).orElse(record.amount()),
        sale.withIssuer(record.reference()) + toIssuer,
        sale.interchangeFor(toIssuer),
        row.map(ReasonRow::fee).orElse(0L),
        days,
        0,
        before.map(DisputeStep::refunded).orElse(refunded));
  }

  /** Amount moved to the issuer when a case ends; negative if it moves to the acquirer. */
  private static long award(DisputeStep latest, boolean issuerWins) {
    long contested = latest.record().amount();
    if (latest.stage() == Stage.CHARGEBACK) {
      return issuerWins ? 0 : -contested;
    }
    return issuerWins ? contested : 0;
  }

  /**
   * The step that ends an arbitration.
   *
   * @param winner the issuer or the acquirer
   * @param who decides, for the note
   */
  public static DisputeStep decision(Sale sale, CaseState arbitration, String winner, String who) {
    Checks.that(arbitration.isInArbitration(), "only an arbitration is decided");
    DisputeStep filed = arbitration.step();
    DisputeRecord contested = filed.record();
    long toIssuer = award(filed, winner.equals(filed.issuer()));
    String text = DisputePayment.decidedFor(winner, who);
    return new DisputeStep(
        new DisputeRecord(
            0,
            contested.arn(),
            contested.reference(),
            Stage.DECISION,
            contested.amount(),
            contested.currency(),
            filed.reason(),
            "",
            text),
        sale.steps().size() + 1,
        "",
        winner,
        filed.issuer(),
        filed.acquirer(),
        filed.reason(),
        filed.chargeback(),
        filed.withIssuer() + toIssuer,
        sale.interchangeFor(toIssuer),
        filed.fee(),
        DisputeStep.NO_DEADLINE,
        0,
        filed.refunded());
  }

  private static Optional<Rejection> outOfOrder(DisputeRecord record, String why) {
    return rejected(record, "stage", ClearingError.STAGE_OUT_OF_ORDER, why);
  }

  private static Optional<Rejection> rejected(
      DisputeRecord record, String field, ErrorCode code, String why) {
    return Optional.of(record.rejected(field, code, why));
  }
}
