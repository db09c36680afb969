package io.tallystick.cards.settlement.statement;

import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.program.currency.Money;
import io.tallystick.program.currency.SettlementZones;
import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Optional;

/**
 * Header of a statement.
 *
 * @param opening position at the window's beginning, in minor units
 * @param closing position at its close, in minor units
 */
public record StatementHead(
    Member owner, String currency, Period period, long opening, long closing) {
  /**
   * A window, from its beginning to its close.
   *
   * @param settlementDay value date of its sales and fees; empty for the day of its close
   */
  public record Period(int window, Instant from, Instant to, Optional<LocalDate> settlementDay) {}

  /** The short name of the account's owner. */
  public String member() {
    return owner.code();
  }

  /** The statement's id, which is the same if it is written again. */
  public String id() {
    return member() + '/' + currency + '/' + period.window();
  }

  public String account() {
    return Accounts.position(member(), currency);
  }

  /** The date of a time in the currency's settlement system. */
  LocalDate day(Instant time) {
    return LocalDate.ofInstant(time, SettlementZones.of(currency));
  }

  /** Minor units as a decimal number. */
  String decimal(long minorUnits) {
    return BigDecimal.valueOf(minorUnits, Money.scale(currency)).toPlainString();
  }

  /** The same without a sign. */
  String amount(long minorUnits) {
    return decimal(Math.abs(minorUnits));
  }
}
