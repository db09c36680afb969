package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** An error whose code is spelled out in place would be missing from the reference pages. */
final class DeclaredErrorsTest {
  private static final Pattern SPELLED_OUT =
      Pattern.compile(
          "TallystickException\\s*\\.(of|field|retry)\\(\\s*[^,;]+,\\s*(\"\\w+\"|[A-Z_]+),");

  @Test
  void noSourceSpellsOutTheCodeOfAnError() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : PagesTest.modules()) {
      if (Files.isDirectory(module.resolve("src/main/java"))) {
        try (Stream<Path> files = Files.walk(module.resolve("src/main/java"))) {
          files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    List<Path> spelledOut = new ArrayList<>();
    for (Path source : sources) {
      if (SPELLED_OUT.matcher(Files.readString(source)).find()) {
        spelledOut.add(source);
      }
    }

    assertThat(sources).isNotEmpty();
    assertThat(spelledOut).as("declare the code in the module's enum of errors").isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          TallystickException.of(ErrorKind.INVALID, "too_late", text)   | true
          TallystickException.retry(UNAVAILABLE, BUSY, text, 100)       | true
          TallystickException.of(cause.kind(), cause.code(), "a text")  | false
          ApiError.ROWS_TOO_MANY.error("a text")                        | false
          """)
  void aLiteralOrAConstantIsFound(String source, boolean isFound) {
    assertThat(SPELLED_OUT.matcher(source).find()).isEqualTo(isFound);
  }
}
