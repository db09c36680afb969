package io.tallystick.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.options.ExitCode;
import io.tallystick.tables.ReadOptions;
import io.tallystick.toolkit.split.ShareFile;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Files in common formats give the same result as a clean file. */
final class ImportFormsTest {
  private static final String ACCOUNTS = "account,currency,code\ncash,CZK,300\nshop,CZK,100\n";
  private static final String PAYMENTS =
      "Payments of May;;;;;;;\n"
          + ";;;;;;;\n"
          + "ID;Debit account;credit-account;Amount;ccy;CODE;Value date;channel\n";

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

  private CliRun importFiles(String transfers, Charset charset, String... more) throws IOException {
    Path accounts = Files.writeString(folder.resolve("accounts.csv"), ACCOUNTS);
    Path file = Files.write(folder.resolve("transfers.csv"), transfers.getBytes(charset));
    List<String> arguments = new ArrayList<>(List.of("import", "--url", server.url()));
    arguments.addAll(List.of("--rejects", folder.resolve("rejects.csv").toString()));
    arguments.addAll(
        List.of("--accounts-file", accounts.toString(), "--transfers-file", file.toString()));
    arguments.addAll(List.of(more));
    return CliRun.of(arguments.toArray(String[]::new));
  }

  private static String[] with(String[] command, String last) {
    List<String> arguments = new ArrayList<>(List.of(command));
    arguments.add(last);
    return arguments.toArray(String[]::new);
  }

  private String received() {
    return server.account("shop").path("credits_posted").asText();
  }

  @Test
  void whatASpreadsheetOfAnotherCountrySavesIsReadAndWhatIsLeftOutIsNamed() throws IOException {
    String rows =
        "p-1;cash;shop;1.700,05;czk;10.0;6.4.2026;für Mai\n;;;;;;;\nSumme;;;1.700,05;;;;\n";
    CliRun run =
        importFiles(
            PAYMENTS + rows, Charset.forName("windows-1252"), "--json", "--encoding=windows-1252");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(received()).isEqualTo("170005");
    assertThat(server.transfer("p-1").path("user_data_32").asInt()).isEqualTo(20260406);
    assertThat(run.err())
        .contains("Payments of May", "empty rows: 2")
        .contains("Summe", "\"channel\"");
    JsonNode file = new ObjectMapper().readTree(run.out()).path("transfers").path("file");
    assertThat(file.path("encoding").asText()).isEqualTo("windows-1252");
    assertThat(file.path("separator").asText()).isEqualTo(";");
    assertThat(file.path("totals").asInt()).isEqualTo(1);
    assertThat(file.path("unknown_columns").get(0).asText()).isEqualTo("channel");
  }

