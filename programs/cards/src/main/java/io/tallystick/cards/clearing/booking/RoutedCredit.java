package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.clearing.refund.RefundBook;
import io.tallystick.cards.scheme.file.Presentment;

/** Refund records that present an original credit. They take its next step as a sale does. */
final class RoutedCredit {
  private RoutedCredit() {}

  /** No record is final: the issuer has paid out the whole credit, so the rest stays reserved. */
  static RoutedSale side(Presentment record, RoutedAuthorisation log) {
    return new RoutedSale(
        record, log, /* isFinal= */ false, /* isExpired= */ false, /* storesMatch= */ false, 0);
  }

  /** What the credit that a record presents means for its sender's limit. */
  static RefundBook.Credit of(RoutedSale side) {
    if (!side.takesStep()) {
      return RefundBook.Credit.NONE;
    }
    long amount = side.record().amount();
    long reserved = side.isExpired() ? 0 : side.log().reserved();
    return new RefundBook.Credit(
        amount <= side.log().unpresentedCredit(), Math.min(reserved, amount));
  }
}
