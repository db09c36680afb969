package io.tallystick.pipeline.ingress;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchStamps;
import io.tallystick.batch.BodyFlags;
import io.tallystick.batch.EntryReader;
import io.tallystick.batch.SideReader;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.ordering.Proposed;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.participant.Submitter;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.clock.SteadyClock;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.BodyKind;
import io.tallystick.settlement.Outcome;
import io.tallystick.simulation.DelegatingOrdering;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalInt;
import java.util.SplittableRandom;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A journal unit on a leader whose proposals are refused for a while. */
class BatcherTest {
  private static final long TERM = 3;
  private static final int UNIT_AGE_MAX_MS = 50;
  private static final int CLOCK_JUMP_MAX_MS = 1_000;
  private static final long HEAP_BYTES = 2L << 30;
  private static final ReplicaId NODE_1 = new ReplicaId(1, 1);
  private static final ReplicaId NODE_2 = new ReplicaId(2, 1);

  private final AtomicLong nanoTime = new AtomicLong();
  private final AtomicLong wallNanos = new AtomicLong(TimeUnit.DAYS.toNanos(20_000));
  private final ProposalsInFlight flight = new ProposalsInFlight(4, nanoTime::get);
  private final UnitClock unit = new UnitClock(1 << 20, UNIT_AGE_MAX_MS, 0);
  private final List<EntryReader> settled = new ArrayList<>();
  private boolean handingOver;
  private LedgerGauge gauge = ledger(0, 100, 0);
  private int accountsOfSubmitter;
  private Runnable whileOnTheWay = () -> {};
  private final GroupFormat format =
      new GroupFormat(1, () -> Membership.ofVoters(List.of(NODE_1, NODE_2)));
  private final Batcher batcher =
      new Batcher(
          new Order(),
          flight,
          StampClock.alone(
              new SteadyClock(wallNanos::get, nanoTime::get, () -> 0, CLOCK_JUMP_MAX_MS)),
          unit,
          nanoTime::get,
          () -> 0,
          new LedgerRoom(
              HEAP_BYTES,
              OptionalInt.of(LedgerLimits.PENDINGS_MAX_DEFAULT),
              () -> gauge,
              submitter -> accountsOfSubmitter),
          format,
          new SplittableRandom(1));

  /** Settles every proposal immediately. */
  private final class Order extends DelegatingOrdering {
    Order() {
      super(null);
    }

    @Override
    public CompletionStage<Proposed> propose(byte[] payload, int offset, int length) {
      if (handingOver) {
        return CompletableFuture.failedFuture(
            TallystickException.of(ErrorKind.UNAVAILABLE, "not_leader", "the lead is handed over"));
      }
      whileOnTheWay.run();
      EntryReader entry = new EntryReader();
      entry.wrap(payload, offset, length);
      settled.add(entry);
      flight.arrive(TERM, entry.stampNs());
      return CompletableFuture.completedFuture(new Proposed(settled.size(), TERM));
    }
  }

  private static LedgerGauge ledger(int openPendings, int pendingPlaces, long bytes) {
    return new LedgerGauge(1, 1, 1, openPendings, pendingPlaces, bytes, 0, 0, true);
  }

  private CompletableFuture<Outcome> submit() throws InterruptedException {
    return submit(BodyKind.TRANSFERS, Long.MAX_VALUE);
  }

  private CompletableFuture<Outcome> submit(BodyKind kind, long deadlineNanos)
      throws InterruptedException {
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    submit(new Body(kind, 1, new byte[Body.RECORD_BYTES], List.of(), false), reply, deadlineNanos);
    return reply;
  }

  private void submit(Body body, CompletableFuture<Outcome> reply, long deadlineNanos)
      throws InterruptedException {
    IngressSlot slot = new IngressSlot();
    slot.set(body, reply, deadlineNanos);
    batcher.onEvent(slot, 0, true);
  }

