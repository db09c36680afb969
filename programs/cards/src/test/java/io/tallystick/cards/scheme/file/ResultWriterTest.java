package io.tallystick.cards.scheme.file;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Accepted and rejected records add up to the file. */
class ResultWriterTest {
  private static final FileSummary FILE =
      new FileSummary(new FileHeader("A", 7, Samples.TAKEN), 2, 0, List.of(), "ab12");

  @Test
  void everyRecordHasOneLine() throws IOException {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    ResultWriter writer = new ResultWriter(out, FILE);
    writer.accepted("1", "0f", 3, -30);
    writer.rejected(new Rejection(3, "", "card", "on_us", "nothing to clear"));
    writer.finish();
    assertThat(out.toString(StandardCharsets.UTF_8))
        .startsWith("H|TCF1R|A|7|ab12\nA|1|0f|3|-30\nR|3||card|on_us|nothing to clear\nT|1|1|");
  }

  @Test
  void aMissingRecordIsADefect() throws IOException {
    ResultWriter writer = new ResultWriter(new ByteArrayOutputStream(), FILE);
    writer.accepted("1", "0f", 3, -30);
    assertThatThrownBy(writer::finish).hasMessageContaining("accepted and rejected records");
  }
}
