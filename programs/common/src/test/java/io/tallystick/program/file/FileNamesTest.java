package io.tallystick.program.file;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Test;

class FileNamesTest {
  private static final Path FOLDER = Path.of("out");

  private static String name(String of) {
    return FileNames.of(FOLDER, "7-", Path.of("in", of), ".txt").getFileName().toString();
  }

  @Test
  void aNameStaysWhereItFits() {
    assertThat(name("day.csv")).isEqualTo("7-day.csv.txt");
  }

  @Test
  void aLongNameIsShortenedAndStaysItsOwn() {
    String one = name("é".repeat(127));
    assertThat(one.getBytes(StandardCharsets.UTF_8)).hasSizeLessThanOrEqualTo(243);
    assertThat(one).startsWith("7-").endsWith(".txt").isNotEqualTo(name("é".repeat(126) + "e"));
  }
}
