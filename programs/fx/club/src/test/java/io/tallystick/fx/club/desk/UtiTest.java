package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.UserData;
import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.event.trade.TradeCaptured;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A UTI identifies one trade per bank until that trade ends without settling. */
class UtiTest extends DeskCase {
  private static final String FREE = ": EUR 900000000, USD 900000000, all 900000000";
  private static final String BUYS = " buys EUR 1000 from B for USD 1100";

  @BeforeEach
  void openDesk() {
    open("A" + FREE, "B" + FREE);
  }

  private static Trade trade(String text) {
    return Samples.withUti(Samples.trade(text), "U");
  }

  private static String outcome(ClubDesk desk, Trade trade) {
    Capture capture = desk.capture(List.of(trade)).get(0);
    return capture.isTaken()
        ? capture.view().state().name()
        : capture.refusal().orElseThrow().code();
  }

  @Test
  void aTradeAgainUnderNewNumbersIsRefused() {
    Trade first = trade("A/1" + BUYS);
    assertThat(outcome(desk, first)).isEqualTo("ALLEGED");
    assertThat(outcome(desk, Samples.mirrored(first))).isEqualTo("MATCHED");
    Trade again = trade("A/2" + BUYS);
    assertThat(desk.capture(List.of(again, Samples.mirrored(again))))
        .extracting(capture -> capture.refusal().orElseThrow().getMessage())
        .containsExactly(
            "it belongs to A/1: to replace a trade that has not settled, cancel it first",
            "it belongs to B/1: to replace a trade that has not settled, cancel it first");
    assertThat(desk.schedule().dues())
        .extracting(Due::net)
        .containsExactly(1000L, -1100L, -1000L, 1100L);
    assertThat(outcome(desk, first)).as("the first one again").isEqualTo("MATCHED");
    payIn("A", "USD", 1100);
    payIn("B", "EUR", 1000);
    settleDay();
    assertThat(desk.settle().settled()).hasSize(1);
    assertThat(outcome(desk, first)).isEqualTo("SETTLED");
  }

  @Test
  void aCancelledTradeLeavesItsUtiToTheNext() {
    for (int number = 1; number <= 4; number++) {
      assertThat(outcome(desk, trade("A/" + number + BUYS))).isEqualTo("ALLEGED");
      assertThat(outcome(desk, trade("A/x" + BUYS))).isEqualTo("uti_used");
      desk.cancel(id("A/" + number));
      // Another desk reads from the ledger which number the UTI has.
      desk =
          Clubs.open(
              ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("none"), () -> now);
    }
  }

  @Test
  void ofTwoDesksAtOnceOneGetsTheUti() {
    ClubDesk other =
        Clubs.open(ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("b"), () -> now);
    assertThat(outcome(desk, trade("A/1" + BUYS))).isEqualTo("ALLEGED");
    assertThat(outcome(other, trade("A/2" + BUYS))).isEqualTo("uti_used");
    assertThat(outcome(other, trade("A/1 buys EUR 2000 from B for USD 2200")))
        .isEqualTo("trade_id_conflict");
    other.cancel(id("A/1"));
    assertThat(outcome(other, trade("A/3" + BUYS))).isEqualTo("ALLEGED");
    assertThat(outcome(desk, trade("A/4" + BUYS))).isEqualTo("uti_used");
  }

  /** The first trade buys euros from B on a Friday. */
  @ParameterizedTest
  @CsvSource({
    "sells EUR 1000 to B for USD 1110, 7, ALLEGED",
    "sells EUR 1000 to B for USD 1110, -1, ALLEGED",
    "buys USD 1110 from B for EUR 1000, 7, ALLEGED",
    "sells EUR 1000 to B for USD 1110, 0, uti_used",
    "buys EUR 1000 from B for USD 1110, 7, uti_used",
    "sells EUR 1000 to B for JPY 1600, 7, uti_used"
  })
  void theLegsOfASwapShareAUtiInEitherOrder(String second, int daysLater, String expected) {
    ClubDesk stale =
        Clubs.open(ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("b"), () -> now);
    outcome(desk, Samples.later(trade("A/1" + BUYS), 1));
    assertThat(outcome(stale, Samples.later(trade("A/2 " + second), 1 + daysLater)))
        .isEqualTo(expected);
    assertThat(outcome(desk, Samples.later(trade("A/3 " + second), 1 + daysLater)))
        .as("the second one under a new id")
        .isEqualTo("uti_used");
  }

  @Test
  void aFarLegCannotBeAmendedIntoACopyOfTheNearLeg() {
    Trade far = Samples.later(trade("A/2 sells EUR 1000 to B for USD 1110"), 7);
    assertThat(desk.capture(List.of(trade("A/1" + BUYS), far))).allMatch(Capture::isTaken);

    Capture amended = desk.apply(List.of(Samples.message("A amend 3 2 1000 U"))).get(0);

    assertThat(amended.refusal().orElseThrow().code()).isEqualTo("uti_used");
  }

  @Test
  void aCancelledFarLegLeavesTheUtiWithTheNearLeg() {
    ClubDesk stale =
        Clubs.open(ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("b"), () -> now);
    Trade far = Samples.later(trade("A/2 sells EUR 1000 to B for USD 1110"), 7);
    assertThat(desk.capture(List.of(trade("A/1" + BUYS), far))).allMatch(Capture::isTaken);
    desk.cancel(far.id());
    assertThat(outcome(stale, trade("A/3" + BUYS))).isEqualTo("uti_used");
    assertThat(outcome(stale, Samples.later(trade("A/4 sells EUR 1000 to B for USD 1120"), 7)))
        .isEqualTo("ALLEGED");
  }

  @Test
  void aMatchInSpiteOfTheUtisStandsAndSurvivesAnAmendment() {
    desk.apply(List.of(Samples.message("A new 1 1000 U"), Samples.message("B new 1 1000 V")));
    assertThat(desk.book().matched()).isEmpty();
    desk.match(id("A/1"), id("B/1"));
    desk.apply(List.of(Samples.message("A amend 2 1 2000"), Samples.message("B amend 2 1 2000")));
    ClubDesk replayed =
        Clubs.open(ledger, Samples.rules("A" + FREE, "B" + FREE), folder.resolve("b"), () -> now);
    assertThat(replayed.book().get(id("A/2")).match()).contains(id("B/2"));
  }

  /** Earlier releases accepted duplicates, each as a separate trade. */
  @Test
  void aLedgerThatHoldsDoublesOpens() {
    Ids ids = new Ids();
    for (String id : List.of("A/1", "A/2")) {
      String note = new TradeCaptured(trade(id + BUYS)).note();
      ledger.submit(
          List.of(
              Posting.of(ids.trade(id(id)), Code.TRADE, Accounts.none())
                  .with(new UserData(ids.digest(note), 0, 0))
                  .with(note)));
    }
    desk.catchUp();
    assertThat(desk.book().trades())
        .extracting(view -> view.state())
        .containsExactly(TradeState.ALLEGED, TradeState.ALLEGED);
    assertThat(outcome(desk, trade("A/1" + BUYS))).isEqualTo("ALLEGED");
    desk.cancel(id("A/1"));
    assertThat(outcome(desk, trade("A/3" + BUYS))).as("A/2 still has it").isEqualTo("uti_used");
    desk.cancel(id("A/2"));
    assertThat(outcome(desk, trade("A/3" + BUYS))).isEqualTo("ALLEGED");
  }
}
