package io.tallystick.program.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class ServerRoleTest {
  private final InMemoryLedger ledger = InMemoryLedger.signed(transfer -> false);
  private final AtomicReference<Instant> now = new AtomicReference<>(Instant.EPOCH);
  private final StringWriter logged = new StringWriter();
  private final PrintWriter out = new PrintWriter(logged);
  private final ServerLog log =
      new ServerLog(
          new ProgramContext(out, out, any -> ledger, now::get, Map.of()), "fx", /* json= */ false);

  /** Runs no task by itself, as in a process that is paused. */
  private static final class Paused implements Scheduler {
    final List<Runnable> tasks = new ArrayList<>();

    @Override
    public void every(Duration pause, Runnable task) {
      tasks.add(task);
    }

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
  void aFailureEndsWithTheTermOfItsRound(@TempDir Path folder) throws IOException {
    ServerRole role = new ServerRole(LeasedProgram.FX, ledger, folder, now::get, () -> 0, log);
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

  @Test
  void anExpiryIsLoggedOnceWhileTheRenewalWaits(@TempDir Path folder) {
    Paused scheduler = new Paused();
    new ServerRole(LeasedProgram.FX, ledger, folder, now::get, () -> 0, log)
        .start(scheduler, new ProgramHealth("fx", log.counts(), now::get), Optional.empty());
    Runnable renewal = scheduler.tasks.get(0);
    Runnable watch = scheduler.tasks.get(1);
    now.set(now.get().plus(LeaseNote.DURATION));

    watch.run();
    watch.run();
    renewal.run();
    watch.run();

    assertThat(logged.toString().lines().map(line -> line.split(" ", -1)[1]))
        .containsExactly("active:", "standby:", "active:");
  }

  @Test
  void aFolderKeepsItsIdUnderAnotherPath(@TempDir Path parent) throws IOException {
    int id = FolderId.of(parent.resolve("local"));
    Files.move(parent.resolve("local"), parent.resolve("shared"));

    assertThat(FolderId.of(parent.resolve("shared"))).isEqualTo(id);
    assertThat(FolderId.of(parent.resolve("local"))).isNotEqualTo(id);
  }
}
