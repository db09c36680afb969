package io.tallystick.cli.bulk;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class ChangeFileTest {
  private static final List<String> LINES =
      List.of(
          "{\"cursor\":\"a\",\"note\":\"x\\n\"}\n", "{\"cursor\":\"b\"}\n", "{\"cursor\":\"c\"}\n");

  @TempDir Path folder;

  @Test
  void afterAKillAtAnyByteEveryLineIsWrittenExactlyOnce() throws IOException {
    String whole = String.join("", LINES);
    Path path = folder.resolve("changes.jsonl");
    for (int length = 0; length <= whole.length(); length++) {
      Files.writeString(path, whole.substring(0, length));

      try (ChangeFile file = ChangeFile.open(path)) {
        int next = file.cursor().map(cursor -> cursor.charAt(0) - 'a' + 1).orElse(0);
        file.write(String.join("", LINES.subList(next, LINES.size())));
      }

      assertThat(Files.readString(path)).as("killed after %d bytes", length).isEqualTo(whole);
    }
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "id,amount\n1,5\n",
        "id,amount",
        "{\"id\":1}\n",
        "\n",
        "{\"cursor\":\"a\"}\nmy notes"
      })
  void anyOtherFileIsRefusedAndUnchanged(String text) throws IOException {
    Path path = Files.writeString(folder.resolve("other"), text);

    assertThatThrownBy(() -> ChangeFile.open(path)).hasMessageContaining("choose a new file");
    assertThat(Files.readString(path)).isEqualTo(text);
  }
}
