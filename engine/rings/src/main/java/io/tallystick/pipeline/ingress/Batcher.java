package io.tallystick.pipeline.ingress;

import com.lmax.disruptor.EventHandler;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchFlags;
import io.tallystick.batch.BatchStamps;
import io.tallystick.batch.BodyFlags;
import io.tallystick.batch.EntryWriter;
import io.tallystick.batch.Salt;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.SettlementError;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import java.util.random.RandomGenerator;

/**
 * Combines waiting bodies into proposals and assigns timestamps. It takes all available bodies
 * immediately, unless too many proposals are in flight; then the next batch fills meanwhile.
 */
public final class Batcher implements EventHandler<IngressSlot> {
  /** The batch being built; its callers are in {@code pending}. */
  private final EntryWriter entry = new EntryWriter(1 << 16);

  private final Ordering ordering;
  private final ProposalsInFlight flight;
  private final StampClock clock;
  private final UnitClock unit;
  private final LongSupplier nanoTime;
  private final LongSupplier nextExpiry;
  private final LedgerRoom room;
  private final GroupFormat format;
  private final RandomGenerator salts;
  private PendingBatch pending = new PendingBatch();

  /** T of the newest batch proposed here, or applied before this node led; never decreases. */
  private final AtomicLong newestStamp = new AtomicLong();

  /** Whether the batch being built gets {@link BatchFlags#CHECKS_PAYERS}. */
  private boolean checksPayers;

  /** Whether an empty batch may be due. */
  private boolean tickSeen;

  /** The term in which this node leads; -1 if it does not. */
  private volatile long leaderTerm = -1;

  /**
   * @param room limits of the ledger's growth, for all replicas while this node leads
   * @param format the format that all replicas can read
   * @param salts source of the entries' salts
   */
  public Batcher(
      Ordering ordering,
      ProposalsInFlight flight,
      StampClock clock,
      UnitClock unit,
      LongSupplier nanoTime,
      LongSupplier nextExpiry,
      LedgerRoom room,
      GroupFormat format,
      RandomGenerator salts) {
    this.ordering = ordering;
    this.flight = flight;
    this.clock = clock;
    this.unit = unit;
    this.nanoTime = nanoTime;
    this.nextExpiry = nextExpiry;
    this.room = room;
    this.format = format;
    this.salts = salts;
  }

  /**
   * This node now assigns timestamps.
   *
   * @param stamp T of the newest entry in its log, which it has completely applied
   */
  public void lead(long term, long stamp) {
    raiseNewestStamp(stamp);
    leaderTerm = term;
  }

  /** Never decreases it: a new term may start while a batch of the previous one is in flight. */
  private void raiseNewestStamp(long stamp) {
    newestStamp.accumulateAndGet(stamp, Math::max);
  }

  /** This node no longer assigns timestamps. */
  public void follow() {
    leaderTerm = -1;
  }

  @Override
  public void onEvent(IngressSlot slot, long sequence, boolean endOfBatch)
      throws InterruptedException {
    if (slot.isTick()) {
      tickSeen = true;
    } else {
      gather(slot);
    }
    if (endOfBatch) {
      proposeWhatIsDue();
    }
  }

  private void gather(IngressSlot slot) throws InterruptedException {
    Body body = slot.body;
    try {
      require(slot);
    } catch (TallystickException refusal) {
      slot.reply.completeExceptionally(refusal);
      return;
    }
    if (!entry.fits(body.rows(), body.sideBytes())) {
      propose(flagsNow());
    }
    int flags = room.hasItsShare(body) ? BodyFlags.CREATES_NO_ACCOUNTS : 0;
    entry.addBody(body.kind().wireNumber(), flags, body.rows(), body.records(), 0);
    addSide(body);
    checksPayers |= body.kind() == BodyKind.TRANSFERS && !body.submitter().isNobody();
    pending.add(
        new PendingBatch.Caller(body.rows(), body.balances(), slot.enteredNanos, slot.reply));
  }

  private void require(IngressSlot slot) {
    if (slot.deadlineNanos - nanoTime.getAsLong() <= 0) {
      throw SettlementError.DEADLINE_PASSED.retry(
          "the deadline passed before the body was proposed", 1_000);
    }
    if (!format.allows(slot.body.rowsFormat())) {
      throw slot.body.rowsUnreadable();
    }
    TallystickException full = room.refusal(slot.body.kind());
    if (full != null) {
      throw full;
    }
  }

