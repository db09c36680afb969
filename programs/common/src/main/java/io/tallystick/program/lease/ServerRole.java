package io.tallystick.program.lease;

import io.tallystick.client.RowResult;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.options.lease.LeasedProgram;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.cli.Attempts.Work;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.cli.Scheduler;
import io.tallystick.program.cli.ServerLog;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.health.ProgramHealth;
import io.tallystick.program.inbox.FolderId;
import io.tallystick.program.inbox.FolderPrivacy;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.ReentrantReadWriteLock;
import java.util.function.LongSupplier;

/** Runs a server's work only while it holds the lease, and reports its role. Thread-safe. */
public final class ServerRole {
  private static final Duration BETWEEN_READS = Duration.ofMillis(500);

  /** For running rounds at a handover. A longer one is cut off, and the successor repeats it. */
  private static final Duration FINISH_MAX = Duration.ofSeconds(2);

  private static final int WITHOUT_FOLDER = 0;
  private static final int ORDINARY = 1;
  private static final int WITH_SESSIONS = 2;

  private final Server self;
  private final Lease lease;
  private final Ledger guarded;
  private final Path inbox;
  private final FolderPrivacy privacy;
  private final ServerLog log;

  /** Each running round has the read lock. */
  private final ReentrantReadWriteLock rounds = new ReentrantReadWriteLock();

  private Optional<Runnable> closeSessions = Optional.empty();
  private volatile boolean isYielding;
  private volatile boolean isStopping;
  private volatile boolean isRefused;
  private volatile String reported = "";
  private final AtomicBoolean isReportedActive = new AtomicBoolean();

  /**
   * @param folder contains the members' folder {@code in}
   */
  public ServerRole(
      LeasedProgram program,
      Ledger ledger,
      Path folder,
      InstantSource clock,
      LongSupplier nanoTime,
      ServerLog log) {
    this.self = LocalProcesses.self(FolderId.of(folder));
    this.lease =
        new Lease(
            new LeaseLog(ledger, program),
            self,
            other -> LocalProcesses.hasEnded(other, self),
            clock,
            nanoTime);
    this.inbox = folder.resolve("in");
    this.privacy = new FolderPrivacy(folder, log::openFolder);
    this.log = log;
    this.guarded =
        new ForwardingLedger(ledger) {
          @Override
          public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
            if (rounds.getReadLockCount() > 0 && !lease.isHeld()) {
              confirm();
            }
            return super.submit(rows);
          }
        };
  }

  /** The server's ledger. A round that outlasts its term fails at its next submission. */
  public Ledger ledger() {
    return guarded;
  }

  /**
   * Decides the first role, and adds three tasks, which need a thread each: two for the lease, and
   * one that closes new folders to other users.
   *
   * @param closeSessions frees the ports before a handover. A server without sessions yields to one
   *     with them
   */
  public void start(Scheduler tasks, ProgramHealth health, Optional<Runnable> closeSessions) {
    this.closeSessions = closeSessions;
    health.activeWhile(this::isActive);
    health.require(ProgramError.CANNOT_TAKE_OVER, () -> !isRefused || lease.isHeld());
    tasks.onStop(new Attempts(this::stop, log::failure));
    Attempts advance = Attempts.of(this::advance, log);
    advance.run();
    tasks.every(BETWEEN_READS, advance);
    tasks.every(BETWEEN_READS, this::reportExpiry);
    tasks.every(BETWEEN_READS, privacy);
  }

  /** Never blocks. */
  public boolean isActive() {
    return !isStopping && !isYielding && lease.isHeld();
  }

  /** Fails with {@code lease_lost} unless the ledger confirms that this server is the holder. */
  public void confirm() {
    if (!lease.confirm()) {
      throw ProgramError.LEASE_LOST.error(
          "this server is no longer active, and leaves its unfinished work to the active one");
    }
  }

  /** Work that a standby skips. */
  public Work whileActive(Work round) {
    return whileActive(() -> {}, round);
  }

  /**
   * @param beginTerm runs before the first round of each term, on the same thread. It discards the
   *     state that another server's work may have outdated
   */
  public Work whileActive(Work beginTerm, Work round) {
    AtomicLong begun = new AtomicLong();
    return () -> {
      if (!isActive()) {
        return;
      }
      rounds.readLock().lock();
      try {
        long term = lease.terms();
        if (begun.get() != term) {
          beginTerm.run();
          begun.set(term);
        }
        round.run();
      } finally {
        rounds.readLock().unlock();
        if (!isActive()) {
          // A round can outlast its term, and a standby runs none that would end its failures.
          log.counts().clearFailingTasks();
        }
      }
    };
  }

  private synchronized void advance() {
    if (isStopping) {
      return;
    }
    try {
      lease.advance(priority());
      isRefused = false;
    } catch (RuntimeException failure) {
      isRefused = !Failures.isOutage(failure);
      throw failure;
    }
    if (lease.isYieldRequested()) {
      isYielding = true;
      try {
        handOver(Kind.YIELDED);
      } finally {
        isYielding = false;
      }
    }
    report();
  }

  /** Opens the folder, so a mount that hangs stops the renewals as it stops the work. */
  private int priority() {
    try (DirectoryStream<Path> opened = Files.newDirectoryStream(inbox)) {
      return closeSessions.isPresent() ? WITH_SESSIONS : ORDINARY;
    } catch (IOException unmounted) {
      return WITHOUT_FOLDER;
    }
  }

  private void stop() {
    isStopping = true;
    handOver(Kind.RELEASED);
  }

  private synchronized void handOver(Kind kind) {
    isReportedActive.set(false);
    closeSessions.ifPresent(Runnable::run);
    try {
      if (rounds.writeLock().tryLock(FINISH_MAX.toMillis(), TimeUnit.MILLISECONDS)) {
        rounds.writeLock().unlock();
      }
    } catch (InterruptedException stopping) {
      Thread.currentThread().interrupt();
    }
    lease.end(kind);
  }

  /** Apart from {@link #advance}, which waits for minutes if the ledger is unreachable. */
  private void reportExpiry() {
    if (!lease.isHeld() && isReportedActive.compareAndSet(true, false)) {
      reported = "standby: the lease has expired without a renewal";
      log.log(reported, log.event("lease").put("role", "standby"));
    }
  }

  private void report() {
    boolean isHeld = lease.isHeld();
    Optional<Server> holder = isHeld ? Optional.of(self) : lease.otherHolder();
    if (holder.isEmpty()) {
      return;
    }
    isReportedActive.set(isHeld);
    String role = isHeld ? "active" : "standby";
    String text = role + ": " + holder.get() + " holds the lease";
    if (!text.equals(reported)) {
      reported = text;
      if (!isHeld) {
        log.counts().clearFailingTasks();
      }
      log.log(
          text,
          log.event("lease")
              .put("role", role)
              .put("host", holder.get().host())
              .put("pid", holder.get().pid()));
    }
  }
}
