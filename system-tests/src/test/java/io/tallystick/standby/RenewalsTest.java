package io.tallystick.standby;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.system.Browser;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** What the renewals of a lease cost those who store or read the history. */
@Tag("programs")
class RenewalsTest {
  private static final int RENEWALS = 500;

  /** More than the page Now reads one after another. */
  private static final int OF_A_NIGHT = 2_500;

  @TempDir Path folder;

  @Test
  void aDayOfRenewalsTakesUnderTenMegabytes() throws IOException {
    try (RenewedScheme scheme = new RenewedScheme(folder)) {
      long before = scheme.storedBytes();
      scheme.renew(RENEWALS);
      long ofDay = (scheme.storedBytes() - before) * RenewedScheme.RENEWALS_A_DAY / RENEWALS;
      assertThat(ofDay).as("half of 10 MB, for each program").isBetween(1_000_000L, 5_000_000L);
    }
  }

  @Test
  void statementsHaveEachSaleAndReadNoRenewal() throws IOException {
    try (RenewedScheme scheme = new RenewedScheme(folder)) {
      long without = requestsOfStatements(scheme, 1, 0);
      long with = requestsOfStatements(scheme, 2, RENEWALS);
      assertThat(with).isLessThan(without + 20);
    }
  }

  @Test
  void thePostingCheckReadsNoRenewal() throws IOException {
    try (RenewedScheme scheme = new RenewedScheme(folder)) {
      scheme.clear("71.00");
      scheme.renew(OF_A_NIGHT);
      scheme.responseBytes.set(0);
      scheme.run("cards posting check");
      assertThat(scheme.responseBytes.get())
          .as("a renewal has over 400 bytes")
          .isBetween(1L, 100L * OF_A_NIGHT);
    }
  }

  private long requestsOfStatements(RenewedScheme scheme, int window, int renewals)
      throws IOException {
    scheme.clear("71.00");
    scheme.renew(renewals);
    // More rows than one search for batches returns.
    scheme.clear(Collections.nCopies(100, "72.00").toArray(String[]::new));
    scheme.run("cards window close");
    scheme.requests.set(0);
    scheme.run("cards window report", window);
    assertThat(Files.readAllLines(folder.resolve("data/cards/out/A/A-EUR-" + window + ".csv")))
        .filteredOn(row -> row.matches(".*\\b7[12]\\.00\\b.*"))
        .hasSize(101);
    return scheme.requests.get();
  }

  @Test
  void theConsoleListsTheLastPaymentsAfterAQuietNight() throws IOException {
    assumeTrue(Browser.isInstalled(), "no chromium and chromedriver on the PATH");
    try (RenewedScheme scheme = new RenewedScheme(folder)) {
      scheme.clear("71.00");
      scheme.run("ledger create USD");
      scheme.run("account create till --ledger USD --code 1");
      scheme.run("account create shop --ledger USD --code 1");
      scheme.run(
          "transfer submit --id t-1 --debit till --credit shop --amount 72.00 --ledger USD --code 1");
      scheme.clear("73.00");
      scheme.renew(OF_A_NIGHT);
      try (Browser browser = Browser.start(folder.resolve("profile"))) {
        browser.open(scheme.node.url() + "/console/#/now");
        browser.await("Newest transfers");
        assertThat(browser.text()).containsSubsequence("73.00", "72.00", "71.00");
        browser.open(scheme.node.url() + "/console/#/transfers");
        browser.await("that moved no money are hidden");
        assertThat(browser.text())
            .containsSubsequence("73.00", "72.00", "71.00")
            .contains("At least");
        assertThat(browser.complaints()).isEmpty();
      }
    }
  }
}
