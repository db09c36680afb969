package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.clearing.refund.RefundBook;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.file.Field;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import java.util.Optional;

/** Refund records that present an original credit. They take its next step as a sale does. */
final class RoutedCredit {
  private RoutedCredit() {}

  /** No record is final: the issuer has paid out the whole credit, so the rest stays reserved. */
  static RoutedSale side(Presentment record, RoutedAuthorisation log) {
    return new RoutedSale(
        record, log, /* isFinal= */ false, /* isExpired= */ false, /* storesMatch= */ false, 0);
  }

  /**
   * Empty if the record fits into what remains of its credit. More would repay the issuer twice.
   */
  static Optional<Rejection> refuse(RoutedSale side) {
    Presentment record = side.record();
    RoutedAuthorisation log = side.log();
    if (!log.currency().equals(record.currency())) {
      String why = "the original credit was approved in " + log.currency();
      return Optional.of(Rejection.of(record, Field.CURRENCY, ClearingError.ORIGINAL_DIFFERS, why));
    }
    if (record.amount() <= log.unpresentedCredit()) {
      return Optional.empty();
    }
    String why =
        log.isReleasedCredit()
            ? "the network has released this original credit, and settled it by a correction"
            : "records cannot exceed their original credit: the remainder is %d minor units"
                .formatted(log.unpresentedCredit());
    return Optional.of(
        Rejection.of(record, Field.AMOUNT, ClearingError.AMOUNT_EXCEEDS_ORIGINAL, why));
  }

  /** The credit's effect on the sender's limit, if {@link #refuse} has passed its record. */
  static RefundBook.Credit of(RoutedSale side) {
    if (!side.takesStep()) {
      return RefundBook.Credit.NONE;
    }
    long reserved = side.isExpired() ? 0 : side.log().reserved();
    return new RefundBook.Credit(/* covers= */ true, Math.min(reserved, side.record().amount()));
  }
}
