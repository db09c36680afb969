package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.Tolerance;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.history.HistorySource;
import io.tallystick.fx.trades.history.SharedTail;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.DeskTables;
import java.io.IOException;
import java.nio.file.Files;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Amounts may differ within the tolerance, and each bank then pays what it stated itself. */
class ToleranceTest extends DeskCase {
  private static final Trade OURS = Samples.trade("A/1 buys EUR 1000 from B for USD 1100");
  private static final Trade THEIRS = Samples.trade("B/1 sells EUR 999 to A for USD 1101");

  /** Keeps no trade of a closed value date in memory. */
  private void open(int tolerance) {
    DeskRules plain = Samples.rules("A: all 0", "B: all 0");
    DeskTables tables = plain.tables();
    DeskRules rules =
        new DeskRules(
            new DeskTables(
                tables.members(),
                tables.cutOffs(),
                tables.instalments(),
                tables.rates(),
                new Tolerance(tolerance)),
            plain.calendars(),
            plain.scales(),
            plain.matching(),
            plain.versions(),
            plain.banks(),
            plain.hours(),
            plain.fixSessions());
    desk =
        Clubs.open(
            ledger,
            rules,
            new HistorySource(folder.resolve("desk"), SharedTail.none(), Clubs::books, 0),
            () -> now);
  }

  private String match() {
    return desk.book().get(OURS.id()).match().map(Object::toString).orElse("none");
  }

  /** A buys EUR 1000 for USD 1100. B's trades give euros, dollars and perhaps a UTI. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # tolerance | B's trades             | A's UTI | match
          0           | 1000 1101              |         | none
          1           | 1000 1101              |         | B/0
          1           | 1000 1099              |         | B/0
          1           | 999 1101               |         | B/0
          1           | 1000 1102              |         | none
          1           | 1002 1100              |         | none
          2           | 1000 1101; 1000 1100   |         | B/1
          2           | 1000 1102; 1000 1099   |         | B/1
          2           | 1000 1101; 1000 1099   |         | B/0
          2           | 1000 1101; 1000 1102 U | U       | B/1
          2           | 1000 1101 V            | U       | none
          """)
  void automaticMatch(int tolerance, String theirs, String uti, String match) {
    open(tolerance);
    String[] trades = theirs.split("; ");
    for (int at = 0; at < trades.length; at++) {
      String[] words = Arrays.copyOf(trades[at].split(" "), 3);
      Trade trade =
          Samples.trade("B/%d sells EUR %s to A for USD %s".formatted(at, words[0], words[1]));
      Trade written = at == 0 ? Samples.inverted(trade) : trade;
      desk.capture(List.of(words[2] == null ? written : Samples.withUti(written, words[2])));
    }
    TradeView result =
        desk.capture(List.of(uti == null ? OURS : Samples.withUti(OURS, uti))).get(0).view();
    assertThat(result.match().map(Object::toString).orElse("none")).isEqualTo(match);
  }

  @ParameterizedTest
  @ValueSource(booleans = {true, false})
  void eachBankPaysItsOwnAmountWhoeverWasFirstAndWhateverTheToleranceIsLater(boolean isOursFirst)
      throws IOException {
    open(1);
    desk.capture(isOursFirst ? List.of(OURS, THEIRS) : List.of(THEIRS, OURS));
    Files.deleteIfExists(folder.resolve("desk"));
    open(0);
    assertThat(desk.schedule().dues())
        .as("A and B, each EUR and USD")
        .map(Due::net)
        .containsExactly(999L, -1_100L, -999L, 1_100L);
    payIn("A", "USD", 1_100);
    payIn("B", "EUR", 999);
    settleDay();
    assertThat(desk.closeDay(Samples.VALUE_DATE).lastRun().settled()).hasSize(1);
    assertThat(
            List.of(
                balance("A", "EUR"), balance("A", "USD"), balance("B", "EUR"), balance("B", "USD")))
        .containsExactly(999L, 0L, 0L, 1_100L);

    assertThat(desk.pastDays()).containsExactly(Samples.VALUE_DATE);
    assertThat(desk.find(OURS.id()).map(TradeView::receives)).contains(999L);
    assertThat(desk.bookOf(Samples.VALUE_DATE).get(THEIRS.id()).receives()).isEqualTo(1_100);
    assertThat(desk.capture(List.of(OURS)).get(0).isRepeat()).as("as stated").isTrue();
  }

  @Test
  void aManualMatchHasTheSameTolerance() {
    open(0);
    desk.capture(List.of(Samples.withUti(OURS, "U"), Samples.withUti(THEIRS, "V")));
    assertThatThrownBy(() -> desk.match(OURS.id(), THEIRS.id()))
        .hasMessageContaining("base_amount: ours 1000, theirs 999")
        .hasMessageContaining("a tolerance of 0 minor units");
    open(1);
    assertThat(match()).as("the UTIs differ").isEqualTo("none");
    assertThat(desk.match(OURS.id(), THEIRS.id()).receives()).isEqualTo(999);
    assertThat(desk.schedule().dues()).map(Due::amount).containsExactly(0L, 1_100L, 999L, 0L);
  }

  @ParameterizedTest
  @CsvSource({"false, false, MATCHED", "true, false, MATCHED", "false, true, EXPIRED"})
  void aNewToleranceAppliesToTradesThatStillWait(
      boolean hasSnapshot, boolean isLate, TradeState state) {
    open(0);
    desk.capture(List.of(OURS, THEIRS));
    if (hasSnapshot) {
      desk.save();
    }
    now = isLate ? Samples.SETTLE : now;
    open(1);
    assertThat(desk.book().state(OURS.id())).isEqualTo(Optional.of(state));
  }

  @Test
  void amendmentsOfBothBanksMatchWithinTheTolerance() {
    open(1);
    desk.capture(List.of(OURS, THEIRS));
    Trade ours = Samples.trade("A/2 buys EUR 2000 from B for USD 2200");
    Trade theirs = Samples.trade("B/2 sells EUR 2000 to A for USD 2201");
    desk.apply(List.of(TradeMessage.of(Action.AMEND, "2", "1", ours)));
    TradeView last =
        desk.apply(List.of(TradeMessage.of(Action.AMEND, "2", "1", theirs))).get(0).view();
    assertThat(last.match()).contains(ours.id());
    assertThat(desk.schedule().dues()).map(Due::amount).containsExactly(0L, 2_200L, 2_000L, 0L);
  }
}
