package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.io.Writer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A transcript fails when a session differs from it. */
@Tag("ci")
final class ReplayTest {
  private static final String PAGE =
      """
      ## Two blocks

      ```sh
      name=first
      cat <<END
      # $name
      END
      ```

      ```bash
      echo not run
      ```

      ```sh
      false | cat
      echo last \\
          line
      ```

      ## Current

      ```sh
      echo id 17 created
      ```

      ```output
      id ... created
      ```

      ## Outdated

      ```sh
      echo created
      ```

      ```output
      exists
      ```
      """;

  @TempDir Path folder;

  /** In these transcripts, "~" separates lines. */
  @ParameterizedTest
  @CsvSource(
      delimiter = ';',
      textBlock =
          """
          $ echo 'a   b' c~a b~c                          ; ''
          $ echo a b c~a ... c                            ; ''
          $ echo a b~b~a                                  ; t.txt:1: the output lacks "a"
          $ echo 15.00 -5.00 5.001~5.00                   ; t.txt:1: the output lacks "5.00"
          $ false # exit code 1                           ; ''
          $ true # exit code 1                            ; t.txt:1: exit code 0
          $ x=1~$ test $x = 2                             ; t.txt:2: exit code 1
          @ p.md#two-blocks~first~last line               ; t.txt:1: exit code 1 of false | cat
          @ p.md#current~id 17                            ; ''
          @ p.md#outdated~created                         ; t.txt:1: only the page shows "exists"
          $ test -f examples/README.md                    ; ''
          $ echo up > f~$ tail -f f # keeps running~& up~^C~up ; ''
          """)
  void reportsTheDifference(String transcript, String difference) throws IOException {
    List<String> found = replay(transcript);
    assertThat(found).hasSize(difference.isEmpty() ? 0 : 1);
    assertThat(String.join("", found)).startsWith(difference);
  }

  @Test
  void aServerThatEndsBeforeItIsReadyEndsTheSession() {
    assertThatThrownBy(() -> replay("$ echo refused # keeps running~& ready"))
        .hasMessageContaining("ended before \"ready\":\nrefused");
  }

  private List<String> replay(String lines) throws IOException {
    List<CodeBlock> blocks = CodeBlock.parse("p.md", PAGE.lines().toList());
    Transcript transcript = Transcript.parse("t", List.of(lines.split("~", -1)), blocks);
    try (Workplace workplace = new Workplace(folder);
        Shell shell = workplace.newShell()) {
      return Replay.differences(transcript, shell, Writer.nullWriter());
    }
  }
}