  /** Submits one row with this name, signed by a participant's key, with an optional note. */
  private CompletableFuture<Outcome> submit(BodyKind kind, String name, String note)
      throws InterruptedException {
    List<Body.Value> values =
        note.isEmpty()
            ? List.of()
            : List.of(new Body.Value(0, SideKind.NOTE, note.getBytes(StandardCharsets.UTF_8)));
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    byte[] row = new byte[Body.RECORD_BYTES];
    submit(
        new Body(kind, 1, row, List.of(name), false, values, Submitter.ofKey(7)),
        reply,
        Long.MAX_VALUE);
    return reply;
  }

  @Test
  void namesKeysAndNotesAreStoredBesideTheirRows() throws Exception {
    submit(BodyKind.ACCOUNTS, "müller", "");
    submit(BodyKind.TRANSFERS, "invoice:2", "July");
    assertThat(settled.subList(1, 3).stream().map(BatcherTest::sideOf))
        .containsExactly("müller key", "invoice:2 key July");
  }

  @Test
  void everyEntryGetsAFreshSalt() throws Exception {
    submit();
    submit();
    unit.resumeOpen(nanoTime.get());
    batcher.onEvent(new IngressSlot(), 0, true);

    assertThat(settled).extracting(EntryReader::version).containsExactly(6, 6, 6, 6);
    assertThat(settled.get(3).eventCount()).isZero();
    assertThat(settled.stream().flatMap(entry -> entry.salt().stream()).distinct()).hasSize(4);
  }

  @Test
  void newParticipantsWaitUntilEveryNodeReadsFormatSevenButChangesDoNot() throws Exception {
    format.reported(2, GroupFormat.OLDEST);
    CompletableFuture<Outcome> refused = new CompletableFuture<>();
    submit(participant(ParticipantRequest.ZERO_CAP, 1), refused, Long.MAX_VALUE);
    assertThat(refused)
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("new participants can be stored once all nodes");
    submit(participant(ParticipantRequest.SUSPENDED, 2), new CompletableFuture<>(), Long.MAX_VALUE);

    format.reported(2, GroupFormat.CAPPED);
    submit(participant(ParticipantRequest.ZERO_CAP, 1), new CompletableFuture<>(), Long.MAX_VALUE);
    submit();
    assertThat(settled).extracting(EntryReader::version).containsExactly(6, 6, 7, 6);
    assertThat(settled.get(2).salt()).isPresent();
  }

  private static Body participant(int flags, int version) {
    byte[] row = new byte[Body.RECORD_BYTES];
    ParticipantRequest.write(row, 0, "bank-a", 0, flags, 0, version);
    return new Body(BodyKind.PARTICIPANTS, 1, row, List.of(), false);
  }

  /** The stages pass the version of a batch to the group as its format. */
  @Test
  void groupsAndBatchesNumberTheirFormatsAlike() {
    assertThat(GroupFormat.NEWEST).isEqualTo(BatchFormat.NEWEST);
  }

  private static String sideOf(EntryReader entry) {
    StringJoiner text = new StringJoiner(" ");
    SideReader side = entry.side();
    while (side.next()) {
      text.add(side.kind() == SideKind.SUBMITTER ? "key" : side.text());
    }
    return text.toString();
  }

  @BeforeEach
  void openAUnitAndLetItGrowOld() throws InterruptedException {
    batcher.lead(TERM, 0);
    submit();
    assertThat(settled.get(0).closesJournalUnit()).isFalse();
    long age = TimeUnit.MILLISECONDS.toNanos(UNIT_AGE_MAX_MS);
    nanoTime.addAndGet(age);
    wallNanos.addAndGet(age);
  }

  /** An idle node calls the batcher while a journal unit is open. */
  private void assertClosedWithoutAnotherBody() throws InterruptedException {
    assertThat(unit.isOpen()).isTrue();
    batcher.onEvent(new IngressSlot(), 0, true);
    assertThat(settled).hasSize(2);
    assertThat(settled.get(1).eventCount()).isZero();
    assertThat(settled.get(1).closesJournalUnit()).isTrue();
    assertThat(unit.isOpen()).isFalse();
  }

  @Test
  void aUnitWhoseLastBatchWasRefusedDuringAHandOverIsClosedAfterIt() throws Exception {
    handingOver = true;
    assertThat(submit()).isCompletedExceptionally();
    handingOver = false;
    assertClosedWithoutAnotherBody();
  }

