package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.zip.ZipEntry;
import java.util.zip.ZipOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class BankArchiveTest {
  @TempDir Path folder;

  /** An archive of names and texts, in turns. */
  static byte[] zip(String... files) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    try (ZipOutputStream zip = new ZipOutputStream(bytes)) {
      for (int at = 0; at < files.length; at += 2) {
        zip.putNextEntry(new ZipEntry(files[at]));
        zip.write(files[at + 1].getBytes(StandardCharsets.ISO_8859_1));
      }
    }
    return bytes.toByteArray();
  }

  /** An archive whose directory has another number at an offset in its file's record. */
  private static byte[] stating(int offset, int number) throws IOException {
    byte[] bytes = zip("1.sta", BankFileTest.MT);
    int directory = new String(bytes, StandardCharsets.ISO_8859_1).lastIndexOf("PK\1\2");
    return ByteBuffer.wrap(bytes)
        .order(ByteOrder.LITTLE_ENDIAN)
        .putInt(directory + offset, number)
        .array();
  }

  private void assertRefused(byte[] bytes, String message) {
    assertThatThrownBy(() -> Taken.from(folder, bytes))
        .isInstanceOf(TallystickException.class)
        .hasMessageContaining(message);
  }

  @Test
  void readsItsMessagesInTheOrderOfTheirNames() throws IOException {
    byte[] archive =
        zip(
            "day/",
            "",
            "day/2.xml",
            CamtReaderTest.SAMPLE,
            "day/1.sta",
            BankFileTest.MT,
            "day/1.PDF",
            "%PDF",
            "__MACOSX/day/._1.sta",
            "\0\5");
    List<Object> expected = new ArrayList<>(Taken.from(folder, BankFileTest.MT).all);
    expected.addAll(Taken.from(folder, CamtReaderTest.SAMPLE).all);

    assertThat(Taken.from(folder, archive).all).isEqualTo(expected);
  }

  @Test
  void namesTheFileThatIsNoMessage() throws IOException {
    assertRefused(
        zip("1.sta", BankFileTest.MT, "2.csv", "a,b"), "from-the-bank, 2.csv: this is not");
    assertRefused(zip(), "holds no bank message");
    assertRefused(
        zip("inner.zip", new String(zip("1.sta", BankFileTest.MT), StandardCharsets.ISO_8859_1)),
        "an archive in an archive");
  }

  @Test
  void refusesDamage() throws IOException {
    int checksum = 16;
    int size = 24;
    assertRefused(
        Arrays.copyOf(zip("1.sta", BankFileTest.MT), 100), "incomplete, damaged or encrypted");
    assertRefused(stating(checksum, 1), "incomplete, damaged or encrypted");
    assertRefused(stating(size, 10), "incomplete, damaged or encrypted");
  }

  @Test
  void refusesWhatIsBeyondItsLimits() throws IOException {
    String[] files = new String[2 * 10_001];
    Arrays.setAll(files, at -> at % 2 == 0 ? Integer.toString(at) : "");

    assertRefused(zip(files), "more than 10000 files");
    assertRefused(stating(24, (1 << 30) + 1), "unpacks to more than 1024 MiB");
  }
}