  /** Items are ascending by row and kind: a name, the submitter (of row 0), other values. */
  private void addSide(Body body) {
    List<String> names = body.names();
    List<Body.Value> values = body.values();
    int added = 0;
    for (int row = 0; row < names.size(); row++) {
      if (names.get(row) != null) {
        entry.addName(row, names.get(row));
      }
      if (row == 0) {
        addSubmitter(body);
      }
      while (added < values.size() && values.get(added).row() == row) {
        addValue(values.get(added++));
      }
    }
    if (names.isEmpty()) {
      addSubmitter(body);
    }
    while (added < values.size()) {
      addValue(values.get(added++));
    }
  }

  private void addSubmitter(Body body) {
    if (!body.submitter().isNobody()) {
      entry.addSubmitter(body.submitter().key());
    }
  }

  private void addValue(Body.Value value) {
    entry.addSide(value.kind(), value.row(), value.bytes(), 0, value.bytes().length);
  }

  private void proposeWhatIsDue() throws InterruptedException {
    boolean tick = tickSeen;
    tickSeen = false;
    if (entry.eventCount() > 0) {
      propose(flagsNow());
    } else if (tick && leaderTerm >= 0 && flight.isEmpty() && emptyBatchIsDue()) {
      propose(flagsNow());
    }
  }

  private boolean emptyBatchIsDue() {
    long expiry = nextExpiry.getAsLong();
    return unit.isOverdue(nanoTime.getAsLong())
        || (expiry != 0 && expiry + BatchStamps.stampMin(0) <= nowOrNever());
  }

  private long nowOrNever() {
    try {
      return clock.now();
    } catch (TallystickException refused) {
      return Long.MIN_VALUE;
    }
  }

  private int flagsNow() {
    return unit.closesWith(entry.entryBytes(), nanoTime.getAsLong())
        ? BatchFlags.CLOSES_JOURNAL_UNIT
        : 0;
  }

  private void propose(int flags) throws InterruptedException {
    flight.awaitRoom();
    PendingBatch batch = pending;
    pending = new PendingBatch();
    try {
      long term = leaderTerm;
      if (term < 0) {
        throw SettlementError.NO_LEADER.retry("this node does not lead now", 1_000);
      }
      long stamp =
          Math.max(clock.now(), BatchStamps.stampMinAfter(newestStamp.get(), entry.eventCount()));
      finish(stamp, flags);
      byte[] bytes = entry.copy();
      batch.stamp(term, stamp);
      flight.depart(batch);
      raiseNewestStamp(stamp);
      ordering
          .propose(bytes, 0, bytes.length)
          .whenComplete(
              (proposed, problem) -> {
                if (problem != null) {
                  flight.recall(batch);
                  refuse(batch, flags, neverEntered(problem));
                }
              });
    } catch (TallystickException refusal) {
      refuse(batch, flags, refusal);
    } finally {
      entry.begin();
      checksPayers = false;
    }
  }

  private void finish(long stamp, int flags) {
    int rows = flight.rows() + entry.eventCount();
    long openMax = (long) rows + room.openPendings();
    HoldLimit limit = room.holdLimit();
    boolean shares = limit.isShared(openMax);
    // A batch being applied has left the flight, but is not in the gauge yet.
    int most = shares ? limit.inBatch(openMax + LedgerLimits.EVENTS_MAX) : limit.places();
    int named = most == LedgerLimits.PENDINGS_MAX_DEFAULT ? 0 : most;
    int rules =
        (shares ? BatchFlags.SHARES_PENDINGS : 0) | (checksPayers ? BatchFlags.CHECKS_PAYERS : 0);
    entry.salt(Salt.draw(salts));
    entry.finish(stamp, flags | rules, named);
  }

  /**
   * Fails a batch that never entered the log. If it was meant to close a journal unit, the unit
   * remains open, and possibly no other batch follows to close it.
   */
  private void refuse(PendingBatch batch, int flags, TallystickException why) {
    if (flags == BatchFlags.CLOSES_JOURNAL_UNIT) {
      unit.resumeOpen(nanoTime.getAsLong());
    }
    batch.fail(why);
  }

  private static TallystickException neverEntered(Throwable problem) {
    Throwable cause =
        problem.getCause() instanceof TallystickException ? problem.getCause() : problem;
    return cause instanceof TallystickException known
        ? known
        : RingError.PROPOSE_FAILED.error("the proposal was refused", problem);
  }
}
