package io.tallystick.fx.formats.source;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.load.ClubTableRules;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.tables.ReadOptions;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import org.apache.poi.xssf.usermodel.XSSFCell;
import org.apache.poi.xssf.usermodel.XSSFRow;
import org.apache.poi.xssf.usermodel.XSSFSheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

class DeskFilesTest {
  private static final Scales SCALES = new Scales(Map.of("EUR", 2, "USD", 2, "JPY", 0));

  @TempDir Path folder;

  @BeforeEach
  void writeTables() throws IOException {
    write("members.csv", "member,name,aggregate_limit_usd\nA,Alpha Bank,5000000.00\nB,Beta,0\n");
    write("limits.csv", "member,currency,short_limit\nA,JPY,600000000\nA,EUR,1000.50\n");
    write(
        "rates.csv",
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1000,50000,2026-11-01\n"
            + "EUR,1.2,50000,2026-11-12T06:00:00Z\n");
    write(
        "currencies.csv",
        "currency,cut_off,zone,instalments\n"
            + "EUR,15:00,Europe/Berlin,34/33/33\n"
            + "JPY,09:00,Asia/Tokyo,1\n");
  }

  @Test
  void tablesOfAFolder() throws IOException {
    DeskTables tables = DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES);
    assertThat(tables.members().get("A").limits().aggregateCents()).isEqualTo(500_000_000);
    assertThat(tables.members().get("A").limits().shortByCurrency())
        .isEqualTo(Map.of("JPY", 600_000_000L, "EUR", 100_050L));
    assertThat(tables.members().get("B").limits().shortByCurrency()).isEmpty();
    assertThat(tables.cutOffs().get("JPY").on(LocalDate.of(2026, 11, 12)))
        .isEqualTo(Instant.parse("2026-11-12T00:00:00Z"));
    assertThat(tables.instalments().get("EUR").weights()).containsExactly(34, 33, 33);
    assertThat(
            tables
                .rates()
                .at(Instant.parse("2026-11-12T06:00:00Z"), SCALES::of)
                .get("EUR")
                .cents(100))
        .isEqualTo(114);
  }

  /** Spreadsheets group the digits of whole numbers, and use other decimal separators. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "EUR,1.105,50000,2026-11-01 00:00:00Z",
        "EUR,1.105,50000,2026-11-01 01:00+01:00",
        "EUR;1,10500;50000;2026-11-01",
        "EUR,1.105,50000.0,2026-11-01",
        "EUR;1,10500;50000;30.10.2026",
      })
  void ratesAreReadAsTheyWereMeant(String row) throws IOException {
    String header = "currency,usd_rate,haircut_ppm,valid_from";
    write("rates.csv", (row.contains(";") ? header.replace(',', ';') : header) + '\n' + row + '\n');
    assertThat(
            DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES)
                .rates()
                .at(Instant.parse("2026-11-12T06:00:00Z"), SCALES::of)
                .get("EUR")
                .cents(1_000_000))
        .isEqualTo(1_049_750);
  }

  @Test
  void aTimeCellOfASpreadsheetIsACutOff() throws IOException {
    Files.delete(folder.resolve("currencies.csv"));
    try (XSSFWorkbook book = new XSSFWorkbook();
        OutputStream out = Files.newOutputStream(folder.resolve("currencies.xlsx"))) {
      XSSFSheet sheet = book.createSheet();
      XSSFRow header = sheet.createRow(0);
      XSSFRow row = sheet.createRow(1);
      List<String> titles = List.of("currency", "zone", "instalments", "cut_off");
      List<String> cells = List.of("JPY", "UTC", "1");
      titles.forEach(title -> header.createCell(titles.indexOf(title)).setCellValue(title));
      cells.forEach(cell -> row.createCell(cells.indexOf(cell)).setCellValue(cell));
      XSSFCell time = row.createCell(cells.size());
      time.setCellValue(23.5 / 24);
      time.setCellStyle(book.createCellStyle());
      time.getCellStyle().setDataFormat(book.createDataFormat().getFormat("hh:mm"));
      book.write(out);
    }
    DeskTables tables = DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES);
    assertThat(tables.cutOffs().get("JPY")).hasToString("23:30 UTC");
  }

  @Test
  void aRefusalNamesTheFileAsItWasGiven() throws IOException {
    Files.delete(folder.resolve("limits.csv"));
    writeSheet(
        "Limits.xlsx",
        List.of(List.of("member", "currency", "short_limit"), List.of("A", "EUR", "many")));
    assertThatThrownBy(() -> DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES))
        .hasMessageStartingWith("Limits.xlsx: line 2, short_limit \"many\"");
  }

  @ParameterizedTest
  @ValueSource(strings = {"9:00", "09:00:00", "0.375", ".3750"})
  void timesAreReadAsPeopleAndSpreadsheetsWriteThem(String nine) throws IOException {
    write("currencies.csv", "currency,cut_off,zone,instalments\nJPY,%s,UTC,1\n".formatted(nine));
    DeskTables tables = DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES);
    assertThat(tables.cutOffs().get("JPY")).hasToString("09:00 UTC");
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          members.csv    | A,Alpha | A,Alpha Bank,1.00\\nA,Alpha   | row_repeated
          limits.csv     | A,JPY   | C,JPY          | member_unknown
          limits.csv     | A,JPY   | A,GBP          | ledger_unknown
          rates.csv      | ,50000, | ,5000000,      | value_invalid
          rates.csv      | 1.1000  | 0              | value_invalid
          currencies.csv | 15:00   | 3 pm           | value_invalid
          currencies.csv | 34/33   | 34-33          | instalments_malformed
          rates.csv      | 50000,  | '"50,000",'     | amount_ambiguous
          members.csv    | A,Alpha Bank,5000000.00\\nB,Beta,0\\n | '' | table_empty
          """)
  void refused(String file, String replaced, String by, String code) throws IOException {
    String text = Files.readString(folder.resolve(file));
    write(file, text.replace(replaced.replace("\\n", "\n"), by.replace("\\n", "\n")));
    assertThatThrownBy(() -> DeskTables.read(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          members.csv    | member,name,aggregate_limit_usd            | A,Alpha,              | value_missing | aggregate_limit_usd
          currencies.csv | currency,cut_off,zone,instalments           | JPY,09:00,UTC,        | value_missing | instalments
          currencies.csv | currency,cut_off,zone,instalments,runs_at   | JPY,09:00,UTC,1,08:00 | value_invalid | runs_at
          currencies.csv | currency,cut_off,zone,instalments,orders_at | JPY,09:00,UTC,1,08:00 | value_invalid | orders_at
          """)
  void aClubRefuses(String file, String header, String row, String code, String column)
      throws IOException {
    write(file, header + '\n' + row + '\n');
    assertThatThrownBy(this::checkAsClub)
        .hasMessageStartingWith(file + ": line 2, " + column)
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }

  @ParameterizedTest
  @CsvSource({"credit_line, 0, 5.00", "shared, no, yes", "claim_tolerance, 0, 5.00"})
  void aClubsNostroHasNoTermsOfAnOwnDesk(String column, String neutral, String stated)
      throws IOException {
    String table =
        "nostro,currency,use,bic,account,own_bic,from,%s\nEUR-1,EUR,fx,DEUTDEFF,A1,CLUBDEFF,2026-01-05,%s\n";
    write("nostros.csv", table.formatted(column, neutral));
    checkAsClub();
    write("nostros.csv", table.formatted(column, stated));
    assertThatThrownBy(this::checkAsClub).hasMessageStartingWith("nostros.csv: line 2, " + column);
  }

  @Test
  void aClubRequiresShortLimits() throws IOException {
    Files.delete(folder.resolve("limits.csv"));
    assertThatThrownBy(this::checkAsClub).hasMessageContaining("neither limits.csv");
  }

  private void checkAsClub() throws IOException {
    ClubTableRules.check(TableFiles.of(folder, ReadOptions.AUTOMATIC), SCALES);
  }

  /** The format of spreadsheets in countries with decimal commas. */
  @Test
  void tradesAreReadOneByOneAndARefusedRowStopsNone() throws IOException {
    Path file =
        write(
            "trades.csv",
            String.join(";", TradeRow.COLUMNS)
                + "\n1;A;B;buy;EUR;USD;1.000.000,00;1.100.000,00;1.1;10.11.2026;;SP;U1;\n"
                + "2;A;B;give;EUR;USD;10,50;11,55;1.1;13.11.2026;17.11.2026;;;\n"
                + "3;A;B;sell;EUR;JPY;10,50;1633;155.5;13.11.2026;17.11.2026;;;R\n");
    TradeRow rows = new TradeRow(SCALES, new ValueDates(ShippedCalendars.read()));
    try (TradeFile trades = TradeFile.open(file, SCALES, rows, ReadOptions.AUTOMATIC)) {
      Trade first = trades.next().trade();
      assertThat(first.terms().baseAmount()).isEqualTo(100_000_000);
      assertThat(first.terms().valueDate()).isEqualTo(LocalDate.of(2026, 11, 12));
      assertThatThrownBy(trades::next)
          .hasMessage("line 3, side \"give\": buy or sell, of the base currency");
      assertThat(List.of(trades.next().trade().references().brokerReference()))
          .containsExactly("R");
      assertThat(trades.next()).isNull();
    }
  }

  /** A point before three zeros may be a thousands separator; before other digits it is not. */
  @ParameterizedTest
  @CsvSource({
    "100.0, 100",
    "100, 100",
    "100.0000, 100",
    "100.000, may separate decimals or thousands",
    "100.5, at most 0 decimal places"
  })
  void wholeAmountsMayHaveDecimalZeros(String amount, String yen) throws IOException {
    Path file =
        write(
            "yen.csv",
            String.join(",", TradeRow.COLUMNS)
                + "\n1,A,B,buy,EUR,JPY,0.61,%s,163.9,2026-11-13,2026-11-17,,,\n".formatted(amount));
    TradeRow rows = new TradeRow(SCALES, new ValueDates(ShippedCalendars.read()));
    try (TradeFile trades = TradeFile.open(file, SCALES, rows, ReadOptions.AUTOMATIC)) {
      if (yen.startsWith("1")) {
        assertThat(trades.next().trade().terms().quoteAmount()).hasToString(yen);
      } else {
        assertThatThrownBy(trades::next).hasMessageContaining(yen);
      }
    }
  }

  /** Programs write amounts as numbers or strings, and omit missing values or leave them empty. */
  @Test
  void tradesInJsonAreReadAsTheOthers() throws IOException {
    String first =
        """
        {"trade_id": "1", "party": "A", "counterparty": "B", "side": "buy", "base": "EUR",
         "quote": "USD", "base_amount": 1.2505E3, "quote_amount": "1375.55", "rate": 1.1,
         "trade_date": "2026-11-10", "value_date": null, "tenor": "SP", "legs": [1, 2]}\
        """;
    String second = first.replace("\"1\"", "\"2\"").replace("buy", "give");
    String third = first.replace("\"1\"", "\"3\"").replace(", \"legs\": [1, 2]", "");
    String all = String.join(",\n", first, second, third);
    TradeRow rows = new TradeRow(SCALES, new ValueDates(ShippedCalendars.read()));
    for (String text :
        List.of(
            "[" + all + "]",
            "\uFEFF {\"trades\": [" + all + "]}",
            String.join("\n", first, second, third))) {
      try (TradeFile trades =
          TradeFile.open(write("trades", text), SCALES, rows, ReadOptions.AUTOMATIC)) {
        Trade trade = trades.next().trade();
        assertThat(trade.terms().baseAmount()).isEqualTo(125_050);
        assertThat(trade.terms().valueDate()).isEqualTo(LocalDate.of(2026, 11, 12));
        assertThatThrownBy(trades::next)
            .hasMessage("trade 2, side \"give\": buy or sell, of the base currency");
        assertThat(trades.next().trade().id().id()).isEqualTo("3");
        assertThat(trades.next()).isNull();
      }
    }
    Path torn = write("torn.json", "[" + first + ",\n{\"trade_id\"");
    assertThatThrownBy(() -> TradeFile.open(torn, SCALES, rows, ReadOptions.AUTOMATIC))
        .hasMessageStartingWith("line 4: Unexpected end");
  }

  private Path writeSheet(String name, List<List<String>> rows) throws IOException {
    Path file = folder.resolve(name);
    try (XSSFWorkbook book = new XSSFWorkbook();
        OutputStream out = Files.newOutputStream(file)) {
      XSSFSheet sheet = book.createSheet("Trades");
      for (List<String> cells : rows) {
        XSSFRow row = sheet.createRow(sheet.getPhysicalNumberOfRows());
        for (String cell : cells) {
          XSSFCell target = row.createCell(row.getPhysicalNumberOfCells());
          if (cell.matches("[0-9.]+")) {
            target.setCellValue(Double.parseDouble(cell));
          } else {
            target.setCellValue(cell);
          }
        }
      }
      book.write(out);
    }
    return file;
  }

  @Test
  void tradesInASpreadsheetAreReadAsTheOthers() throws IOException {
    Path file =
        writeSheet(
            "trades.xlsx",
            List.of(
                TradeRow.COLUMNS.subList(0, 11),
                List.of(
                    "17",
                    "A",
                    "B",
                    "buy",
                    "EUR",
                    "USD",
                    "1250.5",
                    "1375.55",
                    "1.1",
                    "2026-11-10",
                    "2026-11-12")));
    TradeRow rows = new TradeRow(SCALES, new ValueDates(ShippedCalendars.read()));
    try (TradeFile trades = TradeFile.open(file, SCALES, rows, ReadOptions.AUTOMATIC)) {
      Trade trade = trades.next().trade();
      assertThat(trade.id()).hasToString("A/17");
      assertThat(trade.terms().baseAmount()).isEqualTo(125_050);
      assertThat(trade.terms().valueDate()).isEqualTo(LocalDate.of(2026, 11, 12));
      assertThat(trades.next()).isNull();
    }
  }

  private Path write(String name, String text) throws IOException {
    return Files.writeString(folder.resolve(name), text);
  }
}
