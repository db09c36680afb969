package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** An export is complete, and can be imported elsewhere. */
final class ExportTest extends ImportCase {
  @Test
  void anExportOutlivesReadsThatTheServerCannotAnswer() throws IOException {
    importFiles(ACCOUNTS + "12345,CZK,7\n", manyTransfers(20));
    server.silentReads = 2;
    Path transfers = folder.resolve("out-transfers.csv");
    CliRun run =
        CliRun.of("export", "--url", server.url(), "--transfers-file", transfers.toString());
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.silentReads).isZero();
    assertThat(transfers).content().hasLineCount(21);
    server.silentReads = 1;
    CliRun once =
        CliRun.of(
            "export",
            "--url",
            server.url(),
            "--transfers-file",
            transfers.toString(),
            "--retry-for",
            "0");
    assertThat(once.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
  }

  @Test
  void anExportIsWholeAlsoWhereANodeThatIsAskedIsBehindAndElseFails() throws IOException {
    importFiles(ACCOUNTS, manyTransfers(20));
    importFiles(ACCOUNTS, manyTransfers(25));
    server.lacksChanges = true;
    Path transfers = folder.resolve("out-transfers.csv");
    for (List<Boolean> late : List.of(List.of(true), List.of(false, true))) {
      server.lateReads.addAll(late);
      CliRun once = export(transfers, "--retry-for", "0");
      assertThat(once.exitCode()).as(once.out()).isEqualTo(ExitCode.UNREACHABLE);
      assertThat(once.err()).contains("incomplete");
      assertThat(transfers).doesNotExist();
      server.lateReads.addAll(late);
      assertThat(export(transfers).exitCode()).isZero();
      assertThat(transfers).content().hasLineCount(26);
      Files.delete(transfers);
    }
  }

  @Test
  void theChangeFeedGivesTheSameFileWithoutARequestForEachBatch() throws IOException {
    for (int rows = 1; rows <= 5; rows++) {
      importFiles(ACCOUNTS, manyTransfers(rows));
    }
    server.asked.clear();
    assertThat(export(folder.resolve("feed.csv")).exitCode()).isZero();
    assertThat(server.asked).noneMatch(path -> path.startsWith("/v1/batches"));

    server.lacksChanges = true;
    assertThat(export(folder.resolve("batches.csv")).exitCode()).isZero();

    assertThat(folder.resolve("feed.csv")).content().hasLineCount(6);
    assertThat(folder.resolve("feed.csv")).hasSameTextualContentAs(folder.resolve("batches.csv"));
  }

  private CliRun export(Path transfers, String... more) {
    List<String> arguments =
        new ArrayList<>(
            List.of("export", "--url", server.url(), "--transfers-file", transfers.toString()));
    arguments.addAll(List.of(more));
    return CliRun.of(arguments.toArray(String[]::new));
  }

  @Test
  void whatIsExportedCanBeImportedElsewhereWithTheSameBalances() throws IOException {
    importFiles(ACCOUNTS + "12345,CZK,7\n", manyTransfers(20));
    Path accounts = folder.resolve("out-accounts.csv");
    Path transfers = folder.resolve("out-transfers.csv");
    CliRun export =
        CliRun.of(
            "export",
            "--url",
            server.url(),
            "--accounts-file",
            accounts.toString(),
            "--transfers-file",
            transfers.toString());
    assertThat(export.exitCode()).as(export.err()).isZero();
    assertThat(export.out()).contains("exported 4 accounts and 20 transfers");
    List<String> accountLines = Files.readAllLines(accounts);
    assertThat(accountLines.get(0))
        .startsWith("account,currency,code,flags,debits_pending,debits_posted,credits_pending");
    assertThat(accountLines).anyMatch(l -> l.startsWith("cash,CZK,300,,0.00,20.00,0.00,0.00,"));
    assertThat(Files.readAllLines(transfers).get(1))
        .contains(",cash,customer:1,1.00,CZK,10,1993-01-01,");
    try (FakeServer other = FakeServer.start()) {
      CliRun run =
          CliRun.of(
              "import",
              "--url",
              other.url(),
              "--rejects",
              rejects().toString(),
              "--accounts-file",
              accounts.toString(),
              "--transfers-file",
              transfers.toString());
      assertThat(run.exitCode()).as(run.err()).isZero();
      assertThat(other.accountCount()).isEqualTo(4);
      for (String name : List.of("cash", "customer:1", "12345")) {
        assertThat(other.account(name).path("debits_posted"))
            .isEqualTo(server.account(name).path("debits_posted"));
        assertThat(other.account(name).path("credits_posted"))
            .isEqualTo(server.account(name).path("credits_posted"));
      }
      assertThat(other.settledIds()).isEqualTo(server.settledIds());
    }
    CliRun back =
        CliRun.of("import", "--url", server.url(), "--transfers-file", transfers.toString());
    assertThat(back.out()).containsPattern("transfers +20 +0 +20 +0");
  }
}
