package io.tallystick.system;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;

/**
 * The date of {@link TestClock}, for this JVM and for processes. Under libfaketime a server would
 * be several times slower.
 *
 * @param environment the variables of a process with this clock
 */
public record ShiftedClock(Clock clock, Map<String, String> environment) {
  private static final Path COMPILER = Path.of("/usr/bin/cc");
  private static final Path SOURCE = Launcher.ROOT.resolve("load-tests/week-model/clock.c");

  /** Compiles the library into a folder; skips the test where that is not possible. */
  public static ShiftedClock in(Path folder) {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "a shifted clock requires Linux");
    assumeTrue(
        RequiredPrograms.check("cc", Optional.of(COMPILER).filter(Files::isExecutable)).isPresent(),
        "a shifted clock requires a C compiler: apt-get install gcc libc6-dev");
    Path library = folder.resolve("clock.so");
    try (Running compiler =
        Launcher.in(folder)
            .startProgram(COMPILER, "-shared", "-fPIC", "-o", library, SOURCE, "-ldl")) {
      compiler.awaitEnd().ok();
    }
    long seconds = Duration.between(Instant.now(), TestClock.START).toSeconds();
    return new ShiftedClock(
        Clock.offset(Clock.systemUTC(), Duration.ofSeconds(seconds)),
        Map.of("LD_PRELOAD", library.toString(), "CLOCK_SHIFT", Long.toString(seconds)));
  }
}
