package io.tallystick.simulation.node;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.ledger.Ledger;
import io.tallystick.ordering.SteppedReplica;
import io.tallystick.ordering.members.MembershipManager;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.SteppedPipelines;
import io.tallystick.pipeline.error.RingError;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Outcome;
import io.tallystick.simulation.disk.Loss;
import io.tallystick.simulation.disk.SimulatedDisk;
import io.tallystick.simulation.world.SimulatedClock;
import io.tallystick.simulation.world.SimulatedProcess;
import java.util.SplittableRandom;
import java.util.TreeSet;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;
import java.util.function.LongConsumer;

/**
 * A node: replica of the order, both pipelines and local files, on a simulated disk, clock and
 * network. Its threads run as single steps, one after another, at random times.
 */
public final class SimulatedNode {
  private final NodePlace place;
  private final Machine machine;

  /** Id of the node's replica; changes when its folder is emptied. */
  private ReplicaId replicaId;

  /** The running process; null until it has opened its files. */
  private NodeLife life;

  /** The first failure of the current process; null if none. */
  private Throwable failure;

  /** Whether it stopped because of damaged files, which are restored before the next start. */
  private boolean damaged;

  /** Whether the next start must fetch batches from the leader. */
  private boolean behind;

  /** Whether the node is not a member of the group: not yet, or no longer. */
  private boolean outside;

  private int promisesUntilPowerLoss;

  /**
   * A node that has never run, numbered from 0. Unless it is a founding member, it stays outside
   * the group until {@link #anew} is called.
   */
  public SimulatedNode(int number, NodePlace place, SplittableRandom random) {
    this.place = place;
    SimulatedProcess process = new SimulatedProcess();
    this.machine =
        new Machine(
            number,
            process,
            new SimulatedDisk(),
            new TreeSet<>(),
            new SimulatedClock(place.schedule(), random.nextLong(1L << 40)),
            new Pace(random),
            random,
            new NodeBuild.Around(
                place.schedule(), process, this::step, this::send, place.members()));
    this.replicaId = new ReplicaId(number + 1, 1);
    this.outside = !place.members().contains(replicaId);
  }

  /** Empties the folder of a stopped node, which starts as a new replica. */
  public void anew() {
    machine.disk().empty();
    machine.departures().clear();
    damaged = false;
    behind = false;
    outside = false;
    replicaId = new ReplicaId(replicaId.node(), replicaId.incarnation() + 1);
  }

  /**
   * Starts the node with the data on its disk. If it stopped because of damage, the files are
   * restored from a copy first.
   */
  public void start() {
    if (damaged) {
      damaged = false;
      machine.disk().restoreFlips(SimulatedCheckpoints.BAD);
    }
    process().start();
    failure = null;
    life = null;
    note("start", process().life());
    step(this::open);
  }

  private void open() {
    boolean fetches = behind;
    behind = false;
    life = new NodeLife(place, machine, replicaId, new Endings());
    life.begin(fetches);
  }

  private void note(String what, long number) {
    place.trace().note(place.schedule().now(), machine.number() + 1, what, number, 0, 0);
  }

  private final class Endings implements NodeLife.Ends {
    @Override
    public void behind() {
      behind = true;
      end("behind");
    }

    @Override
    public void notCaughtUp() {
      end("not caught up");
    }

    private void end(String why) {
      place.schedule().in(0, process(), () -> kill(why));
    }

    @Override
    public void failed(Throwable problem) {
      if (failure == null) {
        failure = problem;
      }
    }
  }

  /** Runs an action of the node; all its actions go through here. */
  private void step(Runnable work) {
    try {
      work.run();
    } catch (RuntimeException e) {
      if (failure == null) {
        failure = e;
      }
    }
    if (disk().isPowerLost()) {
      losePower(Loss.any(machine.random()));
    } else if (failure != null) {
      fail();
    } else {
      life.takeTurns();
    }
  }

  private void send(RaftMessage message) {
    if (disk().isPowerLost()) {
      return;
    }
    place.network().send(message);
    if (isPromise(message) && promisesUntilPowerLoss > 0 && --promisesUntilPowerLoss == 0) {
      disk().cutPower();
    }
  }

  /** Whether a message confirms that entries or a vote are durable here. */
  private static boolean isPromise(RaftMessage message) {
    return message instanceof RaftMessage.AppendAccepted
        || (message instanceof RaftMessage.VoteReply vote && vote.granted());
  }

  /**
   * Schedules a power loss right after the given number of further promises to other replicas, at
   * least 1: from then on, others rely on data that must survive.
   */
  public void losePowerAfterPromises(int promises) {
    promisesUntilPowerLoss = promises;
  }

  /** The node stops itself, which is only correct if its disk had a fault. */
  private void fail() {
    boolean damage =
        failure instanceof TallystickException known && known.kind() == ErrorKind.DAMAGED;
    boolean explained = disk().hasFailedForce() || (damage && disk().hasFlips());
    damaged = damage && explained;
    if (!explained) {
      place.watcher().failed(machine.number(), failure);
    }
    kill(failure.getMessage());
  }