  @Test
  void aUnitWhoseLastBatchTheClockRefusedIsClosedOnceItIsRight() throws Exception {
    long jump = TimeUnit.MILLISECONDS.toNanos(2 * CLOCK_JUMP_MAX_MS);
    wallNanos.addAndGet(jump);
    assertThat(submit()).isCompletedExceptionally();
    wallNanos.addAndGet(-jump);
    assertClosedWithoutAnotherBody();
  }

  /** A ledger that fills the heap would crash every replica, again after each restart. */
  @Test
  void aLedgerThatFillsTheHeapTakesTransfersAndGrowsNoMore() throws Exception {
    gauge = ledger(0, 7, HEAP_BYTES / 100 * 71);
    assertThat(submit(BodyKind.ACCOUNTS, Long.MAX_VALUE))
        .failsWithin(Duration.ZERO)
        .withThrowableThat()
        .withMessageContaining("accounts can only be created below");
    submit();
    assertThat(settled.get(1).pendingsMax()).as("accounts leave room for holds").isZero();
    gauge = ledger(0, 7, HEAP_BYTES / 100 * 76);
    submit();
    assertThat(settled.get(2).pendingsMax()).isEqualTo(7);
    gauge = ledger(0, 7, HEAP_BYTES / 2);
    submit(BodyKind.ACCOUNTS, Long.MAX_VALUE);
    assertThat(settled.get(3).pendingsMax()).isZero();
  }

  /** Ten million accounts fit into 2 GiB, and accounts are never removed. */
  @Test
  void aParticipantCreatesAccountsWhileItHasFewerThanThereIsRoomFor() throws Exception {
    for (int accounts : new int[] {4_900_000, 5_300_000}) {
      gauge = ledger(0, 0, accounts * 145L);
      accountsOfSubmitter = accounts;
      submit(BodyKind.ACCOUNTS, Long.MAX_VALUE);
    }
    submit();
    accountsOfSubmitter = 0;
    submit(BodyKind.ACCOUNTS, Long.MAX_VALUE);
    assertThat(settled.subList(1, 5).stream().filter(EntryReader::nextBody))
        .extracting(EntryReader::bodyFlags)
        .containsExactly(0, BodyFlags.CREATES_NO_ACCOUNTS, 0, 0);
  }

  /** Nodes that do not know shares accept all other batches, so most upgrades need no stop. */
  @Test
  void participantsShareThePlacesOfPendingTransfersOnceAQuarterMayBeTaken() throws Exception {
    int quarter = LedgerLimits.PENDINGS_MAX_DEFAULT / 4;
    gauge = ledger(quarter - 1, quarter, 0);
    submit();
    gauge = ledger(quarter, quarter, 0);
    submit();
    gauge = ledger(quarter - 1, quarter, 0);
    flight.depart(underWay(TERM + 1, 1));
    submit();
    assertThat(settled.subList(1, 4).stream().map(EntryReader::sharesPendings))
        .containsExactly(false, true, true);
  }

  private static PendingBatch underWay(long term, int rows) {
    PendingBatch batch = new PendingBatch();
    batch.stamp(term, 1);
    batch.add(new PendingBatch.Caller(rows, false, 0, new CompletableFuture<>()));
    return batch;
  }

  /** Otherwise two entries with equal or overlapping timestamps could be settled. */
  @Test
  void stampsGrowThoughANewTermBeginsWhileABatchOfTheOldOneIsOnItsWay() throws Exception {
    whileOnTheWay = () -> batcher.lead(TERM + 1, settled.get(0).stampNs());
    submit();
    whileOnTheWay = () -> {};
    submit();
    assertThat(settled.get(2).stampNs())
        .isGreaterThanOrEqualTo(BatchStamps.stampMinAfter(settled.get(1).stampNs(), 1));
  }

  @Test
  void aBodyThatWaitedPastItsDeadlineNeverEnters() throws Exception {
    assertThat(submit(BodyKind.TRANSFERS, nanoTime.get())).isCompletedExceptionally();
    assertThat(settled).hasSize(1);
    assertThat(submit(BodyKind.TRANSFERS, nanoTime.get() + 1)).isNotCompletedExceptionally();
    assertThat(settled).hasSize(2);
  }
}
