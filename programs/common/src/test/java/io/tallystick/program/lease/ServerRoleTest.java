package io.tallystick.program.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRoleTest {
  private final InMemoryLedger ledger = InMemoryLedger.signed(transfer -> false);
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final PrintWriter discarded = new PrintWriter(Writer.nullWriter());
  private final ServerLog log =
      new ServerLog(
          new ProgramContext(discarded, discarded, any -> ledger, now::get, Map.of()),
          "fx",
          /* json= */ false);

  /** Runs no task, as in a process that is paused. */
  private static final class Paused implements Scheduler {
    @Override
    public void every(Duration pause, Runnable task) {}

    @Override
    public void onStop(Runnable work) {}

    @Override
    public int await() {
      return 0;
    }

    @Override
    public void close() {}
  }

  @Test
  void aFailureEndsWithTheTermOfItsRound(@TempDir Path inbox) throws IOException {
    ServerRole role = new ServerRole(LeasedProgram.FX, ledger, inbox, now::get, log);
    role.start(new Paused(), new ProgramHealth("fx", log.counts(), now::get), Optional.empty());
    Attempts failing =
        Attempts.part(
            () -> {
              throw new IOException("the file has vanished");
            },
            log);

    role.whileActive(failing::run).run();
    assertThat(log.counts().failingTasks()).isOne();

    role.whileActive(
            () -> {
              now.set(now.get().plus(LeaseNote.DURATION));
              failing.run();
            })
        .run();
    assertThat(log.counts().failingTasks()).isZero();
  }
}
