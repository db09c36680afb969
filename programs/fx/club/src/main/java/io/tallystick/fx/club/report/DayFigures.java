package io.tallystick.fx.club.report;

import io.tallystick.fx.club.net.Saving;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeId;
import java.time.LocalDate;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Figures of a value date for its report.
 *
 * @param state whether its trades can settle
 * @param settled trades that have settled
 * @param banks dues and payments by bank and currency
 * @param failed trades that had not settled when the value date was closed
 * @param funding in the order of time
 * @param savings gross and net by currency
 * @param waits number of trades of each bank that waited for each other bank
 * @param isOver whether {@code waits} describes the time before the last pay-ins, not the present
 */
public record DayFigures(
    LocalDate valueDate,
    State state,
    long settled,
    List<BankFunding> banks,
    List<MatchedTrade> failed,
    List<Funding> funding,
    List<Saving> savings,
    SortedMap<String, SortedMap<String, Integer>> waits,
    boolean isOver) {

  /** Whether trades of a value date can settle. */
  public enum State {
    /** The value date has not been opened. */
    NOT_OPEN,
    OPEN,
    CLOSED
  }

  /**
   * A bank's funding in a currency.
   *
   * @param due minor units
   * @param paid minor units received
   */
  public record BankFunding(String bank, String currency, long due, long paid) {
    /** Minor units still due. */
    public long missing() {
      return due - paid;
    }
  }

  /**
   * Progress of the day at a time.
   *
   * @param hour of the day, with its fraction
   * @param paidInPercent share of the dues received, by value
   * @param settledPercent share of trades settled
   */
  public record Funding(double hour, double paidInPercent, double settledPercent) {}

  /** Number of trades of each bank that wait for each other bank. */
  public static SortedMap<String, SortedMap<String, Integer>> waits(List<Waiting> waiting) {
    SortedMap<String, SortedMap<String, Integer>> waits = new TreeMap<>();
    for (Waiting one : waiting) {
      TradeId other = one.trade().bank().equals(one.bank()) ? one.match() : one.trade();
      waits
          .computeIfAbsent(other.bank(), bank -> new TreeMap<>())
          .merge(one.bank(), 1, Integer::sum);
    }
    return waits;
  }
}
