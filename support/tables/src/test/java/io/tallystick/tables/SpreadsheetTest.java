package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.Arrays;
import java.util.List;
import org.apache.poi.ss.usermodel.Cell;
import org.apache.poi.ss.usermodel.CellStyle;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class SpreadsheetTest {
  private static final Object[] HEADER = {
    "Id", "Debit account", "Credit account", "Amount", "Currency", "Code", "Value date"
  };

  private final XSSFWorkbook workbook = new XSSFWorkbook();

  @AfterEach
  void close() throws IOException {
    workbook.close();
  }

  private void row(Sheet sheet, Object... values) {
    Row row = sheet.createRow(sheet.getPhysicalNumberOfRows());
    for (int i = 0; i < values.length; i++) {
      set(row.createCell(i), values[i]);
    }
  }

  private void set(Cell cell, Object value) {
    if (value instanceof Number number) {
      cell.setCellValue(number.doubleValue());
    } else if (value instanceof LocalDateTime time) {
      CellStyle style = workbook.createCellStyle();
      style.setDataFormat(workbook.createDataFormat().getFormat("dd/mm/yyyy"));
      cell.setCellValue(time);
      cell.setCellStyle(style);
    } else if (value instanceof LocalDate day) {
      set(cell, day.atStartOfDay());
    } else if (value != null) {
      cell.setCellValue(value.toString());
    }
  }

  private byte[] saved() throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    workbook.write(bytes);
    return bytes.toByteArray();
  }

  private List<String> rows() throws IOException {
    try (TableReader table = Payments.open(saved(), ReadOptions.AUTOMATIC)) {
      return Payments.rows(table);
    }
  }

  @Test
  void aSheetGivesTheRowsOfACleanFile() throws IOException {
    Sheet sheet = workbook.createSheet("June");
    row(sheet, "Payments of June");
    row(sheet);
    row(sheet, HEADER);
    row(sheet, "p-1", "alice", "bob", 1700.05, "eur", 1, LocalDate.of(2026, 4, 6));
    row(sheet);
    row(sheet, "p-2", "bob", "carol", "12.50", "EUR", 11.0, 46381);
    row(sheet, "Total", null, null, 1712.55);
    sheet.getRow(3).setZeroHeight(true);
    workbook.createSheet("Notes");
    try (TableReader table = Payments.open(saved(), ReadOptions.AUTOMATIC)) {
      assertThat(Payments.rows(table)).isEqualTo(Payments.CLEAN_ROWS);
      assertThat(table.summary())
          .isEqualTo(
              new TableSummary(
                  2,
                  3,
                  "",
                  "",
                  "June",
                  new SkippedLines(1, List.of("Payments of June")),
                  2,
                  1,
                  new SkippedLines(1, List.of("Total,,,1712.55")),
                  List.of(),
                  List.of("Notes")));
    }
  }

  @Test
  void textCellsStayTextAndNumbersStayExact() throws IOException {
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    row(sheet, "12345678901234567890", "0063435975", 63435975, 0.1 + 0.2, "EUR", 1);
    row(sheet, 12345678901234567L, "a", "b", 1, "EUR", 1);
    row(sheet, "p", "a", "b", 1e15 + 0.3, "EUR", 1);
    row(sheet, LocalDate.of(2026, 1, 2), "a", "b", 1, "EUR", 1);
    assertThat(rows())
        .containsExactly(
            "12345678901234567890 0063435975 63435975 0.3 EUR 1",
            "3 digits_lost",
            "4 amount_rounded",
            "5 name_unclear");
  }

  @ParameterizedTest
  @CsvSource({
    "1700.05, NUMBER, 1700.05",
    "58.230000000000004, NUMBER, 58.23",
    "1E-3, NUMBER, 0.001",
    "-0.0, NUMBER, 0",
    "123456789012345, NUMBER, 123456789012345",
    "1.23456789012345E+18, LONG_NUMBER, 1234567890123450000",
    "1234.567890123456789, LONG_NUMBER, 1234.567890123456789",
    "1000000000000000, LONG_NUMBER, 1000000000000000",
  })
  void aNumberIsWhatPeopleSeeOfIt(String stored, RawRow.CellKind kind, String text) {
    assertThat(SheetNumber.of(stored)).isEqualTo(new SheetNumber(kind, text));
  }

  @Test
  void aFormulaThatNobodyCalculatedIsNoEmptyCell() throws IOException {
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    row(sheet, "p-1", "a", "b", 1, "EUR", 1, 99);
    byte[] file =
        Archives.changed(
            saved(),
            "xl/worksheets/sheet1.xml",
            part ->
                new String(part, StandardCharsets.UTF_8)
                    .replace("<v>99.0</v>", "<f>TODAY()</f><v></v>")
                    .getBytes(StandardCharsets.UTF_8));
    try (TableReader table = Payments.open(file, ReadOptions.AUTOMATIC)) {
      assertThatThrownBy(() -> table.next().text("value_date"))
          .hasMessageContaining("=TODAY()")
          .hasMessageContaining("a formula without a result");
    }
  }

  @Test
  void formulasGiveWhatTheyShowAndErrorsAreRefused() throws IOException {
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    row(sheet, "p-1", "a", "b", 0, "EUR", 1);
    sheet.getRow(1).getCell(3).setCellFormula("6*2.5");
    row(sheet, "p-2", "a", "b", 0, "EUR", 1);
    sheet.getRow(2).getCell(3).setCellFormula("1/0");
    workbook.getCreationHelper().createFormulaEvaluator().evaluateAll();
    assertThat(rows()).containsExactly("p-1 a b 15 EUR 1", "3 cell_error");
  }

  @Test
  void theSheetWithTheColumnsIsReadAndTwoAreRefused() throws IOException {
    row(workbook.createSheet("Notes"), "Read me");
    for (String name : List.of("June", "July")) {
      Sheet sheet = workbook.createSheet(name);
      row(sheet, HEADER);
      row(sheet, name, "a", "b", 1, "EUR", 1);
    }
    assertThatThrownBy(this::rows)
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("sheet_ambiguous"));
    try (TableReader table = Payments.open(saved(), ReadOptions.AUTOMATIC.withSheet("July"))) {
      assertThat(Payments.rows(table)).containsExactly("July a b 1 EUR 1");
    }
    workbook.setSheetHidden(2, true);
    assertThat(rows()).containsExactly("June a b 1 EUR 1");
  }

  @Test
  void daysMayBeCountedFrom1904() throws IOException {
    workbook.getCTWorkbook().getWorkbookPr().setDate1904(true);
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    row(sheet, "p-1", "a", "b", 1, "EUR", 1, LocalDate.of(2026, 4, 6));
    assertThat(rows()).containsExactly("p-1 a b 1 EUR 1 2026-04-06");
  }

  /** Excel's "Strict Open XML Spreadsheet" uses other namespaces, and dates as text. */
  @Test
  void aStrictFileGivesTheSameRows() throws IOException {
    Sheet sheet = workbook.createSheet("June");
    row(sheet, HEADER);
    row(sheet, "p-1", "alice", "bob", 1700.05, "eur", 1, LocalDate.of(2026, 4, 6));
    byte[] strict =
        Archives.changed(
            saved(),
            part ->
                new String(part, StandardCharsets.UTF_8)
                    .replace(
                        "http://schemas.openxmlformats.org/officeDocument/2006/relationships",
                        "http://purl.oclc.org/ooxml/officeDocument/relationships")
                    .replace(
                        "http://schemas.openxmlformats.org/spreadsheetml/2006/main",
                        "http://purl.oclc.org/ooxml/spreadsheetml/main")
                    .replaceAll(
                        "(s=\"[0-9]+\" )?t=\"n\"( s=\"[0-9]+\")?><v>46118.0",
                        "t=\"d\"><v>2026-04-06T00:00:00")
                    .getBytes(StandardCharsets.UTF_8));
    try (TableReader table = Payments.open(strict, ReadOptions.AUTOMATIC)) {
      assertThat(Payments.rows(table)).containsExactly("p-1 alice bob 1700.05 EUR 1 2026-04-06");
    }
  }

  @Test
  void aFileThatIsNoSpreadsheetIsRefused() throws IOException {
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    byte[] whole = saved();
    byte[] old = {(byte) 0xD0, (byte) 0xCF, 0x11, (byte) 0xE0, 0, 0};
    assertRefused(Arrays.copyOf(whole, whole.length / 2), "spreadsheet_unreadable");
    assertRefused(old, "file_unsupported");
    assertRefused(new byte[100_000], "file_unsupported");
    assertRefused("x".repeat(20 << 20).getBytes(StandardCharsets.UTF_8), "file_unsupported");
  }

  @Test
  void aPartThatUnpacksToMuchMoreIsRefused() throws IOException {
    Sheet sheet = workbook.createSheet();
    row(sheet, HEADER);
    String bomb = "<worksheet><sheetData><row><c t=\"inlineStr\"><is><t>" + " ".repeat(50 << 20);
    assertRefused(
        Archives.changed(
            saved(), "xl/worksheets/sheet1.xml", part -> bomb.getBytes(StandardCharsets.UTF_8)),
        "spreadsheet_unreadable");
  }

  private static void assertRefused(byte[] file, String code) {
    assertThatThrownBy(() -> Payments.open(file, ReadOptions.AUTOMATIC))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code));
  }
}
