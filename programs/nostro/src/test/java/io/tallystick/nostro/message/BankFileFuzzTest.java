package io.tallystick.nostro.message;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Any bytes give whole reports, or a refusal that names the file and a reason. */
final class BankFileFuzzTest {
  private static final int ROUNDS = 7_000;
  private static final List<String> PIECES =
      List.of(
          "\n",
          "\n:61:",
          "\n:86:",
          "\n:60F:",
          "\n:62M:",
          "\n:20:",
          "\n:NS:",
          "\n:34F:",
          "\n:90C:",
          "-}",
          "{4:",
          "//",
          "?3",
          "/CNTP/",
          "/ORDP/",
          "99999999999999999",
          "<Ntry/>",
          "<Stmt>",
          "<TxDtls/>",
          "<Bal/>",
          "<TxInf/>",
          "<CxlDtls/>",
          "@@");

  @TempDir Path folder;

  @Test
  void neverFailsOtherwiseThanByARefusal() throws IOException {
    List<String> samples =
        List.of(
            BankFileTest.MT,
            BankFileTest.NOTICES,
            IntradayReaderTest.MT942,
            CamtReaderTest.SAMPLE,
            PacsReaderTest.RETURNS,
            ResolutionReaderTest.SAMPLE,
            new String(BankArchiveTest.zip("1.sta", BankFileTest.MT), StandardCharsets.ISO_8859_1));
    Random random = new Random(Seeds.or(7));
    int read = 0;
    for (int round = 0; round < ROUNDS; round++) {
      String text = changed(samples.get(round % samples.size()), random);
      try {
        Taken taken = Taken.from(folder, text.getBytes(StandardCharsets.ISO_8859_1));
        assertThat(taken.balances).as(text).hasSameSizeAs(taken.heads);
        assertThat(taken.entries).as(text).allMatch(entry -> entry.amount() >= 0);
        read++;
      } catch (TallystickException refusal) {
        assertThat(refusal.getMessage()).as(text).matches("(?s)from-the-bank.*[: ].{10,}");
      }
    }
    assertThat(read).as("files that were still readable").isBetween(ROUNDS / 10, ROUNDS * 9 / 10);
  }

  private static String changed(String sample, Random random) {
    StringBuilder text = new StringBuilder(sample);
    for (int change = random.nextInt(3); change >= 0 && !text.isEmpty(); change--) {
      int at = random.nextInt(text.length());
      int end = Math.min(text.length(), at + random.nextInt(40));
      // Between tags, an XML document stays well-formed.
      int betweenTags = text.indexOf(">", at) + 1;
      switch (random.nextInt(5)) {
        case 0 -> text.setCharAt(at, (char) random.nextInt(256));
        case 1 -> text.delete(at, end);
        case 2 -> text.insert(random.nextInt(text.length()), text.substring(at, end));
        case 3 -> text.insert(betweenTags, PIECES.get(random.nextInt(PIECES.size())));
        default -> text.insert(at, PIECES.get(random.nextInt(PIECES.size())));
      }
    }
    return text.toString();
  }
}
