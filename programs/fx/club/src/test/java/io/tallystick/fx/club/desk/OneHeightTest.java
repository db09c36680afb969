package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.report.BankReports;
import io.tallystick.fx.club.report.DayFigures;
import io.tallystick.fx.club.report.DayReading;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A report of a desk whose book lacks the latest step of another desk. */
class OneHeightTest extends DeskCase {
  private static final String[] LIMITS = {"A: USD 200000000, all 900000000", "B: all 0"};
  private static final DeskRules RULES = Samples.rules(LIMITS);

  private ClubDesk behind;

  /** A owes USD 3.3 million and has paid 1.5. Its short limit lets the trade settle. */
  @BeforeEach
  void fund() {
    open(LIMITS);
    capture("A/1 buys EUR 300000000 from B for USD 330000000");
    settleDay();
    behind = Clubs.open(ledger, RULES, folder.resolve("other"), () -> now);
    payIn("A", "USD", 150_000_000);
    payIn("B", "EUR", 300_000_000);
    assertThat(desk.settle().settled()).hasSize(1);
  }

  @Test
  void duesDoNotCountASettledTradeTwice() throws IOException {
    assertThat(dues("A")).containsExactly("EUR 0.00", "USD 1800000.00");
    assertThat(dues("B")).containsExactly("EUR 0.00", "USD 0.00");

    behind.catchUp();
    assertThat(dues("A")).containsExactly("USD 1800000.00");
  }

  @Test
  void theReportOfTheDateBlamesNoBankForASettledTrade() {
    DayFigures figures =
        new DayReading(
                ledger,
                behind,
                RULES,
                new PositionReader(ledger, RULES.tables(), RULES.scales(), () -> now),
                Samples.VALUE_DATE)
            .read();

    assertThat(figures.waits()).isEmpty();
  }

  @Test
  void aShortPositionThatHasBecomeADebtCountsOnce() throws IOException {
    desk.closeDay(Samples.VALUE_DATE);
    behind.catchUp();
    desk.defaults().suspend("A", "");
    ledger.approveAll();
    desk.settle();
    assertThat(desk.defaults().book().isSuspended("A")).isTrue();
    assertThat(dues("A")).as("before the debt").containsExactly("USD 1800000.00");

    behind.catchUp();
    assertThat(desk.closeDay(Samples.VALUE_DATE).isClosed()).isTrue();
    assertThat(dues("A")).as("after the debt").containsExactly("USD 1800000.00");
  }

  @Test
  void theActiveServerReplacesTheReportsOfAServerThatHasWoken() throws IOException {
    Path file = folder.resolve("out/A/trades.csv");
    BankReports active = new BankReports(folder, desk, RULES, () -> now);
    active.writeIfChanged();
    new BankReports(folder, behind, RULES, () -> now).writeIfChanged();
    assertThat(file).content().doesNotContain("SETTLED");

    active.writeIfChanged();
    assertThat(file).content().contains("SETTLED");

    Files.delete(file);
    active.writeIfChanged();
    assertThat(file).as("fetched by its bank").doesNotExist();
  }

  private List<String> dues(String bank) throws IOException {
    new BankReports(folder, behind, RULES, () -> now).writeIfChanged();
    return Files.readAllLines(folder.resolve("out/" + bank + "/dues.csv")).stream()
        .skip(1)
        .map(line -> line.split(","))
        .map(cells -> cells[0] + ' ' + cells[3])
        .toList();
  }
}
