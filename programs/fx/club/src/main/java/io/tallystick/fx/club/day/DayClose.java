package io.tallystick.fx.club.day;

import io.tallystick.fx.club.net.Schedule;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.trades.book.MatchedTrade;
import java.time.LocalDate;
import java.util.List;

/**
 * Result of closing a value date.
 *
 * @param lastRun the final settlement run
 * @param failed trades of the value date that did not settle
 * @param shorts banks that keep the value date open until they have paid in or are suspended
 * @param debts short positions of banks that are suspended, or keep an earlier date open
 * @param schedule the current funding schedule
 */
public record DayClose(
    LocalDate valueDate,
    SettlementRun lastRun,
    List<MatchedTrade> failed,
    List<ShortBank> shorts,
    List<ShortBank> debts,
    Schedule schedule) {

  /**
   * A bank with a negative balance.
   *
   * @param amount the shortfall in minor units
   */
  public record ShortBank(String bank, String currency, long amount) {}

  /** Whether the value date is closed. */
  public boolean isClosed() {
    return shorts.isEmpty();
  }
}
