package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

/**
 * While the desk's accounts are closed, refusals use up ids. Once they are open, the desk
 * continues.
 */
class UsedUpIdsTest extends DeskCase {
  private static final String FREE = ": EUR 900000000, USD 900000000, all 900000000";

  private void useUp(String... keys) {
    for (String key : keys) {
      Posting refused =
          Posting.of(new Ids().of(key), Code.TURN, Ops.none("no-account", Accounts.TURNED));
      assertThat(ledger.submit(List.of(refused)).join().get(0).isBurnt()).isTrue();
    }
  }

  @Test
  void noTradeIsLeftThatNobodyCanContinue() {
    open("A" + FREE, "B" + FREE);
    useUp("trade/A/1", "trade/A/1/1", "uti/A/0/U", "match/B/1", "end/A/1", "end/B/1", "end/A/2");
    useUp("match/A/2", "match/A/2/1", "match/A/3", "end/B/3");
    Trade first = Samples.withUti(Samples.trade("A/1 buys EUR 1000 from B for USD 1100"), "U");
    Trade alone = Samples.trade("A/2 buys EUR 2000 from B for USD 2200");
    Trade taken = Samples.trade("A/3 buys EUR 3000 from B for USD 3300");
    List<Trade> all =
        List.of(first, Samples.mirrored(first), alone, taken, Samples.mirrored(taken));
    assertThat(desk.capture(all)).allMatch(capture -> capture.isTaken());
    desk.cancel(id("A/2"));
    desk.cancel(id("A/3"));
    payIn("A", "USD", 1100);
    payIn("B", "EUR", 1000);
    settleDay();
    assertThat(desk.settle().settled()).hasSize(1);

    ClubDesk other =
        Clubs.open(
            ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("none"), () -> now);
    for (ClubDesk each : List.of(desk, other)) {
      assertThat(each.capture(all)).allMatch(capture -> capture.isTaken());
      Map.of(
              "A/1", TradeState.SETTLED,
              "B/1", TradeState.SETTLED,
              "A/2", TradeState.CANCELLED,
              "B/3", TradeState.CANCELLED)
          .forEach((id, state) -> assertThat(each.book().get(id(id)).state()).isEqualTo(state));
    }
  }
}
