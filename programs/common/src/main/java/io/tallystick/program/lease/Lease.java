package io.tallystick.program.lease;

import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.program.lease.LeaseLog.Holder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.function.Predicate;

/**
 * One server's side of its program's lease. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A holder counts its lease from before it sent the renewal. A standby counts from after it
 *       first read that renewal, on its monotonic clock. So the holder stops first, whatever time
 *       their wall clocks and the ledger show.
 *   <li>Renewal and takeover compete for one id. A holder whose late renewal succeeds therefore
 *       knows that no other server was active meanwhile, and continues its term.
 * </ol>
 */
final class Lease {
  /** Leaves 8 s for an election or a slow ledger, and keeps two programs under 10 MB a day. */
  static final Duration BETWEEN_RENEWALS = Duration.ofSeconds(12);

  /** How long a yielded lease is reserved for the standby that asked for it. */
  static final Duration RESERVED = Duration.ofSeconds(5);

  private final LeaseLog log;
  private final Server self;
  private final Predicate<Server> hasEnded;
  private final InstantSource clock;
  private final LongSupplier nanoTime;
  private final FolderRule folder;

  /** When the last renewal was sent; empty once this server has lost or ended its term. */
  private volatile Optional<Sent> renewed = Optional.empty();

  private final AtomicLong terms = new AtomicLong();
  private Optional<Holder> watched = Optional.empty();
  private boolean hasProbed;
  private long watchedSinceNs;

  /** A holder whose lease had run out at this server's start, by the ledger's time. */
  private Optional<Holder> lapsed = Optional.empty();

  private record Sent(Instant time, long nanoTime) {}

  /**
   * @param hasEnded whether a server is known to have ended. Asked only at the start, so a wrong
   *     answer costs one needless takeover
   */
  Lease(
      LeaseLog log,
      Server self,
      Predicate<Server> hasEnded,
      InstantSource clock,
      LongSupplier nanoTime) {
    this.log = log;
    this.self = self;
    this.hasEnded = hasEnded;
    this.clock = clock;
    this.nanoTime = nanoTime;
    this.folder = new FolderRule(self);
  }

  /** Never blocks. */
  boolean isHeld() {
    return renewed.filter(sent -> isWithin(LeaseNote.DURATION, sent)).isPresent();
  }

  /** The number of terms that this server has begun. */
  long terms() {
    return terms.get();
  }

  /** Renews the lease, or takes it, if that is due. */
  synchronized void advance(int priority) {
    Optional<Holder> holder = log.read();
    if (holder.filter(this::isOwn).isPresent()) {
      if (renewed.filter(sent -> isWithin(BETWEEN_RENEWALS, sent)).isEmpty()) {
        hold(priority);
      }
      return;
    }
    renewed = Optional.empty();
    holder.ifPresent(other -> folder.check(other.note(), priority));
    if (holder.isEmpty() || isFree(holder.get(), priority)) {
      hold(priority);
      return;
    }
    if (!holder.equals(lapsed)) {
      folder.waited();
    }
    if (priority > holder.get().note().priority() && !log.isYieldRequested()) {
      log.requestYield(new LeaseNote(Kind.REQUEST, priority, self));
    }
  }

  /** Asks the ledger whether the term continues, and renews the lease if it has run out. */
  synchronized boolean confirm() {
    Optional<Holder> own = log.read().filter(this::isOwn);
    if (own.isEmpty()) {
      renewed = Optional.empty();
    } else if (renewed.isPresent() && !isHeld()) {
      hold(own.get().note().priority());
    }
    return isHeld();
  }

  synchronized boolean isYieldRequested() {
    return isHeld() && log.isYieldRequested();
  }

  /** The server that was last seen to hold the lease in place of this one. */
  synchronized Optional<Server> otherHolder() {
    return watched
        .map(Holder::note)
        .filter(note -> note.kind() == Kind.HELD)
        .map(LeaseNote::server);
  }

  /**
   * Ends this server's term, if it has one.
   *
   * @param kind released or yielded
   */
  synchronized void end(Kind kind) {
    if (renewed.isPresent()) {
      renewed = Optional.empty();
      log.read()
          .filter(this::isOwn)
          .ifPresent(own -> log.append(new LeaseNote(kind, own.note().priority(), self)));
    }
  }

  private void hold(int priority) {
    Sent sent = new Sent(clock.instant(), nanoTime.getAsLong());
    if (log.append(new LeaseNote(Kind.HELD, priority, self))) {
      if (renewed.isEmpty()) {
        terms.incrementAndGet();
        folder.held();
      }
      renewed = Optional.of(sent);
      watched = Optional.empty();
    } else if (log.read().filter(this::isOwn).isEmpty()) {
      renewed = Optional.empty();
    }
  }

  private boolean isFree(Holder holder, int priority) {
    Duration wait = waitAfter(holder.note(), priority);
    boolean isStart = terms() == 0 && watched.isEmpty();
    if (!watched.equals(Optional.of(holder))) {
      watched = Optional.of(holder);
      watchedSinceNs = nanoTime.getAsLong();
    }
    if (hasPassed(wait, watchedSinceNs) || (isStart && hasEnded.test(holder.note().server()))) {
      return true;
    }
    if (terms() == 0 && !hasProbed) {
      // Proves that the key can write. The ledger's time can jump, so it never shortens the wait.
      Instant ledgerTime = log.probe(new LeaseNote(Kind.PROBE, priority, self));
      hasProbed = true;
      lapsed = watched.filter(last -> !ledgerTime.isBefore(last.time().plus(wait)));
    }
    return false;
  }

  private static Duration waitAfter(LeaseNote latest, int priority) {
    return switch (latest.kind()) {
      case RELEASED -> Duration.ZERO;
      case YIELDED -> priority > latest.priority() ? Duration.ZERO : RESERVED;
      default -> LeaseNote.DURATION;
    };
  }

  private boolean isOwn(Holder holder) {
    return holder.note().kind() == Kind.HELD && holder.note().server().equals(self);
  }

  /** By both clocks: the wall clock can be set back, and the monotonic one misses a suspension. */
  private boolean isWithin(Duration period, Sent start) {
    return !hasPassed(period, start.nanoTime())
        && clock.instant().isBefore(start.time().plus(period));
  }

  private boolean hasPassed(Duration period, long sinceNs) {
    return nanoTime.getAsLong() - sinceNs >= period.toNanos();
  }
}
