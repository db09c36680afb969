package io.tallystick.nostro.reconcile;

import io.tallystick.nostro.money.MemberMoney.Typed;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Recorded funding is cash from its value date. It is missed once that day is over, and a statement
 * has come without it. Other manual pay-ins are always cash.
 *
 * @param latestClosed closing day of the account's latest statement
 */
record FundingDates(LocalDate today, Optional<LocalDate> latestClosed) {
  boolean isCash(Typed payIn) {
    return payIn.valueDate().filter(today::isBefore).isEmpty() && !isMissed(payIn);
  }

  boolean isMissed(Typed payIn) {
    return payIn
        .valueDate()
        .filter(today::isAfter)
        .flatMap(valueDate -> latestClosed.filter(day -> !day.isBefore(valueDate)))
        .isPresent();
  }
}
