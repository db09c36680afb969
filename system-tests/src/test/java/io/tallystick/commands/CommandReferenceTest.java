package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * docs/reference/commands.md matches the help texts. With {@code -Drewrite} this test writes it
 * first.
 */
@Tag("verify")
final class CommandReferenceTest {
  private static final Path PAGE = Path.of("..", "docs", "reference", "commands.md");

  @Test
  void thePageIsCurrent() throws IOException {
    String current = CommandReference.of(Programs.roots());
    if (System.getProperty("rewrite") != null) {
      Files.writeString(PAGE, current);
    }
    assertThat(PAGE)
        .as("run ./mvnw -pl system-tests -am test -Dtest=CommandReferenceTest -Drewrite")
        .hasContent(current);
  }
}
