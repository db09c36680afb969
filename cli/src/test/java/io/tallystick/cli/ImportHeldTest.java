package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.options.ExitCode;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rows with an ambiguous meaning are held back, and use up no id. */
final class ImportHeldTest {
  private static final String ACCOUNTS = "account,currency,code\n";
  private static final String TRANSFERS = "id,debit_account,credit_account,amount,currency,code\n";

  @TempDir Path folder;
  private FakeServer server;

  @BeforeEach
  void start() {
    server = FakeServer.start();
  }

  @AfterEach
  void stop() {
    server.close();
  }

  private CliRun importFiles(String accounts, String transfers) throws IOException {
    return importTables(ACCOUNTS + accounts, TRANSFERS + transfers);
  }

  private CliRun importTables(String accounts, String transfers) throws IOException {
    Path first = Files.writeString(folder.resolve("accounts.csv"), accounts);
    Path second = Files.writeString(folder.resolve("transfers.csv"), transfers);
    return CliRun.of(
        "import",
        "--json",
        "--url",
        server.url(),
        "--rejects",
        folder.resolve("rejects.csv").toString(),
        "--accounts-file",
        first.toString(),
        "--transfers-file",
        second.toString());
  }

  private static JsonNode counts(CliRun run, String what) throws IOException {
    return new ObjectMapper().readTree(run.out()).path(what);
  }

  @Test
  void accountsThatDifferInLeadingZerosAloneWaitWithTheirPayments() throws IOException {
    CliRun run =
        importFiles(
            "0063435975,EUR,1\n63435975,EUR,1\ntill,EUR,2\n007,EUR,1\n",
            "p-1,till,0063435975,10.00,EUR,1\np-2,till,63435975,25.00,EUR,1\n"
                + "p-3,till,007,1.00,EUR,1\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(counts(run, "accounts").path("rejected").asInt()).isEqualTo(2);
    assertThat(counts(run, "transfers").path("rejected").asInt()).isEqualTo(2);
    assertThat(run.err()).contains("line 2", "line 3", "acct:0063435975", "acct:63435975");
    assertThat(server.accountCount()).isEqualTo(2);
    assertThat(server.account("7").path("credits_posted").asText()).isEqualTo("100");
    CliRun mended =
        importFiles(
            "acct:0063435975,EUR,1\n63435975,EUR,1\ntill,EUR,2\n007,EUR,1\n",
            "p-1,till,acct:0063435975,10.00,EUR,1\np-2,till,63435975,25.00,EUR,1\n"
                + "p-3,till,007,1.00,EUR,1\n");
    assertThat(mended.exitCode()).as(mended.err()).isZero();
    assertThat(server.account("63435975").path("credits_posted").asText()).isEqualTo("2500");
  }

  @Test
  void aFileOfTransfersWithTwoSpellingsOfAnAccountPaysNeither() throws IOException {
    importFiles("63435975,EUR,1\ntill,EUR,2\n", "");
    CliRun run =
        importFiles(
            "63435975,EUR,1\ntill,EUR,2\n",
            "p-1,till,0063435975,10.00,EUR,1\np-2,till,63435975,25.00,EUR,1\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("credit_account_spelled_twice");
    assertThat(server.settledIds()).isEmpty();
  }

  @Test
  void twoPaymentsUnderOneIdAreBothNamedAndNeitherIsSent() throws IOException {
    CliRun run =
        importFiles(
            "a,EUR,1\nb,EUR,1\n",
            "1234567890123450,a,b,5.00,EUR,1\n"
                + "p-2,a,b,7.00,EUR,1\n"
                + "1234567890123450,a,b,5.00,EUR,1\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(counts(run, "transfers").path("exists").asInt()).isZero();
    assertThat(counts(run, "transfers").path("rejected").asInt()).isEqualTo(2);
    assertThat(run.err()).contains("lines 2 and 4");
    assertThat(server.account("b").path("credits_posted").asText()).isEqualTo("700");
  }

  @Test
  void aRowOfOverlappingExtractsSettlesOnceAndOneIdForTwoPaymentsNotAtAll() throws IOException {
    CliRun run =
        importFiles(
            "a,EUR,1\nb,EUR,1\n",
            "p-1,a,b,5.00,EUR,1\n"
                + "p-2,a,b,7.00,EUR,1\n"
                + "p-1,a,b,5,EUR,1\n"
                + "p-3,a,b,11.00,EUR,1\n"
                + "p-3,a,b,11.01,EUR,1\n"
                + "1234567890123456,a,b,13.00,EUR,1\n"
                + "1234567890123456,a,b,13.00,EUR,1\n"
                + "0000000000000010,a,b,17.00,EUR,1\n"
                + "0000000000000010,a,b,17.00,EUR,1\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    JsonNode transfers = counts(run, "transfers");
    assertThat(transfers.path("created").asInt()).isEqualTo(4);
    assertThat(transfers.path("exists").asInt()).isEqualTo(3);
    assertThat(transfers.path("rejected").asInt()).isEqualTo(2);
    assertThat(run.err()).contains("lines 5 and 6 have the same id, and different contents");
    assertThat(server.account("b").path("credits_posted").asText()).isEqualTo("4200");
  }

  @Test
  void aMendedAccountGetsAllItsPayments() throws IOException {
    String transfers = "p-1,salary,rent,850.00,EUR,1\np-2,salary,food,42.17,EUR,1\n";
    CliRun slip = importFiles("salary,EUR,1\nrent,EURO,2\nfood,EUR,2\n", transfers);
    assertThat(slip.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(slip.err()).contains("credit_account_rejected", "its id is still free");
    assertThat(server.bodyRows).containsExactly(1);
    CliRun mended = importFiles("salary,EUR,1\nrent,EUR,2\nfood,EUR,2\n", transfers);
    assertThat(mended.exitCode()).as(mended.err()).isZero();
    assertThat(server.account("rent").path("credits_posted").asText()).isEqualTo("85000");
  }

  @Test
  void anAccountThatIsMissingCostsNoPaymentItsId() throws IOException {
    String transfers = "p-1,a,b,1.00,EUR,1\np-2,a,c,2.00,EUR,1\n";
    CliRun missing = importFiles("a,EUR,1\nb,EUR,1\n", transfers);
    assertThat(missing.err()).contains("credit_account_not_found");
    assertThat(server.bodyRows).containsExactly(1);
    assertThat(importFiles("a,EUR,1\nb,EUR,1\nc,EUR,1\n", transfers).exitCode()).isZero();
  }

  @Test
  void aHoldThatIsHeldBackCostsItsPostNoId() throws IOException {
    String accounts = ACCOUNTS + "card,EURO,1\nshop,EUR,2\n";
    String transfers =
        "id,debit_account,credit_account,amount,currency,code,flags,pending_id\n"
            + "h-1,card,shop,40.00,EUR,1,pending,\n"
            + "c-1,,,38.20,EUR,1,post_pending_transfer,h-1\n";
    CliRun slip = importTables(accounts, transfers);
    assertThat(slip.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(slip.err()).contains("pending_id_not_sent");
    assertThat(server.bodyRows).isEmpty();
    importTables(accounts.replace("EURO", "EUR"), transfers);
    assertThat(server.bodyRows).containsExactly(2);
  }
}
