package io.tallystick.simulation.node;

import io.tallystick.batch.BatchHeader;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ordering.CommittedEntry;
import io.tallystick.ordering.LeadershipListener;
import io.tallystick.ordering.Ordering;
import io.tallystick.ordering.SteppedReplica;
import io.tallystick.ordering.error.OrderingError;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.log.LogWriter;
import io.tallystick.ordering.members.Departures;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.members.Invitations;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.raft.EntryKind;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.ordering.raft.Role;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.pipeline.SteppedParts;
import io.tallystick.pipeline.SteppedPipelines;
import io.tallystick.pipeline.clock.StampClock;
import io.tallystick.pipeline.clock.SteadyClock;
import io.tallystick.simulation.disk.SimulatedFileAccess;
import io.tallystick.simulation.disk.SimulatedLogFiles;
import java.util.List;
import java.util.Set;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.function.BooleanSupplier;

/**
 * A node from one start of its process to its end: replica, local files and, once it has the whole
 * history, pipelines and membership management.
 */
final class NodeLife {

  /** The ways in which the node can stop itself. */
  interface Ends {
    /**
     * The leader's log no longer contains what the node lacks: it must restart and fetch batches.
     */
    void behind();

    /** The missing history could not be stored. */
    void notCaughtUp();

    void failed(Throwable problem);
  }

  /** One of the node's threads: processes work whenever there is some. */
  private final class Turn {
    private final BooleanSupplier due;
    private final Runnable work;
    private boolean taken;

    Turn(BooleanSupplier due, Runnable work) {
      this.due = due;
      this.work = work;
    }

    void take() {
      if (!taken && due.getAsBoolean()) {
        taken = true;
        machine.later(machine.pace().turnNanos(), this::run);
      }
    }

    private void run() {
      taken = false;
      if (due.getAsBoolean()) {
        work.run();
      }
    }
  }

  private final NodePlace place;
  private final Machine machine;
  private final ReplicaId self;
  private final Ends ends;
  private final NodeStores stores;
  private final SteppedReplica replica;
  private final Ordering order;
  private final GroupFormat format;
  private final StampClock clock;
  private boolean belonged;
  private List<Turn> turns = List.of();
  private SteppedPipelines pipelines;
  private SimulatedAnnouncer keeper;

  /** Opens the files on the disk. */
  NodeLife(NodePlace place, Machine machine, ReplicaId self, Ends ends) {
    this.place = place;
    this.machine = machine;
    this.self = self;
    this.ends = ends;
    this.stores =
        NodeStores.open(new SimulatedFileAccess(machine.disk()), place.group(), place.build());
    LogStore log =
        LogStore.open(
            place.build().logFiles(new SimulatedLogFiles(machine.disk(), "/data/log")),
            Bounds.LOG,
            place.settingsOf(self).owner(),
            place.members(),
            Runnable::run);
    LogWriter writer =
        new SimulatedLogWriter(
            log,
            place.schedule(),
            machine.process(),
            machine.pace()::diskNanos,
            machine.around().step(),
            this::durable);
    this.replica =
        new SteppedReplica(
            place.settingsOf(self),
            log,
            new SendOnly(machine.around().send()),
            load -> machine.later(machine.pace().diskNanos(), load),
            place.build().logWriter(writer, log, this::durable, machine.around()),
            machine.random().split());
    this.format = new GroupFormat(self.node(), replica::membership);
    this.clock =
        new StampClock(
            new SteadyClock(
                machine.clock()::wallNanos,
                machine.clock()::nanoTime,
                () -> 0,
                Bounds.CLOCK_JUMP_MAX_MS),
            self.node(),
            () -> replica.membership().votingNodes());
    this.belonged = place.members().contains(self) || log.lastIndex() >= log.firstIndex();
    this.order =
        new OrderQueue(
            place.build().ordering(replica, machine.around()),
            place.schedule(),
            machine.process(),
            machine.pace()::proposalNanos,
            machine.around().step(),
            this::deliver,
            place.watcher()::proposedLate);
  }

  private void durable(long sequence) {
    replica.durable(sequence);
  }

  private void deliver(CommittedEntry entry) {
    place.watcher().delivered(machine.number(), entry, replica.status().term());
  }

  /**
   * Starts running.
   *
   * @param behind whether the node was told that the leader's log does not reach back far enough
   */
  void begin(boolean behind) {
    order.failure().exceptionally(this::failed);
    order.listen(new LeaderWatch());
    belonged = belonged || behind;
    if (behind || isLeftBehind()) {
      new SimulatedCatchUp(
              place,
              machine,
              stores,
              replica,
              offered -> MembershipManager.mustKeepLog(self, replica, offered),
              this::openOwnLog,
              this::caughtUp)
          .ask();
    } else {
      openOwnLog();
    }
    replica.start(machine.clock().nanoTime());
    tick();
  }

