package io.tallystick.program.lease;

import io.tallystick.options.lease.LeaseNote;
import io.tallystick.options.lease.LeaseNote.Kind;
import io.tallystick.options.lease.LeaseNote.Server;
import io.tallystick.program.lease.LeaseLog.Holder;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Predicate;

/**
 * One server's side of its program's lease. Thread-safe.
 *
 * <p>Invariants:
 *
 * <ol>
 *   <li>A holder counts its lease from before it sent the renewal. A standby counts from the
 *       renewal's timestamp to that of its own probe. So the holder stops first, whatever the
 *       offset between their clocks is.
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
  private final FolderRule folder;

  /** When the last renewal was sent; empty once this server has lost or ended its term. */
  private volatile Optional<Instant> renewed = Optional.empty();

  private final AtomicLong terms = new AtomicLong();
  private Optional<Holder> watched = Optional.empty();
  private boolean hasProbed;
  private Instant watchedSince = Instant.EPOCH;
  private Duration untilProbe = Duration.ZERO;

  /**
   * @param hasEnded whether a server is known to have ended. Asked only at the start, so a wrong
   *     answer costs one needless takeover
   */
  Lease(LeaseLog log, Server self, Predicate<Server> hasEnded, InstantSource clock) {
    this.log = log;
    this.self = self;
    this.hasEnded = hasEnded;
    this.clock = clock;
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
    folder.waited();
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
    Instant sent = clock.instant();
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

  /**
   * The local clock only decides when to probe, so a standby writes nothing while renewals come.
   */
  private boolean isFree(Holder holder, int priority) {
    Duration wait = waitAfter(holder.note(), priority);
    boolean isStart = terms() == 0 && watched.isEmpty();
    if (!watched.equals(Optional.of(holder))) {
      watched = Optional.of(holder);
      // The first probe also shows whether this server's key can write.
      probeIn(terms() == 0 && !hasProbed ? Duration.ZERO : wait);
    }
    if (wait.isZero() || (isStart && hasEnded.test(holder.note().server()))) {
      return true;
    }
    if (isWithin(untilProbe, watchedSince)) {
      return false;
    }
    Instant expiry = holder.time().plus(wait);
    Instant now = log.probe(new LeaseNote(Kind.PROBE, priority, self));
    hasProbed = true;
    probeIn(Collections.min(List.of(wait, Duration.between(now, expiry))));
    return !now.isBefore(expiry);
  }

  private static Duration waitAfter(LeaseNote latest, int priority) {
    return switch (latest.kind()) {
      case RELEASED -> Duration.ZERO;
      case YIELDED -> priority > latest.priority() ? Duration.ZERO : RESERVED;
      default -> LeaseNote.DURATION;
    };
  }

  private void probeIn(Duration pause) {
    watchedSince = clock.instant();
    untilProbe = pause;
  }

  private boolean isOwn(Holder holder) {
    return holder.note().kind() == Kind.HELD && holder.note().server().equals(self);
  }

  /** A clock that was set back before the start ends the period too. */
  private boolean isWithin(Duration period, Instant start) {
    Instant now = clock.instant();
    return !now.isBefore(start) && now.isBefore(start.plus(period));
  }
}
