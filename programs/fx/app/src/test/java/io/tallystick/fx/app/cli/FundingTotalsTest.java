package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.club.report.BankReports;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.queue.settle.chain.QueueCode;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A task and {@code dues.csv} state the total that ends them, including older debt. */
class FundingTotalsTest extends BankedDesk {
  @Test
  void yesterdaysShortPositionAndTodaysDueAreOneTotal() throws IOException {
    closeWithDShort();
    nextDay();
    trade("D", "A", 1000);
    ok("value-date open " + today());

    assertTasksEndWith("D", 60_000, "D is short of 54,000.00 HKD", "D has to pay in 60,000.00 HKD");
  }

  @Test
  void theDueOfADateThatWasNeverOpenedCountsBecauseItUsesAPayInFirst() throws IOException {
    trade("B", "A", 100);
    nextDay();
    trade("B", "A", 1000);
    ok("value-date open " + today());

    assertTasksEndWith("B", 6600, "B has to pay in 6,600.00 HKD");
  }

  @Test
  void aDefaulterStillOwesTheLossThatOthersHaveShared() throws IOException {
    closeWithDShort();
    approved("default suspend D");
    approved("default share-loss D HKD");

    assertTasksEndWith("D", 54_000, "D is suspended, and owes 54,000.00 HKD");
  }

  @Test
  void aLossShareThatNoBalanceCoversHasATaskBeforeItsDate() throws IOException {
    trade("B", "P", 3000);
    payIn("P", "SGD", 3000);
    closeWithDShort();
    approved("default suspend D");
    approved("default share-loss D HKD");

    // A has 36,000 for its share of 32,400. B has 6,000 left for 21,600.
    assertThat(demands("A")).isEmpty();
    assertThat(demands("B")).containsExactly("B owes 15,600.00 HKD");
    payIn("B", "HKD", 15_599);
    assertThat(demands("B")).containsExactly("B owes 1.00 HKD");
    payIn("B", "HKD", 1);
    assertThat(demands("B")).isEmpty();
  }

  @Test
  void aReversedPayInAddsToASharedLoss() throws IOException {
    String reversed = payIn("D", "HKD", 1000);
    closeWithDShort();
    approved("default suspend D");
    approved("default share-loss D HKD");
    entry("HKD", "RC", 1000, reversed);

    assertTasksEndWith(
        "D", 54_000, "D is suspended, and owes 54,000.00 HKD", "D has to pay in 54,000.00 HKD");
  }

  @Test
  void aReversedPayInAddsToAShortPosition() throws IOException {
    String reversed = payIn("D", "HKD", 1000);
    closeWithDShort();
    entry("HKD", "RC", 1000, reversed);

    assertTasksEndWith("D", 54_000, "D is short of 54,000.00 HKD", "D has to pay in 54,000.00 HKD");
  }

  @Test
  void aProvidersPayInIsOfferedOnlyWhileABankIsNotInDefault() throws IOException {
    closeWithDShort();
    List.of("D", "A", "B").forEach(bank -> approved("default suspend " + bank));
    assertThat(ShownPage.json(pages(), "now").toString()).contains("Record a provider's HKD");

    approved("default suspend P");

    assertThat(ShownPage.json(pages(), "now").toString())
        .contains("D is suspended")
        .doesNotContain("Record a provider's");
  }

  private void nextDay() {
    ledger.pass(Duration.ofDays(1));
  }

  /** One Hong Kong dollar less than the total leaves a task, and the total leaves none. */
  private void assertTasksEndWith(String bank, long total, String... titles) throws IOException {
    assertThat(demands(bank)).containsExactly(titles);
    assertThat(ShownPage.text(pages(), "now"))
        .contains("pay-in %s HKD %d.00 ".formatted(bank, total));
    assertThat(totalDue(bank)).isEqualTo(total + ".00");

    payIn(bank, "HKD", total - 1);
    assertThat(demands(bank)).isNotEmpty().allMatch(title -> title.endsWith(" 1.00 HKD"));
    assertThat(totalDue(bank)).isEqualTo("1.00");

    payIn(bank, "HKD", 1);
    assertThat(demands(bank)).isEmpty();
    assertThat(totalDue(bank)).isEqualTo("0.00");
  }

  /** The titles of a bank's tasks, up to their last amount of Hong Kong dollars. */
  private List<String> demands(String bank) {
    return ShownPage.json(pages(), "now").path("tasks").findValuesAsText("what").stream()
        .filter(title -> title.startsWith(bank + ' ') && title.contains("HKD"))
        .map(title -> title.substring(0, title.lastIndexOf("HKD")) + "HKD")
        .toList();
  }

  private String totalDue(String bank) throws IOException {
    new BankReports(folder, desk(), place().rules(ledger), this::now).writeIfChanged();
    return Files.readAllLines(folder.resolve("out/" + bank + "/dues.csv")).stream()
        .filter(row -> row.startsWith("HKD,"))
        .map(row -> row.substring(row.lastIndexOf(',') + 1))
        .reduce("0.00", (earlier, later) -> later);
  }

  private List<ConsolePage> pages() {
    return new FxPages(
            ledger,
            () -> InMemoryLedger.unsigned(QueueCode::isOurs),
            new DeskBank(new DeskOfFolder(place(), this::now)),
            place(),
            this::now)
        .all(DeskKind.CLUB);
  }
}