  @Test
  void aSpreadsheetIsReadWithAllDigitsOfItsTextCells() throws IOException {
    Path accounts = Files.writeString(folder.resolve("accounts.csv"), ACCOUNTS);
    Path file =
        spreadsheet(
            sheet -> {},
            "ID,Debit account,Credit account,Amount,Currency,Code",
            "12345678901234567890,cash,shop,\"1.700,05\",CZK,10");
    CliRun run =
        CliRun.of(
            "import",
            "--url",
            server.url(),
            "--accounts-file",
            accounts.toString(),
            "--transfers-file",
            file.toString());
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.transfer("12345678901234567890").path("amount").asText()).isEqualTo("170005");
  }

  private Path spreadsheet(Consumer<Sheet> change, String... lines) throws IOException {
    Path file = folder.resolve("payments.xlsx");
    try (XSSFWorkbook workbook = new XSSFWorkbook();
        OutputStream out = Files.newOutputStream(file)) {
      Sheet sheet = workbook.createSheet("May");
      for (String line : lines) {
        Row row = sheet.createRow(sheet.getPhysicalNumberOfRows());
        for (String cell : line.split(",(?=[^\"]*(\"[^\"]*\"[^\"]*)*$)")) {
          row.createCell(row.getPhysicalNumberOfCells()).setCellValue(cell.replace("\"", ""));
        }
      }
      change.accept(sheet);
      workbook.write(out);
    }
    return file;
  }

  @Test
  void aSpreadsheetWithAHiddenRowPaysNobody() throws IOException {
    importFiles(PAYMENTS, StandardCharsets.UTF_8);
    Path file =
        spreadsheet(
            sheet -> sheet.getRow(2).setZeroHeight(true),
            "id,debit_account,credit_account,amount,currency,code",
            "p-1,cash,shop,1,CZK,10",
            "p-2,cash,shop,2,CZK,10");

    CliRun run = CliRun.of("import", "--url", server.url(), "--transfers-file", file.toString());

    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("\"May\" has hidden or filtered rows: row 3. ", "Unhide");
    assertThat(received()).isEqualTo("0");
  }

  @Test
  void aSpreadsheetWithAHiddenShareIsNotSplitBy() throws IOException {
    Path file =
        spreadsheet(
            sheet -> sheet.getRow(1).setZeroHeight(true), "account,weight", "cash,1", "shop,2");

    assertThatThrownBy(() -> ShareFile.read(file, null, ReadOptions.AUTOMATIC, note -> {}))
        .hasMessageContaining("hidden or filtered rows: row 2. ");
  }

  @Test
  void anEncodingThatIsSaidIsTaken() throws IOException {
    String accounts = "account,currency,code\ncash,CZK,300\nłódź,CZK,100\n";
    Path file = folder.resolve("polish.csv");
    Files.write(file, accounts.getBytes(Charset.forName("windows-1250")));
    CliRun run =
        CliRun.of(
            "import",
            "--url",
            server.url(),
            "--accounts-file",
            file.toString(),
            "--encoding",
            "windows-1250");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.account("łódź").path("code").asInt()).isEqualTo(100);
  }

  @Test
  void aPaymentSettlesOnceInWhateverEncodingItIsSaved() throws IOException {
    Charset western = Charset.forName("windows-1252");
    String option = "--encoding=windows-1252";
    String payments = PAYMENTS + "p-1;cash;shop;1,00;CZK;10;;\np-ú;cash;shop;1,50;CZK;10;;\n";
    CliRun refused = importFiles(payments, western);
    assertThat(refused.exitCode()).isNotZero();
    assertThat(refused.err()).contains("line 5 is not valid UTF-8", "--encoding");
    assertThat(importFiles(payments, western, option).exitCode()).isZero();
    assertThat(importFiles(payments, StandardCharsets.UTF_8).exitCode()).isZero();
    assertThat(importFiles(payments, StandardCharsets.UTF_16).exitCode()).isZero();
    assertThat(importFiles(payments, StandardCharsets.UTF_8, option).err())
        .contains("the file is UTF-8, not windows-1252");
    assertThat(received()).isEqualTo("250");
  }

  @Test
  void rejectedRowsThatBeginLikeAFormulaStayTextsInASpreadsheet() throws IOException {
    String file = "id,debit_account,credit_account,amount,currency,code\n=1+1,cash,shop,1,CZK,10\n";
    importFiles(file, StandardCharsets.UTF_8);
    assertThat(rejects()).contains("\n").contains(",\"=1+1,cash");
    importFiles(file, StandardCharsets.UTF_8, "--spreadsheet");
    assertThat(rejects()).startsWith("\uFEFF").contains(",\"'=1+1,cash");
  }

  private String rejects() throws IOException {
    return Files.readString(folder.resolve("rejects.csv"));
  }

  @Test
  void anAmountThatCanBeReadInTwoWaysWaitsForAWord() throws IOException {
    String file = PAYMENTS + "p-1;cash;shop;1.250;CZK;10;;\n";
    CliRun refused = importFiles(file, StandardCharsets.UTF_16);
    assertThat(refused.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(refused.err()).contains("amount_ambiguous", "--decimal comma");
    assertThat(received()).isEqualTo("0");
    assertThat(importFiles(file, StandardCharsets.UTF_8, "--decimal", "comma").exitCode()).isZero();
    assertThat(received()).isEqualTo("125000");
  }

  @Test
  void aDateThatCanBeReadInTwoWaysWaitsForAWord() throws IOException {
    String file = PAYMENTS + "p-1;cash;shop;1,00;CZK;10;4/6/2026;\n";
    assertThat(importFiles(file, StandardCharsets.UTF_8).err()).contains("date_ambiguous");
    CliRun run = importFiles(file, StandardCharsets.UTF_8, "--date-order", "mdy");
    assertThat(run.exitCode()).as(run.err()).isZero();
    assertThat(server.transfer("p-1").path("user_data_32").asInt()).isEqualTo(20260406);
  }

  @Test
  void aColumnThatIsNearlyAKnownOneIsRefused() throws IOException {
    CliRun run =
        importFiles(
            "id,debit_account,credit_account,amount,currency,code,flag\n"
                + "p-1,cash,shop,1,CZK,10,pending\n",
            StandardCharsets.UTF_8);
    assertThat(run.exitCode()).isEqualTo(ExitCode.REFUSED);
    assertThat(run.err()).contains("transfers.csv", "'flag' resembles 'flags'");
    assertThat(received()).isEqualTo("0");
  }

  @Test
  void theSeparatorCanBeSaid() throws IOException {
    String[] command = {
      "import",
      "--url",
      server.url(),
      "--accounts-file",
      folder.resolve("a.csv").toString(),
      "--separator"
    };
    Files.writeString(folder.resolve("a.csv"), ACCOUNTS.replace(",", "!"));
    assertThat(CliRun.of(with(command, "!")).exitCode()).isZero();
    assertThat(server.accountCount()).isEqualTo(2);
    assertThat(CliRun.of(with(command, "no")).exitCode()).isEqualTo(ExitCode.USAGE);
  }
}
