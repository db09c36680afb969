package io.tallystick.options;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class InternalErrorsTest {
  /** A program in which another thread ends with a throwable of the named class. */
  static final class Program {
    private Program() {}

    public static void main(String[] arguments) throws InterruptedException {
      InternalErrors.guardThreads();
      Thread worker =
          new Thread(
              () -> {
                if (arguments[0].equals("StackOverflowError")) {
                  throw new StackOverflowError();
                }
                throw new IllegalStateException();
              });
      worker.start();
      worker.join();
    }
  }

  @ParameterizedTest
  @CsvSource({"StackOverflowError, 12", "IllegalStateException, 0"})
  void onlyAnErrorOfAnotherThreadEndsTheProcess(String thrown, int exitCode) throws Exception {
    Process process =
        new ProcessBuilder(
                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                "-cp",
                System.getProperty("java.class.path"),
                Program.class.getName(),
                thrown)
            .redirectErrorStream(true)
            .start();

    assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
        .contains(thrown);
    assertThat(process.waitFor()).isEqualTo(exitCode);
  }
}
