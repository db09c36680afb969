package io.tallystick.load.process;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

@Tag("packages")
final class ProgramsTest {
  @Test
  void aWarningIsNotPartOfTheAnswer() throws IOException {
    assertThat(Programs.run("sh", "-c", "echo could not change directory >&2; echo 1"))
        .isEqualTo("1\n");
  }

  @Test
  void aFailureIsReportedWithItsMessage() {
    assertThatThrownBy(() -> Programs.run("sh", "-c", "printf 'no %s' table >&2; exit 1"))
        .isInstanceOf(IOException.class)
        .hasMessageEndingWith(": no table");
  }
}
