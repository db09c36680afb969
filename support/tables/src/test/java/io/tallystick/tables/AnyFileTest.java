package io.tallystick.tables;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Random;
import java.util.stream.Stream;
import org.apache.poi.ss.usermodel.Row;
import org.apache.poi.ss.usermodel.Sheet;
import org.apache.poi.xssf.usermodel.XSSFWorkbook;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Any file content results in rows or in an error that names the cause. */
@Timeout(value = 300, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
final class AnyFileTest {
  private static final int TEXT_TRIES = 2_000;
  private static final int SPREADSHEET_TRIES = 150;
  private static final byte[] SIGNS =
      ",;\t|\"'\n\r.-+=/ 019eE#\u00FC€".getBytes(StandardCharsets.UTF_8);

  private static final List<String> PARTS =
      List.of(
          "xl/worksheets/sheet1.xml",
          "xl/sharedStrings.xml",
          "xl/worksheets/sheet1.xml",
          "xl/styles.xml",
          "xl/workbook.xml",
          "[Content_Types].xml");

  private final Random random = new Random(20261222);

  @Test
  void changedTextsEndInRowsOrARefusal() throws IOException {
    List<byte[]> originals =
        Stream.of("UTF-8", "UTF-16", "windows-1252")
            .map(name -> Payments.CLEAN.replace("bob", "müller").getBytes(Charset.forName(name)))
            .toList();
    for (int i = 0; i < TEXT_TRIES; i++) {
      readAll(i % 10 == 0 ? noise() : changed(originals.get(i % originals.size())));
    }
  }

  @Test
  void changedSpreadsheetsEndInRowsOrARefusal() throws IOException {
    byte[] original = spreadsheet();
    for (int i = 0; i < SPREADSHEET_TRIES; i++) {
      String part = PARTS.get(i % PARTS.size());
      readAll(i % 10 == 0 ? changed(original) : Archives.changed(original, part, this::changed));
    }
  }

  private void readAll(byte[] file) throws IOException {

    try (TableReader table = Payments.open(file, ReadOptions.AUTOMATIC)) {
      assertThat(Payments.rows(table)).hasSize((int) table.summary().rows());
    } catch (TallystickException e) {
      assertThat(e.code()).matches("[a-z_]+");
      assertThat(e.code()).isNotEqualTo("invariant_broken");
    }
  }

  private byte[] noise() {
    byte[] noise = new byte[random.nextInt(500)];
    random.nextBytes(noise);
    return noise;
  }

  /** The file with a few bytes changed, inserted or removed. */
  private byte[] changed(byte[] original) {
    byte[] file = original;
    for (int changes = 1 + random.nextInt(4); changes > 0; changes--) {
      int from = random.nextInt(file.length);
      int to = Math.min(file.length, from + random.nextInt(4));
      byte[] instead = new byte[random.nextInt(4)];
      for (int i = 0; i < instead.length; i++) {
        instead[i] =
            random.nextInt(4) == 0 ? (byte) random.nextInt() : SIGNS[random.nextInt(SIGNS.length)];
      }
      ByteArrayOutputStream next = new ByteArrayOutputStream();
      next.write(file, 0, from);
      next.writeBytes(instead);
      next.write(file, to, file.length - to);
      file = next.toByteArray();
    }
    return file;
  }

  private static byte[] spreadsheet() throws IOException {
    try (XSSFWorkbook workbook = new XSSFWorkbook()) {
      Sheet sheet = workbook.createSheet();
      for (String line : Payments.CLEAN.split("\n")) {
        Row row = sheet.createRow(sheet.getPhysicalNumberOfRows());
        for (String cell : line.split(",")) {
          row.createCell(Math.max(0, row.getLastCellNum())).setCellValue(cell);
        }
      }
      ByteArrayOutputStream bytes = new ByteArrayOutputStream();
      workbook.write(bytes);
      return bytes.toByteArray();
    }
  }
}
