package io.tallystick.fx.trades.book;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Random;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class MatchingTest {
  private static final TradeId OURS = new TradeId("A", "1");

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # ours          | theirs 1     | theirs 2     | ours matches
          uti=U           | uti=V        | uti=U        | 2
          uti=U           |              | uti=U        | 2
          broker_ref=R    | broker_ref=S | broker_ref=R | 2
          uti=U           | uti=V        |              | 2
          uti=U           | uti=U        | uti=U        | 1
          trade_id=1      |              |              | 1
          uti=U           | uti=V        | uti=W        | none
          broker_ref=R    | broker_ref=S | broker_ref=T | ambiguous_match
          """)
  void amongSeveral(String ours, String first, String second, String expected) {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.mirrored("trade_id=1," + first), Trades.NOON);
    Trades.capture(book, Trades.mirrored("trade_id=2," + second), Trades.NOON);
    TradeView view = Trades.capture(book, Trades.trade(ours), Trades.NOON);
    if (expected.equals("none")) {
      assertThat(view.match()).isEmpty();
      assertThat(view.ambiguous()).isEmpty();
      assertThat(book.nearMisses("A").get(0).differences())
          .containsExactly(new Difference("uti", "U", "V"));
    } else if (expected.equals("ambiguous_match")) {
      assertThat(view.match()).isEmpty();
      assertThat(view.ambiguous()).containsExactly(theirs("1"), theirs("2"));
      assertThat(book.match(OURS, theirs("2"), Tolerance.NONE).match()).contains(theirs("2"));
    } else {
      assertThat(view.match()).contains(theirs(expected));
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # theirs                                     | field        | ours         | theirs
          quote_amount=1100000.01                      | quote_amount | 110000000    | 110000001
          side=buy                                     | side         | buy          | sell
          value_date=2026-11-13                        | value_date   | 2026-11-12   | 2026-11-13
          trade_date=2026-11-09                        | trade_date   | 2026-11-10   | 2026-11-09
          party=C                                      | counterparty | B            | C
          """)
  void nearMissNamesTheField(String change, String field, String ours, String theirs) {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.trade(""), Trades.NOON);
    Trade other = Trades.mirrored(change);
    assertThat(Trades.capture(book, other, Trades.NOON).match()).isEmpty();
    assertThat(book.allegedTo("A")).containsExactly(other);
    assertThat(book.nearMisses("A"))
        .containsExactly(
            new NearMiss(OURS, other.id(), List.of(new Difference(field, ours, theirs))));
  }

  @Test
  void oneUtiIsANearMissWhateverDiffers() {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.trade("uti=U"), Trades.NOON);
    Trades.capture(
        book, Trades.mirrored("uti=U, base_amount=500000.00, quote_amount=550000.00"), Trades.NOON);
    assertThat(book.nearMisses("A").get(0).differences())
        .extracting(Difference::field)
        .containsExactly("base_amount", "quote_amount");
  }

  /** A buys euros for dollars; B buys the dollars for euros. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # changes of B's USD/EUR trade                | differences that A sees
                                                        |
          quote_amount=999999.99                        | base_amount: ours 100000000, theirs 99999999
          side=sell                                     | side: ours buy, theirs sell
          value_date=2026-11-13                         | value_date: ours 2026-11-12, theirs 2026-11-13
          # The currencies alone are mixed up.
          side=sell, base_amount=1000000.00, quote_amount=1100000.00, rate=1.1 | pair: ours EUR/USD, theirs USD/EUR
          """)
  void aPairIsTheSameTheOtherWayRound(String changes, String differences) {
    TradeBook book = Trades.book();
    Trade ours = Trades.trade("");
    Trade theirs =
        Trades.mirrored(
            "side=buy, base=USD, quote=EUR, base_amount=1100000.00, quote_amount=1000000.00,"
                + " rate=0.9090909091, "
                + (changes == null ? "" : changes));
    Trades.capture(book, ours, Trades.NOON);
    Trades.capture(book, theirs, Trades.NOON);
    if (differences == null) {
      assertThat(book.get(OURS).match()).contains(theirs.id());
      assertThat(book.end(theirs.id(), TradeState.CANCELLED).state())
          .isEqualTo(book.get(OURS).state())
          .isEqualTo(TradeState.CANCELLED);
    } else {
      assertThat(book.nearMisses("A").get(0).differences())
          .extracting(Difference::toString)
          .containsExactly(differences);
      String remedy =
          "; the table matching has a tolerance of 0 minor units: amend one side, or raise it";
      assertThatThrownBy(() -> book.match(OURS, theirs.id(), Tolerance.NONE))
          .hasMessage(differences.contains("_amount") ? differences + remedy : differences);
    }
  }

  @Test
  void whenOneOfTwoCandidatesIsCancelledTheOtherMatches() {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.mirrored("trade_id=1, broker_ref=S"), Trades.NOON);
    Trades.capture(book, Trades.mirrored("trade_id=2, broker_ref=T"), Trades.NOON);
    Trades.capture(book, Trades.trade("broker_ref=R"), Trades.NOON);
    book.end(theirs("1"), TradeState.CANCELLED);
    assertThat(book.get(OURS).match()).contains(theirs("2"));
  }

  @Test
  void theFirstEndStaysAndHoldsForBothSides() {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.trade(""), Trades.NOON);
    Trades.capture(book, Trades.mirrored(""), Trades.NOON);
    book.end(OURS, TradeState.SETTLED);
    assertThat(book.end(theirs("1"), TradeState.CANCELLED).state()).isEqualTo(TradeState.SETTLED);
  }

  @Test
  void whatIsNotMatchedByHalfPastSixIsLate() {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.trade(""), Trades.NOON);
    assertThat(book.late(Trades.CUT_OFFS, Instant.parse("2026-11-12T05:30:00Z"))).isEmpty();
    assertThat(book.late(Trades.CUT_OFFS, Instant.parse("2026-11-12T05:30:01Z")))
        .extracting(Trade::id)
        .containsExactly(OURS);
  }

  @Test
  void whatOthersRecordedReplacesWhatTheBookFound() {
    TradeBook book = Trades.book();
    for (String id : List.of("1", "2")) {
      book.add(Trades.mirrored("trade_id=" + id));
    }
    book.add(Trades.trade(""));
    assertThat(book.unrecorded()).containsExactly(Map.entry(OURS, theirs("1")));
    book.record(theirs("2"), OURS);
    assertThat(book.unrecorded()).isEmpty();
    assertThat(book.get(OURS).match()).contains(theirs("2"));

    book.add(Trades.trade("trade_id=3"));
    assertThat(book.get(theirs("1")).state()).isEqualTo(TradeState.MATCHED);
    book.endAlone(theirs("1"), TradeState.CANCELLED, List.of());
    assertThat(book.get(new TradeId("A", "3")).state()).isEqualTo(TradeState.ALLEGED);
  }

  @Test
  void tradesThatDifferAreNotMatchedByHandEither() {
    TradeBook book = Trades.book();
    Trades.capture(book, Trades.trade(""), Trades.NOON);
    Trades.capture(book, Trades.mirrored("value_date=2026-11-13"), Trades.NOON);
    assertThatThrownBy(() -> book.match(OURS, theirs("1"), Tolerance.NONE))
        .hasMessage("value_date: ours 2026-11-12, theirs 2026-11-13")
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("trades_differ"));
  }

  /** Random captures of few different trades; the naive model compares with every earlier one. */
  @Property(tries = 300, seed = "1")
  void matchesAreThoseOfTheNaiveModel(@ForAll long seed) {
    Random random = new Random(seed);
    TradeBook book = Trades.book();
    List<Trade> open = new ArrayList<>();
    Map<TradeId, TradeId> matches = new HashMap<>();
    for (int i = 0; i < 60; i++) {
      String changes =
          "trade_id=%d, value_date=2026-11-1%d, uti=%s"
              .formatted(i, 2 + random.nextInt(2), random.nextInt(3) == 0 ? "U" : "");
      Trade trade = random.nextBoolean() ? Trades.trade(changes) : Trades.mirrored(changes);
      Trades.capture(book, trade, Trades.NOON);
      Optional<Trade> match = naiveMatch(trade, open);
      match.ifPresentOrElse(
          other -> {
            open.remove(other);
            matches.put(trade.id(), other.id());
            matches.put(other.id(), trade.id());
          },
          () -> open.add(trade));
    }
    assertThat(book.trades())
        .allSatisfy(
            view ->
                assertThat(view.match())
                    .isEqualTo(Optional.ofNullable(matches.get(view.trade().id()))));
  }

  private static Optional<Trade> naiveMatch(Trade trade, List<Trade> open) {
    Trade best = null;
    for (Trade other : open) {
      boolean mirrored =
          other.party().equals(trade.counterparty())
              && other.side() != trade.side()
              && other.terms().equals(trade.terms());
      boolean better =
          best == null
              || (!trade.references().uti().isEmpty()
                  && other.references().equals(trade.references())
                  && !best.references().equals(trade.references()));
      if (mirrored && better) {
        best = other;
      }
    }
    return Optional.ofNullable(best);
  }

  private static TradeId theirs(String id) {
    return new TradeId("B", id);
  }
}