  /** Kills the process; everything it wrote remains, forced or not. */
  public void kill(String why) {
    disk().kill(machine.random());
    note("killed", 0);
    down(why);
  }

  /** Cuts the power, which also ends the process and loses unforced data as specified. */
  public void losePower(Loss loss) {
    disk().losePower(loss, machine.random());
    promisesUntilPowerLoss = 0;
    note("power lost", loss.ordinal());
    if (isUp()) {
      down("power lost");
    }
  }

  private void down(String why) {
    process().stop();
    place.watcher().down(machine.number(), why);
  }

  public void receive(RaftMessage message) {
    if (isUp()) {
      machine.later(0, () -> place.build().receive(replica(), message, machine.around()));
    }
  }

  /** Receives an announcement from another node. */
  void hear(Consumer<SimulatedAnnouncer> word) {
    if (isUp()) {
      place.schedule().in(0, process(), () -> hearNow(word));
    }
  }

  private void hearNow(Consumer<SimulatedAnnouncer> word) {
    if (life.keeper() == null) {
      return;
    }
    step(() -> word.accept(life.keeper()));
    if (isUp() && life.keeper().isRemoved()) {
      outside = true;
      note("removed", replicaId.incarnation());
      kill("removed from the group");
    }
  }

  /** Another node requests the batches after a height; only a leader responds. */
  void giveHistory(long after, Consumer<SimulatedCatchUp.History> answer) {
    if (isUp()) {
      machine.later(
          0,
          () -> {
            if (leads() && pipelines() != null) {
              SimulatedCatchUp.give(pipelines(), store(), replica(), after, answer);
            }
          });
    }
  }

  /**
   * Sends an operator's command to the node; refused commands have no effect.
   *
   * @return whether the node could receive it
   */
  public boolean act(Consumer<MembershipManager> word) {
    boolean hears =
        leads() && life.keeper() != null && process().pausedUntilNanos() <= place.schedule().now();
    if (hears) {
      step(
          () -> {
            try {
              word.accept(life.keeper().desk());
            } catch (TallystickException refused) {
              note("refused", refused.code().hashCode());
            }
          });
    }
    return hears;
  }

  /**
   * Receives a client's request; the process must be running.
   *
   * @param patienceNanos maximum time until the request is proposed
   */
  public CompletionStage<Outcome> submit(Body body, long patienceNanos) {
    if (pipelines() == null) {
      return CompletableFuture.failedFuture(
          RingError.STARTING.retry("the node is starting", 1_000));
    }
    CompletionStage<Outcome> reply =
        pipelines().submit(body, machine.clock().nanoTime() + patienceNanos);
    life.takeTurns();
    return reply;
  }

  /**
   * Performs a linearizable read; the process must be running.
   *
   * @param seen receives the log index up to which everything is applied, if the read is confirmed
   */
  public void read(LongConsumer seen) {
    if (pipelines() == null) {
      return;
    }
    step(
        () ->
            replica()
                .readBarrier()
                .thenCompose(pipelines()::applied)
                .whenComplete(
                    (index, problem) -> {
                      if (problem == null) {
                        seen.accept(index);
                      }
                    }));
  }

  /** The node's number, from 0. */
  public int number() {
    return machine.number();
  }

  /** Id of its current or last replica. */
  public ReplicaId replicaId() {
    return replicaId;
  }

  /**
   * Whether the node should not run, because the leader does not list it as a member or it never
   * was one.
   */
  public boolean isOutside() {
    return outside;
  }

  /**
   * Whether the node is running and waiting for admission, without any sign that it was ever a
   * member.
   */
  public boolean waitsOutside() {
    return isUp() && life.keeper() != null && !life.keeper().desk().isOrWasMember();
  }

  public boolean isUp() {
    return process().isUp();
  }

  public boolean leads() {
    return isUp() && life != null && life.leads();
  }

  public SimulatedProcess process() {
    return machine.process();
  }

  public SimulatedDisk disk() {
    return machine.disk();
  }

  public SimulatedClock clock() {
    return machine.clock();
  }

  /** For a running node; null while it lacks history. */
  public SteppedPipelines pipelines() {
    return life.pipelines();
  }

  /** For a running node. */
  public SteppedReplica replica() {
    return life.replica();
  }

  /** For a running node. */
  public SealedBatchStore store() {
    return life.stores().store;
  }

  /** For a running node. */
  public Ledger ledger() {
    return life.stores().ledger();
  }

  /** Sets the maximum duration of a write or an fsync. */
  public void slowDisk(long maxNanos) {
    machine.pace().slowDisk(maxNanos);
  }

  /** Sets the maximum time until its threads process new work. */
  public void slowThreads(long turnNanos, long proposalNanos) {
    machine.pace().slowThreads(turnNanos, proposalNanos);
  }

  /** Ends all faults of disk, threads and clock permanently, and restores flipped bits. */
  public void heal() {
    disk().spare();
    promisesUntilPowerLoss = 0;
    machine.pace().heal();
    clock().setRight();
    process().pauseUntil(0);
    disk().restoreFlips(SimulatedCheckpoints.BAD);
  }
}
