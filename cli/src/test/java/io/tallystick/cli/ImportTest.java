package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.ExitCode;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** An import submits each valid row once, in the file's order, and reports all others. */
final class ImportTest extends ImportCase {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  @Test
  void accountsAndTransfersAreImportedAndTheMissingLedgerDeclared() throws IOException {
    CliRun run =
        importFiles(
            ACCOUNTS,
            COLUMNS
                + "t-1,cash,customer:1,700.00,CZK,10,1993-01-01\n"
                + "t-2,customer:1,customer:2,14.6,CZK,50,1993-12-31\n");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(run.err()).contains("declared ledger CZK with 2 decimal places");
    assertThat(server.account("customer:1").path("credits_posted").asText()).isEqualTo("70000");
    assertThat(server.account("customer:1").path("debits_posted").asText()).isEqualTo("1460");
    assertThat(server.account("customer:1").path("code").asInt()).isEqualTo(100);
    assertThat(server.transfer("t-2").path("user_data_32").asInt()).isEqualTo(19931231);
    assertThat(server.transfer("t-2").path("code").asInt()).isEqualTo(50);
    assertThat(rejects()).doesNotExist();
  }

  @Test
  void filesAsSpreadsheetsSaveThemAreTaken() throws IOException {
    CliRun run =
        importFiles(
            "\uFEFF" + ACCOUNTS.replace(",", ";").replace("\n", "\r\n"),
            COLUMNS.replace(",", "\t") + "t-1\t cash\tcustomer:1 \t700.00\tCZK \t10\t1993-01-01\n");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.account("customer:1").path("credits_posted").asText()).isEqualTo("70000");
  }

  @Test
  void whatASpreadsheetAddsWithoutAValueIsNoRowAndNoColumn() throws IOException {
    CliRun run =
        importFiles(
            ",,\n"
                + ACCOUNTS.toUpperCase(Locale.ROOT).lines().findFirst().orElseThrow()
                + ",,\n"
                + ACCOUNTS.lines().skip(1).map(line -> line + ",,\n").collect(Collectors.joining())
                + ",,,,\n  \n",
            COLUMNS.replace("\n", ",\n") + "t-1,cash,customer:1,700.00,CZK,10,1993-01-01,\n");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.account("customer:1").path("credits_posted").asText()).isEqualTo("70000");
    CliRun unnamed =
        importFiles(
            ACCOUNTS, COLUMNS.replace("\n", ",\n") + "t-2,cash,customer:1,1,CZK,10,1993-01-01,x\n");
    assertThat(unnamed.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(Files.readString(rejects())).contains("8 cells, but the header has 7");
  }

  @Test
  void runningItAgainSettlesNothingTwice() throws IOException {
    String transfers = manyTransfers(100);
    importFiles(ACCOUNTS, transfers);
    CliRun again = importFiles(ACCOUNTS, transfers, "--json");
    assertThat(again.exitCode()).isZero();
    JsonNode json = MAPPER.readTree(again.out());
    assertThat(json.path("accounts").path("exists").asInt()).isEqualTo(3);
    assertThat(json.path("transfers").path("exists").asInt()).isEqualTo(100);
    assertThat(json.path("transfers").path("created").asInt()).isZero();
    assertThat(server.account("cash").path("debits_posted").asText()).isEqualTo("10000");
  }

  @Test
  void rowsEnterInFileOrderInBodiesAsLargeAsMayBe() throws IOException {
    int count = 2 * Body.ROWS_MAX + 5;
    CliRun run = importFiles(ACCOUNTS, manyTransfers(count));
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.bodyRows).containsExactly(Body.ROWS_MAX, Body.ROWS_MAX, 5);
    List<Id> settled = server.settledIds();
    assertThat(settled).hasSize(count);
    for (int i = 0; i < count; i++) {
      assertThat(settled.get(i)).isEqualTo(Id.ofName(Id.OPERATOR, "t-" + (i + 1)));
    }
  }

  @Test
  void busyAndUnknownOutcomesAreRepeatedWithTheSameIdsInOrder() throws IOException {
    server.failures.addAll(
        List.of(
            FakeServer.Failure.BUSY_429,
            FakeServer.Failure.UNKNOWN_504,
            FakeServer.Failure.BROKEN));
    CliRun run = importFiles(ACCOUNTS, manyTransfers(Body.ROWS_MAX + 1), "--json");
    assertThat(run.exitCode()).as(run.err()).isZero();
    JsonNode transfers = MAPPER.readTree(run.out()).path("transfers");
    assertThat(transfers.path("exists").asInt()).isEqualTo(Body.ROWS_MAX);
    assertThat(transfers.path("created").asInt()).isEqualTo(1);
    assertThat(server.bodyRows)
        .containsExactly(Body.ROWS_MAX, Body.ROWS_MAX, Body.ROWS_MAX, Body.ROWS_MAX, 1);
    assertThat(server.account("cash").path("debits_posted").asLong())
        .isEqualTo(100L * (Body.ROWS_MAX + 1));
    assertThat(run.err()).contains("Retrying the same rows");
  }

  @Test
  void aServerThatStaysAwayEndsItWithThreeAndSaysWhere() throws IOException {
    for (int i = 0; i < 50; i++) {
      server.failures.add(FakeServer.Failure.UNAVAILABLE_503);
    }
    CliRun run = importFiles(ACCOUNTS, manyTransfers(10), "--retry-for", "1");
    assertThat(run.exitCode()).isEqualTo(ExitCode.UNREACHABLE);
    assertThat(run.err()).contains("transfers.csv lines 2 to 11").contains("journal is behind");
  }

  @Test
  void rejectedRowsAreReportedWithLineFieldAndReasonAndTheOthersTaken() throws IOException {
    CliRun run =
        importFiles(
            ACCOUNTS + "customer:3,CZK,0\n9%,CZK,100\n",
            COLUMNS
                + "t-1,cash,customer:1,1.00,CZK,10,1993-01-01\n"
                + "t-2,cash,customer:1,1.005,CZK,10,1993-01-01\n"
                + "t-3,cash,customer:1,-1,CZK,10,1993-01-01\n"
                + "t-4,cash,customer:9,1,CZK,10,1993-01-01\n"
                + "t-5,cash,customer:1,1,XXQ,10,1993-01-01\n"
                + "t-6,cash,customer:1,1,CZK,70000,1993-01-01\n"
                + "t-7,cash,customer:1,1,CZK,10,1993-02-30\n"
                + "t-8,cash,customer:1,1,CZK\n"
                + "t-9,cash,\"customer:1,1,CZK,10,1993-01-01\n"
                + ",cash,customer:1,1,CZK,10,1993-01-01\n"
                + "t-1,cash,customer:1,2.00,CZK,10,1993-01-01\n"
                + "t-10,cash,customer:2,1.000,CZK,10,\n",
            "--json");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    JsonNode json = MAPPER.readTree(run.out());
    assertThat(json.path("accounts").path("rejected").asInt()).isEqualTo(2);
    assertThat(json.path("transfers").path("created").asInt()).isEqualTo(1);
    assertThat(json.path("transfers").path("rejected").asInt()).isEqualTo(11);
    List<String> lines = Files.readAllLines(rejects());
    assertThat(lines.get(0)).isEqualTo("file,line,field,reason,row");
    assertThat(lines.subList(1, lines.size()))
        .anySatisfy(l -> assertThat(l).startsWith("accounts.csv,5,code,code_must_not_be_zero"))
        .anySatisfy(l -> assertThat(l).startsWith("accounts.csv,6,account,"))
        .anySatisfy(
            l -> assertThat(l).startsWith("transfers.csv,3,amount,").contains("1.005", "2 decimal"))
        .anySatisfy(
            l -> assertThat(l).startsWith("transfers.csv,4,amount,").contains("swap the debit"))
        .anySatisfy(
            l ->
                assertThat(l)
                    .startsWith("transfers.csv,5,credit_account,\"credit_account_not_found"))
        .anySatisfy(l -> assertThat(l).startsWith("transfers.csv,6,currency,").contains("XXQ"))
        .anySatisfy(l -> assertThat(l).startsWith("transfers.csv,7,code,"))
        .anySatisfy(l -> assertThat(l).startsWith("transfers.csv,8,value_date,"))
        .anySatisfy(l -> assertThat(l).startsWith("transfers.csv,9,,").contains("5 cells"))
        .anySatisfy(
            l -> assertThat(l).startsWith("transfers.csv,10,,").contains("without a closing quote"))
        .anySatisfy(l -> assertThat(l).startsWith("transfers.csv,11,id,"))
        .anySatisfy(
            l -> assertThat(l).startsWith("transfers.csv,12,id,\"id_repeated: lines 2 and 12"))
        .hasSize(13);
    assertThat(run.err()).contains("rejected: transfers.csv line 3, amount:");
  }

  @Test
  void aTransfersRowDeclaresNoLedgerAndIsToldWhatToDo() throws IOException {
    CliRun run = importFiles(ACCOUNTS, COLUMNS + "t-1,cash,customer:1,1,USD,10,\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("declared ledger CZK").doesNotContain("ledger USD");
    assertThat(CliRun.of("ledger", "list", "--url", server.url()).out())
        .contains("CZK")
        .doesNotContain("USD");
    assertThat(Files.readAllLines(rejects()).get(1))
        .startsWith("transfers.csv,2,currency,")
        .contains("this ledger is not declared", "import accounts of that ledger first");
  }

  @Test
  void columnsAreFoundByNameInAnyOrder() throws IOException {
    CliRun run =
        importFiles(
            "code,account,currency\n300,cash,CZK\n100,customer:1,CZK\n",
            "code,currency,amount,credit_account,debit_account,id\n10,CZK,3,customer:1,cash,t-1\n");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.account("customer:1").path("credits_posted").asText()).isEqualTo("300");
  }

  @Test
  void aFileWithoutANeededColumnIsRefusedBeforeAnythingIsSent() throws IOException {
    CliRun run = importFiles(ACCOUNTS, "id,debit_account,amount\nt-1,cash,1\n");
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("'credit_account' is missing").contains("transfers.csv");
    assertThat(server.settledIds()).isEmpty();
  }

  @Test
  void aFileThatIsNotThereIsWrongUsage() {
    CliRun run =
        CliRun.of(
            "import",
            "--url",
            server.url(),
            "--accounts-file",
            folder.resolve("none.csv").toString());
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("none.csv");
  }

  @Test
  void aFileThatIsReadIsNeverReplacedByTheRejects() throws IOException {
    Path transfers = file("self.csv", COLUMNS + "t-1,cash,customer:9,1,CZK,10,\n");
    Path link = Files.createSymbolicLink(folder.resolve("link.csv"), transfers);
    CliRun run =
        CliRun.of(
            "import",
            "--url",
            server.url(),
            "--transfers-file",
            transfers.toString(),
            "--rejects",
            link.toString());
    assertThat(run.exitCode()).isEqualTo(ExitCode.USAGE);
    assertThat(run.err()).contains("--rejects");
    assertThat(transfers).content().startsWith(COLUMNS);
  }

  @Test
  void amountsOfALedgerThatWasDeclaredMeanwhileHaveItsDecimalPlaces() throws IOException {
    ApiClient api = new ApiClient(URI.create(server.url()));
    Ledgers ledgers = Ledgers.read(api);
    CliRun.of("ledger", "create", "EUR", "--url", server.url());
    assertThat(ledgers.ofAnswer(MAPPER.readTree("{\"ledger\":\"EUR\"}")).amount("1250"))
        .isEqualTo("12.50");
  }
}
