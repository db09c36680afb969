package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import java.nio.file.Path;
import java.time.Duration;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A command does not keep its user waiting for a server that was never there. */
class AbsentServerBenchmark {
  @Test
  void itIsReportedWithinSeconds(@TempDir Path folder) {
    long began = System.nanoTime();
    Launcher.in(folder)
        .run("fx", "trade", "list", "--url", "http://127.0.0.1:" + FreePorts.next())
        .exits(3);
    assertThat(Duration.ofNanos(System.nanoTime() - began)).isLessThan(Duration.ofSeconds(10));
  }
}
