package io.tallystick.cards.statement;

import io.tallystick.program.currency.SettlementZones;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;

/**
 * Header of a statement.
 *
 * @param member short name of the account's owner
 * @param name full name of the owner
 * @param bic of its bank; may be empty
 * @param currency three letters
 * @param scale decimal places of the currency
 * @param window number of the window
 * @param from when the window began
 * @param to when it was closed
 * @param settlementDay day on which the window settles: value date of its sales and fees
 * @param opening position at its beginning, in minor units
 * @param closing position at its close, in minor units
 */
public record StatementHead(
    String member,
    String name,
    String bic,
    String currency,
    int scale,
    int window,
    Instant from,
    Instant to,
    LocalDate settlementDay,
    long opening,
    long closing) {
  /** The statement's id, which is the same if it is written again. */
  public String id() {
    return member + '/' + currency + '/' + window;
  }

  /** The date of a time in the currency's settlement system. */
  LocalDate day(Instant time) {
    return time.atZone(SettlementZones.of(currency)).toLocalDate();
  }

  /** Minor units as a decimal number without a sign. */
  String amount(long minorUnits) {
    return BigDecimal.valueOf(Math.abs(minorUnits), scale).toPlainString();
  }
}