  private void openOwnLog() {
    open(stores.restored(replica.store().firstIndex()));
  }

  private Void failed(Throwable problem) {
    ends.failed(problem);
    return null;
  }

  /** Whether the leader's log starts after this node's position; checked at the start. */
  private boolean isLeftBehind() {
    long next = replica.store().lastIndex() + 1;
    return place.nodes().stream()
        .filter(node -> node.number() != machine.number())
        .filter(node -> place.network().isOpen(machine.number(), node.number()))
        .anyMatch(node -> node.leads() && node.replica().status().firstIndex() > next);
  }

  private void caughtUp(RecoveredLedger restored, Throwable problem) {
    if (problem != null) {
      ends.notCaughtUp();
      return;
    }
    stores.checkpoints.write(
        restored.ledger(), restored.chain(), restored.logIndex(), restored.unitOpen());
    place.watcher().fetched(machine.number(), restored.chain().head().height());
    open(restored);
  }

  /**
   * Called once the whole history is present: from now on, the node applies entries, accepts bodies
   * and manages members.
   */
  private void open(RecoveredLedger restored) {
    LogStore log = replica.store();
    if (log.firstIndex() > restored.logIndex() + 1 || log.lastIndex() < restored.logIndex()) {
      throw OrderingError.ORDERING_LOG_DOES_NOT_FOLLOW.error(
          "applied up to entry " + restored.logIndex() + ", log from " + log.firstIndex());
    }
    pipelines = new SteppedPipelines(parts(restored));
    pipelines.failed().exceptionally(this::failed);
    turns =
        List.of(
            new Turn(pipelines::canBatch, pipelines::batch),
            new Turn(pipelines::canFeed, pipelines::feed),
            new Turn(pipelines::canApply, pipelines::apply),
            new Turn(pipelines::canSeal, pipelines::seal));
    Set<Integer> listed = new TreeSet<>(Set.of(self.node()));
    place.members().all().forEach(member -> listed.add(member.node()));
    Departures departures = new Departures(machine.departures(), machine.departures()::addAll);
    keeper =
        new SimulatedAnnouncer(
            place,
            self,
            new MembershipManager(self, order, listed, new Invitations(), departures, belonged),
            format,
            clock);
    order.onBehind((leader, start) -> ends.behind());
    lookAfterMembers();
  }

  private void lookAfterMembers() {
    keeper.look(leads());
    machine.later(SimulatedAnnouncer.HELLO_NANOS, this::lookAfterMembers);
  }

  private SteppedParts parts(RecoveredLedger restored) {
    int number = machine.number();
    long storedHeight = restored.chain().head().height();
    return new SteppedParts(
        Bounds.pipelines(number, machine.process().life()),
        place.slotsOf(number),
        restored,
        stores.past,
        stores.store,
        order,
        format,
        new SplittableRandom(((long) number << Integer.SIZE) + machine.process().life()),
        stores.checkpoints,
        work -> machine.later(machine.pace().diskNanos(), work),
        clock,
        machine.clock()::nanoTime,
        new SteppedParts.Watcher() {
          @Override
          public void applied(CommittedEntry entry, long height, ApplyOutput output) {
            if (height == 0 && entry.kind() == EntryKind.PAYLOAD) {
              place.watcher().passedOver(number, entry, storedHeight);
            } else {
              place.watcher().applied(number, entry, height, output);
            }
          }

          @Override
          public void sealed(BatchHeader header, byte[] hash) {
            place.watcher().sealed(number, header, hash);
          }
        });
  }

  private final class LeaderWatch implements LeadershipListener {
    @Override
    public void onLeader(long term, long lastIndexBeforeTerm) {
      place.watcher().leads(machine.number(), self, term, replica.store());
    }

    @Override
    public void onFollower(long term) {}
  }

  private void tick() {
    replica.tick(machine.clock().nanoTime());
    if (pipelines != null) {
      pipelines.tick();
    }
    machine.later(Bounds.TICK_MS * 1_000_000L, this::tick);
  }

  /** Schedules steps for the threads that have work. */
  void takeTurns() {
    for (Turn turn : turns) {
      turn.take();
    }
  }

  boolean leads() {
    return replica.status().role() == Role.LEADER;
  }

  SteppedReplica replica() {
    return replica;
  }

  NodeStores stores() {
    return stores;
  }

  /** Null until the whole history is present. */
  SteppedPipelines pipelines() {
    return pipelines;
  }

  /** Null until the whole history is present. */
  SimulatedAnnouncer keeper() {
    return keeper;
  }
}
