package io.tallystick.base.compatibility;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class SurfaceTest {
  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a                     | a; b                  |
          a; b                  | a                     | e lost: b
          a; requires a         | a                     |
          a                     | a; requires a         | e now requires a
          requires a            | requires a or b       |
          requires a or b       | requires a            | e now requires a
          requires n at most 9  | requires n at most 10 |
          requires n at most 10 | requires n at most 9  | e now requires n at most 9
          requires n at least 1 | requires n at least 0 |
          requires n at least 0 | requires n at least 1 | e now requires n at least 1
          requires n at most 1  | requires m at most 2  | e now requires m at most 2
          """)
  void offersStayAndDemandsDoNotGrow(String released, String current, String message) {
    Surface stored = Surface.parse(new Surface().add("e", released.split("; ")).toString());
    assertThat(new Surface().add("e", current.split("; ")).breaksOf(stored))
        .isEqualTo(Stream.ofNullable(message).toList());
  }

  @Test
  void aFailedCheckNamesTheBreakAndKeepsTheBaseline(@TempDir Path folder) throws IOException {
    Path baseline = Files.writeString(folder.resolve("baseline.txt"), "kept\nold\n");
    assertThatThrownBy(
            () -> new Surface().add("kept").add("new", "requires a").checkAgainst(baseline))
        .hasMessageEndingWith("old was removed or changed");
    assertThat(baseline).hasContent("kept\nold\n");
  }
}
