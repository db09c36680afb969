package io.tallystick.cards.clearing.refund;

import io.tallystick.base.ErrorCode;
import io.tallystick.cards.clearing.dispute.CaseState;
import io.tallystick.cards.clearing.dispute.Sale;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.Arn;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Kind;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.presentment.Original;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Tables;
import java.time.LocalDate;
import java.util.Optional;

/** The limits of one file's refunds and reversals. */
public final class RefundRules {
  /** Days in UTC from the clearing of a refund to the acceptance of the file that reverses it. */
  static final int REVERSIBLE_DAYS = 30;

  private final TakenFile file;
  private final Tables tables;

  /**
   * @param tables in force when the file was accepted
   */
  public RefundRules(TakenFile file, Tables tables) {
    this.file = file;
    this.tables = tables;
  }

  /** Whether any rule can reject a record. All others clear without a read. */
  public boolean concern(Presentment record) {
    return record.reversal()
        || (record.kind() == Kind.REFUND
            && (!record.originalArn().isEmpty() || cap(record.currency()).isPresent()));
  }

  /** The sender's limit. */
  Optional<Cap> cap(String currency) {
    return tables.caps().ofRefunds(file.member(), currency);
  }

  /** Whether the sender could have presented a sale under an ARN. */
  public boolean isOwn(String arn) {
    return tables.arnDigits().allows(file.member(), Arn.bin(arn));
  }

  /**
   * Judges a refund by the sale that it names. A sale of the sender's that was never cleared here
   * sets no limit, since it may be older than the scheme.
   *
   * @param refunded minor units of the earlier refunds that name it
   */
  public Optional<Rejection> refuseBySale(Presentment refund, Optional<Sale> named, long refunded) {
    boolean isOfSender =
        named
            .map(sale -> sale.original().acquirer().equals(file.member()))
            .orElseGet(() -> isOwn(refund.originalArn()));
    if (!isOfSender) {
      return rejected(
          refund,
          Field.ORIGINAL_ARN,
          ClearingError.ORIGINAL_NOT_FOUND,
          "no sale of the sender has this ARN: correct it, or leave it empty");
    }
    return named.flatMap(sale -> refuseBySale(refund, sale, refunded));
  }

  private Optional<Rejection> refuseBySale(Presentment refund, Sale sale, long refunded) {
    if (!sale.original().kind().isDebit() || !sale.currency().equals(refund.currency())) {
      return rejected(
          refund,
          Field.ORIGINAL_ARN,
          ClearingError.ORIGINAL_DIFFERS,
          "a refund names a sale in its own currency; this is a %s in %s"
              .formatted(WireNames.of(sale.original().kind()), sale.currency()));
    }
    if (sale.isReversed()) {
      return rejected(
          refund,
          Field.ORIGINAL_ARN,
          ClearingError.REVERSED_BEFORE,
          "the acquirer has reversed this sale");
    }
    if (!sale.original().token().equals(refund.card().token())) {
      return rejected(
          refund,
          Field.CARD,
          ClearingError.ORIGINAL_DIFFERS,
          "the sale was on another card: correct the card, or leave original arn empty");
    }
    long chargedBack = sale.finallyChargedBack(CaseState.day(file.taken()));
    long remainder = Math.max(0, sale.amount() - refunded - chargedBack);
    return refund.amount() <= remainder
        ? Optional.empty()
        : rejected(
            refund,
            Field.AMOUNT,
            ClearingError.AMOUNT_EXCEEDS_ORIGINAL,
            (chargedBack == 0 ? "refunds" : "refunds and final chargebacks")
                + " cannot exceed their sale: the remainder is "
                + remainder
                + " minor units");
  }

  /**
   * Judges a refund, or the reversal of a sale, by the sender's {@code stop_at}.
   *
   * @param unfunded the sender's net debit with this record, less its funds, in minor units
   * @param unbacked minor units of the credits in that figure that make no room for this record
   */
  public Optional<Rejection> refuseByLimit(Presentment refund, long unfunded, long unbacked) {
    long stopAt = cap(refund.currency()).orElseThrow().stopAt();
    long debit = unfunded + unbacked;
    return debit <= stopAt
        ? Optional.empty()
        : rejected(
            refund,
            Field.AMOUNT,
            ClearingError.ACQUIRER_OVER_LIMIT,
            "the sender's unfunded net debit would be %d minor units%s, and its stop_at is %d: pay in %d, then send the record again in a new file"
                .formatted(
                    debit,
                    unbacked == 0 ? "" : " without its unsettled sales that posted no hold",
                    stopAt,
                    debit - stopAt));
  }

  /**
   * Judges the reversal of a sale, which returns all of its amount.
   *
   * @param refunded minor units of the refunds that name the sale
   */
  public Optional<Rejection> refuseRefunded(Presentment reversal, long refunded) {
    return refunded == 0
        ? Optional.empty()
        : rejected(
            reversal,
            Field.REVERSAL,
            ClearingError.REFUNDED_BEFORE,
            "%d minor units of this sale are refunded: refund any remainder, or reverse those refunds first"
                .formatted(refunded));
  }

  /** Judges the reversal of a refund by its age. */
  public Optional<Rejection> refuseLate(Presentment reversal, Original refund) {
    LocalDate last = CaseState.day(refund.principal().time()).plusDays(REVERSIBLE_DAYS);
    return CaseState.day(file.taken()).isAfter(last)
        ? rejected(
            reversal,
            Field.REVERSAL,
            ClearingError.TOO_LATE,
            "a refund can be reversed for " + REVERSIBLE_DAYS + " days: the last day was " + last)
        : Optional.empty();
  }

  private static Optional<Rejection> rejected(
      Presentment record, Field field, ErrorCode code, String why) {
    return Optional.of(Rejection.of(record, field, code, why));
  }
}
