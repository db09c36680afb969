package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

final class TableReaderTest {
  private static final Charset WINDOWS = Charset.forName("windows-1252");

  @TempDir Path folder;

  @ParameterizedTest
  @ValueSource(strings = {",", ";", "\t", "|"})
  void anySeparatorGivesTheRowsOfACleanFile(String separator) throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace(",", separator)))
        .isEqualTo(Payments.CLEAN_ROWS);
  }

  @ParameterizedTest
  @ValueSource(strings = {"\n", "\r\n", "\r"})
  void anyLineEndGivesTheRowsOfACleanFile(String lineEnd) throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace("\n", lineEnd))).isEqualTo(Payments.CLEAN_ROWS);
  }

  @ParameterizedTest
  @CsvSource({
    // Encoding of the file, its mark, and the option
    "UTF-8, '',",
    "UTF-8, \uFEFF,",
    "UTF-16LE, \uFEFF,",
    "UTF-16BE, \uFEFF,",
    "UTF-32LE, \uFEFF,",
    "UTF-32BE, \uFEFF,",
    "UTF-16LE, '', UTF-16LE",
    "UTF-16BE, '', UTF-16BE",
    "windows-1252, '', windows-1252",
  })
  void anyEncodingGivesTheSameNames(Charset saved, String mark, Charset given) throws IOException {
    String text = mark + Payments.CLEAN.replace("alice", "müller");
    try (TableReader table =
        Payments.open(text.getBytes(saved), ReadOptions.AUTOMATIC.withEncoding(given))) {
      assertThat(table.next().text("debit_account")).isEqualTo("müller");
      assertThat(table.summary().encoding()).isEqualTo(saved.name());
    }
  }

  @Test
  void anEncodingCanBeGiven() throws IOException {
    String text = Payments.CLEAN.replace("alice", "łódź");
    Charset polish = Charset.forName("windows-1250");
    assertThat(Payments.rows(text, polish, ReadOptions.AUTOMATIC.withEncoding(polish)).get(0))
        .startsWith("p-1 łódź bob");
  }

  @Test
  void anEncodingThatIsGivenMakesNoOtherNamesOfUtf8() throws IOException {
    ReadOptions western = ReadOptions.AUTOMATIC.withEncoding(WINDOWS);
    String text = Payments.CLEAN.replace("alice", "müller");
    assertThat(Payments.rows("\uFEFF" + text, StandardCharsets.UTF_8, western).get(0))
        .startsWith("p-1 müller bob");
    assertThatThrownBy(() -> Payments.rows(text, StandardCharsets.UTF_8, western))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("encoding_differs"));
    assertThat(Payments.rows(Payments.CLEAN, StandardCharsets.UTF_8, western))
        .isEqualTo(Payments.CLEAN_ROWS);
  }

  @Test
  void utf16IsReadByItsMarkWhoeverSaysUtf16() throws IOException {
    assertThat(
            Payments.rows(
                "\uFEFF" + Payments.CLEAN,
                StandardCharsets.UTF_16LE,
                ReadOptions.AUTOMATIC.withEncoding(StandardCharsets.UTF_16)))
        .isEqualTo(Payments.CLEAN_ROWS);
  }

  @ParameterizedTest
  @CsvSource({
    "windows-1252, müller",
    "windows-1251, Алиса",
    "windows-1253, Αλίκη",
    "GBK, 爱丽丝",
    "Shift_JIS, アリス",
    "IBM850, müller",
  })
  void anotherEncodingIsReadOnlyWithItsOption(Charset saved, String name) throws IOException {
    String text = Payments.CLEAN.replace("alice", name);
    assertThatThrownBy(() -> Payments.open(text.getBytes(saved), ReadOptions.AUTOMATIC))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("encoding_unclear"))
        .hasMessageContainingAll("line 2", "save the file as UTF-8", "--encoding");
    assertThat(Payments.rows(text, saved, ReadOptions.AUTOMATIC.withEncoding(saved)).get(0))
        .startsWith("p-1 " + name + " bob");
  }

  /** Under a legacy encoding, the id p-ú would become another valid id and settle again. */
  @ParameterizedTest
  @CsvSource({
    // Mark, option, a last row in Windows-1252, and the refusal
    "'', , 'p-3,müller', encoding_unclear, line 4 is not valid UTF-8; save",
    "'', , 'p-3,\"a\nü\"', encoding_unclear, line 5",
    "\uFEFF, windows-1252, 'p-3,müller', encoding_unclear, line 4 is not valid UTF-8; correct",
    "'', windows-1252, 'p-3,müller', encoding_differs, except for some bytes",
    "'', GBK, '', encoding_differs, not GBK",
  })
  void noOptionGivesRowsInUtf8OtherIds(
      String mark, Charset given, String last, String code, String message) {
    ByteArrayOutputStream file = new ByteArrayOutputStream();
    file.writeBytes((mark + Payments.CLEAN.replace("p-1", "p-ú")).getBytes(StandardCharsets.UTF_8));
    file.writeBytes(last.getBytes(WINDOWS));
    ReadOptions options = ReadOptions.AUTOMATIC.withEncoding(given);
    assertThatThrownBy(() -> Payments.open(file.toByteArray(), options))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo(code))
        .hasMessageContaining(message);
  }

  /** U+1F400 ends in the surrogate that replaces invalid bytes. */
  @ParameterizedTest
  @ValueSource(ints = {0xFFFD, 0xFFFF, 0x1F400})
  void noValidCharacterCountsAsInvalidBytes(int character) throws IOException {
    String text = "x" + Character.toString(character);
    assertThat(Payments.rows("id,from,to,amount,ccy,code,flags\np,a,b,1.00,EUR,1," + text))
        .containsExactly("p a b 1.00 EUR 1  " + text);
  }

  @Test
  void utf16WithoutAMarkNeedsItsOption() {
    byte[] file = Payments.CLEAN.getBytes(StandardCharsets.UTF_16LE);
    assertThatThrownBy(() -> Payments.open(file, ReadOptions.AUTOMATIC))
        .hasMessageContainingAll("UTF-16 without a byte order mark", "--encoding");
  }

  @Test
  void whatIsNoRowIsLeftOutCountedAndNamed() throws IOException {
    String text =
        """
        sep=;
        Payments of the year;;;;;;;;

        ;;;;;;;;
        Id;;From;To;Remarks;Amount;CCY;Code;Value date
        p-1;;alice;bob;for "rent";1.700,05;eur;1.0;06.04.2026
        p-2;;bob;carol;;12,50;EUR;11;25.12.2026
        ;;;;;;;;

        Total;;;;;1.712,55;;;
        ;;;;;;;;
        """
            .replace("for \"rent\"", "\"for \"\"rent\"\"\"");
    try (TableReader table = Payments.open(text)) {
      assertThat(Payments.rows(table)).isEqualTo(Payments.CLEAN_ROWS);
      assertThat(table.summary())
          .isEqualTo(
              new TableSummary(
                  2,
                  5,
                  "UTF-8",
                  ";",
                  "",
                  new SkippedLines(1, List.of("Payments of the year;;;;;;;;")),
                  5,
                  0,
                  new SkippedLines(1, List.of("Total;;;;;1.712,55;;;")),
                  List.of("Remarks"),
                  List.of()));
    }
  }

  @ParameterizedTest
  @CsvSource({
    "debit_account, Debit account",
    "debit_account, DEBIT-ACCOUNT",
    "debit_account, ' debitAccount '",
    "debit_account, From",
    "currency, ccy",
    "id, Payment ID",
  })
  void columnsAreFoundUnderCustomaryNames(String column, String written) throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace(column + ",", written + ",")))
        .isEqualTo(Payments.CLEAN_ROWS);
  }

  @ParameterizedTest(name = "{0}: {1}, left out {2}")
  @CsvSource({
    // Columns of a file, its note, and the ignored columns
    "'note,memo', 1, [memo]",
    "'reference,MEMO', 2, [reference]",
    "'memo,memo', 1, [memo]",
    "'nota,x', '', '[nota, x]'",
  })
  void aHarmlessColumnRefusesNoFile(String header, String note, String leftOut) throws Exception {
    List<Column> columns =
        List.of(
            Column.name("id"),
            Column.text("note").optional().harmless().alsoCalled("memo", "reference"));
    Path file = Files.writeString(folder.resolve("file.csv"), "id," + header + "\nt,1,2\n");
    try (TableReader table = TableReader.open(file, columns, ReadOptions.AUTOMATIC)) {
      assertThat(table.next().text("note")).isEqualTo(note);
      assertThat(table.summary().unknownColumns()).hasToString(leftOut);
    }
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '=',
      value = {
        "value_date = flag = 'flag' resembles 'flags'",
        "value_date = vlaue date = 'vlaue date' resembles 'value_date'",
        "amount = ammount = 'amount' is missing",
        "amount = amount,amount = 'amount' and 'amount' both match 'amount'",
        "id = from,to = no header found",
      })
  void columnsThatMayBeMeantOtherwiseAreRefused(String column, String written, String problem) {
    String text =
        written.equals("from,to") ? "1,2\n3,4\n" : Payments.CLEAN.replace(column, written);
    assertThatThrownBy(() -> Payments.open(text))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isEqualTo("columns_invalid"))
        .hasMessageContaining(problem);
  }

  @ParameterizedTest
  @ValueSource(strings = {"", "\n\n", "\uFEFF"})
  void anEmptyFileIsCalledSo(String text) {
    assertThatThrownBy(() -> Payments.open(text)).hasMessageContaining("the file is empty");
  }

  @Test
  void aColumnsOwnNameGoesBeforeItsSynonyms() throws IOException {
    String text = "reference,id,from,to,amount,currency,code\nr,p,a,b,1,EUR,1\n";
    try (TableReader table = Payments.open(text)) {
      assertThat(table.next().text("id")).isEqualTo("p");
      assertThat(table.summary().unknownColumns()).containsExactly("reference");
    }
  }

  @Test
  void aColumnIsReadForOneThingOnly() throws IOException {
    List<Column> columns =
        List.of(
            Column.name("id").alsoCalled("reference").optional(),
            Column.text("reference"),
            Column.text("note").alsoCalled("reference").optional());
    try (TableReader table =
        TableReader.open(
            new ByteArrayInputStream("reference\nr\n".getBytes(StandardCharsets.UTF_8)),
            columns,
            ReadOptions.AUTOMATIC)) {
      Row row = table.next();
      assertThat(row.text("reference")).isEqualTo("r");
      assertThat(row.text("id") + row.text("note")).isEmpty();
    }
  }

  @Test
  void aMalformedRowIsRefusedAndTheOthersAreRead() throws IOException {
    String text =
        """
        id,debit_account,credit_account,amount,currency,code
        p-1,a,b,1,EUR,1
        p-2,a,"b,1,EUR,1
        p-3,a,b,1,50,EUR,1
        p-4,a,b
        p-5,a,b,one,EUR,1
        p-6, "a" ,b,1,EUR,1
        """;
    assertThat(Payments.rows(text))
        .containsExactly(
            "p-1 a b 1 EUR 1",
            "3 row_malformed",
            "4 row_malformed",
            "5 row_malformed",
            "6 amount_malformed",
            "p-6 a b 1 EUR 1");
  }

  @Test
  void twoStrayQuotesDoNotMakeTheRowsBetweenThemPartOfACell() throws IOException {
    String text =
        """
        id,debit_account,credit_account,amount,currency,code,note
        p-1,a,b,1,EUR,1,"12 inch
        p-2,a,b,2,EUR,1,
        p-3,a,b,3,EUR,1,rack 19"
        p-4,a,b,4,EUR,1,"for May,
        with thanks, 2, 3, 4, 5, 6, 7"
        """;
    assertThat(Payments.rows(text)).containsExactly("2 row_malformed", "p-4 a b 4 EUR 1");
  }

  @Test
  void whatWasWrittenStaysToBeSeen() throws IOException {
    String line = "0063435975,\" a\",b,\"1,700.05\",eur,1.0,";
    try (TableReader table =
        Payments.open(Payments.CLEAN.replace("p-1,alice,bob,1700.05,EUR,1,2026-04-06", line))) {
      Row row = table.next();
      assertThat(row.raw()).isEqualTo(line);
      assertThat(row.raw("id")).isEqualTo("0063435975");
      assertThat(row.raw("debit_account")).isEqualTo(" a");
      assertThat(row.text("debit_account")).isEqualTo("a");
      assertThat(row.raw("amount")).isEqualTo("1,700.05");
      assertThat(row.amount("amount")).isEqualByComparingTo("1700.05");
      assertThat(row.date("value_date")).isNull();
    }
  }

  @Test
  void anErrorNamesLineColumnValueAndCure() throws IOException {
    try (TableReader table = Payments.open("id;from;to;amount;ccy;code\n\np;a;b;1.250;EUR;1\n")) {
      Row row = table.next();
      assertThatThrownBy(() -> row.text("amount"))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> {
                assertThat(e.code()).isEqualTo("amount_ambiguous");
                assertThat(e.field()).isEqualTo("amount");
                assertThat(e.value()).isEqualTo("1.250");
              })
          .hasMessageStartingWith("line 3, amount \"1.250\": ")
          .hasMessageContaining("--decimal comma");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"Total", "Gesamtsumme:", "Celkem", "RAZEM", "Összesen", "Всего", "合計"})
  void totalsAtTheEndAreKnownInManyLanguages(String word) throws IOException {
    try (TableReader table = Payments.open(Payments.CLEAN + word + ",,,1712.55,,,\n")) {
      assertThat(Payments.rows(table)).isEqualTo(Payments.CLEAN_ROWS);
      assertThat(table.summary().totals().count()).isEqualTo(1);
    }
  }

  @ParameterizedTest(name = "a last line of {0}: {1} rows")
  @CsvSource(
      delimiter = '!',
      value = {",,2000,5 ! 2", ",,2000, ! 2", "Total,,14000,5 ! 1", "---,,---, ! 1"})
  void numbersAloneAreARuleWhereAnEmptyCellMeansAny(String last, int rows) throws IOException {
    List<Column> columns =
        List.of(
            Column.text("product").emptyMeansAny(),
            Column.text("region"),
            Column.amount("ppm", 0),
            Column.amount("fixed", 0));
    byte[] file =
        ("product,region,ppm,fixed\nPREMIUM,,12000,\n" + last + '\n')
            .getBytes(StandardCharsets.UTF_8);
    try (TableReader table =
        TableReader.open(new ByteArrayInputStream(file), columns, ReadOptions.AUTOMATIC)) {
      assertThat(table.summary().rows()).isEqualTo(rows);
    }
  }

  @Test
  void aTotalAmongTheRowsIsNotLeftOut() throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace("p-2", "Total,,,5.00,,,\np-2")))
        .hasSize(3)
        .contains("p-2 bob carol 12.50 EUR 11 2026-12-25");
  }

  @Test
  void anAccountCalledTotalIsARow() throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace("p-2,bob", "total,total")))
        .contains("total total carol 12.50 EUR 11 2026-12-25");
  }

  @ParameterizedTest
  @CsvSource({
    "63435975.0, name_unclear",
    "1.23457E+15, digits_lost",
    "1.23457E15, digits_lost",
    "'=\"0063\"', 0063",
    "'\"=\"\"0063\"\"\"', 0063",
    "9E3, 9E3",
    "0x00, 0x00",
    "ａ, ａ",
  })
  void namesThatAProgramChangedAreRefused(String written, String read) throws IOException {
    String text = Payments.CLEAN.replace("p-1", written);
    assertThat(Payments.rows(text).get(0)).contains(read);
  }

  @Test
  void accentsOfAMacAreTheSameLetters() throws IOException {
    assertThat(Payments.rows(Payments.CLEAN.replace("alice", "mu\u0308ller")).get(0))
        .startsWith("p-1 m\u00FCller");
  }

  @Test
  void aFileThatShrinksMeanwhileIsNotTakenForWhole() throws IOException {
    Path file = Files.writeString(folder.resolve("payments.csv"), Payments.CLEAN);
    try (TableReader table = TableReader.open(file, Payments.COLUMNS, ReadOptions.AUTOMATIC)) {
      Files.writeString(file, Payments.CLEAN.lines().findFirst().orElseThrow());
      assertThatThrownBy(table::next)
          .isInstanceOfSatisfying(
              TallystickException.class, e -> assertThat(e.code()).isEqualTo("file_changed"));
    }
  }

  @Test
  void aFileOnDiskIsReadWhereItIsAndAFolderIsNone() throws IOException {
    Path file = Files.writeString(folder.resolve("payments.csv"), Payments.CLEAN);
    try (TableReader table = TableReader.open(file, Payments.COLUMNS, ReadOptions.AUTOMATIC)) {
      assertThat(Payments.rows(table)).isEqualTo(Payments.CLEAN_ROWS);
    }
    assertThat(file).exists();
    assertThatThrownBy(() -> TableReader.open(folder, Payments.COLUMNS, ReadOptions.AUTOMATIC))
        .isInstanceOf(IOException.class);
  }

  /** Under one of the two prefixes, a surrogate pair meets the last free char of the buffer. */
  @Test
  @Timeout(value = 10, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
  void aLongRowOfSupplementaryCharactersIsRead() throws IOException {
    for (String prefix : List.of("x", "xx")) {
      String text = prefix + Character.toString(0x20BB7).repeat(10_000);
      assertThat(Payments.rows("id,from,to,amount,ccy,code,flags\np,a,b,1.00,EUR,1," + text + '\n'))
          .singleElement()
          .asString()
          .endsWith(text);
    }
  }
}
