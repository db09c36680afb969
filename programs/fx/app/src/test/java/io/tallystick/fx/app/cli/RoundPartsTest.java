package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.ServerLog;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.time.Instant;
import java.util.Map;
import org.junit.jupiter.api.Test;

class RoundPartsTest {
  @Test
  void aPartFailsUntilItsSuccessorSucceeds() {
    PrintWriter out = new PrintWriter(new StringWriter());
    ProgramContext context =
        new ProgramContext(out, out, options -> null, () -> Instant.EPOCH, Map.of());
    ServerLog log = new ServerLog(context, "fx", /* json= */ false);
    RoundParts parts = new RoundParts(log);

    parts.run(
        "orders",
        () -> {
          throw new IOException("disk full");
        });
    parts.run("reports", () -> {});
    assertThat(log.counts().failingTasks()).isOne();

    parts.run("orders", () -> {});
    assertThat(log.counts().failingTasks()).isZero();
  }
}
