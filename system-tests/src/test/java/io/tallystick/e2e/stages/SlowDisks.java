package io.tallystick.e2e.stages;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.system.Launcher;
import io.tallystick.system.RequiredPrograms;
import io.tallystick.system.Running;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.util.Map;
import java.util.Optional;

/** Delays the fsyncs of running processes with {@code slow-disk.c}, of which they know nothing. */
record SlowDisks(Path folder) {
  private static final Path COMPILER = Path.of("/usr/bin/cc");
  private static final Path SOURCE = Launcher.ROOT.resolve("system-tests/src/test/c/slow-disk.c");

  /** Compiles the library into a new folder; skips the test where that is not possible. */
  static SlowDisks in(Path folder) throws IOException {
    assumeTrue(System.getProperty("os.name").equals("Linux"), "a slow disk requires Linux");
    assumeTrue(
        RequiredPrograms.check("cc", Optional.of(COMPILER).filter(Files::isExecutable)).isPresent(),
        "a slow disk requires a C compiler: apt-get install gcc libc6-dev");
    SlowDisks disks = new SlowDisks(Files.createDirectories(folder));
    try (Running compiler =
        Running.start(
            new ProcessBuilder(
                COMPILER.toString(),
                "-shared",
                "-fPIC",
                "-o",
                disks.library(),
                SOURCE.toString()))) {
      compiler.awaitEnd().ok();
    }
    return disks;
  }

  private String library() {
    return folder.resolve("slow-disk.so").toString();
  }

  /** The variables of a process whose disk can be slowed down. */
  Map<String, String> environment() {
    return Map.of("LD_PRELOAD", library(), "SLOW_DISKS", folder.toString());
  }

  void delay(long pid, long delayMs) throws IOException {
    // The process must never read half of the file.
    Path next = Files.writeString(folder.resolve("next"), Long.toString(delayMs));
    Files.move(next, folder.resolve(Long.toString(pid)), StandardCopyOption.ATOMIC_MOVE);
  }
}
