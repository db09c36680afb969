package io.tallystick.fx.club.desk;

import io.tallystick.base.Checks;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.remote.RemoteLedger;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;

/**
 * A desk in its own process, to be killed. It captures trades, opens their value date and settles.
 */
final class DeskProcess {
  static final int TRADES = 4_000;
  static final long FUNDS = 100_000_000;

  private static final int LIST = 1_000;

  private DeskProcess() {}

  static DeskRules rules() {
    return Samples.rules("A: all 0", "B: all 0");
  }

  /** A buys euros from B. */
  static Trade trade(int number) {
    return Samples.trade("A/%d buys EUR 1000 from B for USD 1100".formatted(number));
  }

  /**
   * Runs one day.
   *
   * @param arguments the node's URL and the snapshot
   */
  public static void main(String[] arguments) {
    try (LedgerClient client = LedgerClient.connect(ClientOptions.of(arguments[0]))) {
      Instant[] now = {Samples.CAPTURE};
      ClubDesk desk =
          Clubs.open(
              new RemoteLedger(client, Code::isOurs), rules(), Path.of(arguments[1]), () -> now[0]);
      for (int from = 0; from < TRADES; from += LIST) {
        List<Trade> trades = new ArrayList<>();
        for (int number = from; number < from + LIST; number++) {
          trades.add(trade(number));
          trades.add(Samples.mirrored(trade(number)));
        }
        Checks.that(desk.capture(trades).stream().allMatch(Capture::isTaken), "all are taken");
        System.out.println("captured " + (from + LIST));
      }
      now[0] = Samples.SETTLE;
      desk.openDay(Samples.VALUE_DATE);
      System.out.println("open");
      desk.settle();
      System.out.println("settled");
    }
  }
}
