package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Optional;

/**
 * Programs without which tests fail instead of skipping, such as {@code
 * -Drequired.programs=chromium,weed}. The scripts in {@code .ci} list all that they install.
 */
public final class RequiredPrograms {
  private RequiredPrograms() {}

  /** Returns the result of the search for a program; fails if a required one was not found. */
  public static <T> Optional<T> check(String name, Optional<T> found) {
    if (found.isEmpty()) {
      assertThat(System.getProperty("required.programs", "").split(",", -1))
          .withFailMessage("%s is required, but not installed", name)
          .doesNotContain(name);
    }
    return found;
  }
}
