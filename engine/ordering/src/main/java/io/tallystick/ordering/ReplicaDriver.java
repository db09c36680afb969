package io.tallystick.ordering;

import io.tallystick.ordering.log.GroupCommitter;
import io.tallystick.ordering.log.LoadingLogView;
import io.tallystick.ordering.log.LogStore;
import io.tallystick.ordering.log.LogWrite;
import io.tallystick.ordering.log.LogWriter;
import io.tallystick.ordering.raft.FollowerStatus;
import io.tallystick.ordering.raft.LogStart;
import io.tallystick.ordering.raft.RaftCore;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.Ready;
import io.tallystick.ordering.raft.Role;
import io.tallystick.ordering.raft.RoleChange;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** Carries out the decisions of {@link RaftCore}. Used only by the ordering thread. */
final class ReplicaDriver {
  private static final Logger LOG = LoggerFactory.getLogger(ReplicaDriver.class);

  private final OrderingSettings settings;
  private final OrderingState state;
  private final LogStore store;
  private final RaftTransport transport;
  private final LoadingLogView view;
  private final RaftCore core;
  private final LogWriter committer;
  private final InFlight inFlight;
  private final Administration administration;
  private final ReadBarriers barriers;
  private final Installation installation;
  private final List<LeadershipListener> listeners = new ArrayList<>();
  private List<FollowerStatus> followers = List.of();
  private long now;

  /**
   * Time in which this replica got no tick. Its core does not count that as the silence of others.
   */
  private long pausedNanos;

  private RoleChange role = new RoleChange(Role.FOLLOWER, 0, null, 0);

  ReplicaDriver(
      OrderingSettings settings,
      OrderingState state,
      LogStore store,
      RaftTransport transport,
      Executor loader,
      ReplicaEvents events) {
    this(
        settings,
        state,
        store,
        transport,
        loader,
        events,
        new GroupCommitter(
            store,
            "raft-log",
            nanos -> state.onForced.accept(nanos),
            events::durable,
            events::failed),
        new SplittableRandom(new SecureRandom().nextLong()));
  }

  /**
   * The same with the parts that a simulation replaces.
   *
   * @param committer makes the store durable and notifies {@code events}
   * @param random supplies random times, such as election timeouts
   */
  ReplicaDriver(
      OrderingSettings settings,
      OrderingState state,
      LogStore store,
      RaftTransport transport,
      Executor loader,
      ReplicaEvents events,
      LogWriter committer,
      SplittableRandom random) {
    this.settings = settings;
    this.state = state;
    this.store = store;
    this.transport = transport;
    this.inFlight = new InFlight(state.bytesInFlight);
    this.view = new LoadingLogView(store, loader, events::loaded);
    this.core =
        new RaftCore(
            settings.owner().replica(),
            settings.raft(),
            store.recoveredHardState(),
            store.recoveredMemberships(),
            view,
            random.split());
    this.committer = committer;
    this.administration = new Administration(settings, core, view);
    this.barriers = new ReadBarriers(settings, core, transport, random.split());
    this.installation = new Installation(state, core);
    state.committer = committer;
  }

  void start(long nowNanos) {
    now = nowNanos;
    committer.start();
    core.start(nowNanos);
    carryOut();
  }

  void tick(long nowNanos) {
    long tickNanosMax = TimeUnit.MILLISECONDS.toNanos(2L * settings.raft().heartbeatMs());
    pausedNanos += Math.max(0, nowNanos - now - tickNanosMax);
    now = nowNanos;
    core.tick(nowNanos - pausedNanos);
    administration.tick(nowNanos);
    barriers.advance(nowNanos);
    carryOut();
    showFollowers();
    releaseEntries();
  }

  /** Releases entries that have been taken here and have reached every known follower. */
  private void releaseEntries() {
    long index = state.gate.taken();
    for (FollowerStatus follower : followers) {
      index = Math.min(index, follower.matchIndex());
    }
    store.release(index);
  }

  void received(RaftMessage message) {
    if (message instanceof RaftMessage.BarrierRequest request) {
      if (request.to().equals(core.self())) {
        barriers.requested(request);
      }
    } else if (message instanceof RaftMessage.BarrierReply reply) {
      if (reply.to().equals(core.self())) {
        barriers.replied(reply, now);
      }
    } else {
      core.step(message);
    }
    carryOut();
  }

  void loaded(LoadingLogView.Chunk chunk) {
    view.loaded(chunk);
    core.entriesAtHand();
    carryOut();
  }

  void durable(long sequence) {
    core.persisted(sequence);
    state.durableTimes.reached(core.durableIndex(), System.nanoTime());
    carryOut();
    installation.completeIfDurable();
  }

  void propose(OrderingCommand.Propose propose) {
    Proposed proposed;
    try {
      long index = core.propose(propose.payload(), propose.offset(), propose.length());
      if (index == 0) {
        inFlight.refused(propose.length());
        propose.answer().completeExceptionally(notLeader());
        return;
      }
      inFlight.entered(index, propose.length());
      proposed = new Proposed(index, core.term());
      carryOut();
    } catch (RuntimeException | Error e) {
      propose.answer().completeExceptionally(OrderingErrors.outcomeUnknown(e));
      throw e;
    }
    propose.answer().complete(proposed);
  }

  void readBarrier(CompletableFuture<Long> answer) {
    barriers.ask(answer, now);
    carryOut();
  }

  private RuntimeException notLeader() {
    return OrderingErrors.notLeader(settings.raft().electionTimeoutMaxMs());
  }

  void listen(LeadershipListener listener) {
    listeners.add(listener);
    tell(listener);
    listener.onLeaderKnown(role.term(), role.leader());
  }

  void listenBehind(BehindListener listener) {
    installation.listen(listener);
  }

  void change(OrderingCommand.Change change) {
    administration.change(change);
    carryOut();
  }

  void transfer(OrderingCommand.Transfer transfer) {
    administration.transfer(transfer, now);
    carryOut();
  }

  void logStart(OrderingCommand.AskLogStart ask) {
    long index = ask.index();
    if (index > core.commitIndex() || index < store.firstIndex() - 1) {
      ask.answer()
          .completeExceptionally(OrderingErrors.notSettled(index, settings.raft().heartbeatMs()));
    } else {
      ask.answer().complete(new LogStart(index, store.term(index), core.committedMembership()));
    }
  }

  void installed(OrderingCommand.Installed installed) {
    if (installation.begin(installed)) {
      carryOut();
      installation.begun();
    }
  }

  void cutBefore(long index) {
    store.cutBefore(Math.min(index, state.gate.taken() + 1));
    showStatus();
  }

  /** Fails all waiting requests. */
  void failWaiting() {
    barriers.stop();
    installation.stop();
    administration.stop();
    inFlight.forget();
  }

  private void carryOut() {
    Ready ready = core.ready();
    if (ready == null) {
      return;
    }
    while (ready != null) {
      carryOut(ready);
      ready = core.ready();
    }
  }

  private void carryOut(Ready ready) {
    if (ready.persistSequence() != 0) {
      store.accept(
          new LogWrite(
              ready.persistSequence(),
              ready.hardState(),
              ready.reset(),
              ready.truncateFrom(),
              ready.entries()));
      committer.wake();
    }
    installation.carriedOut(ready);
    for (RaftMessage message : ready.messages()) {
      transport.send(message);
    }
    if (ready.committedTo() != 0) {
      state.settledTimes.reached(ready.committedTo(), System.nanoTime());
    }
    // The status must be updated before callers are notified.
    showStatus();
    if (ready.committedTo() != 0) {
      inFlight.committed(ready.committedTo());
      administration.committed(ready.committedTo());
      state.gate.advance(ready.committedTo());
    }
    ready.reads().forEach(barriers::confirmed);
    ready.failedReads().forEach(barriers::failed);
    if (ready.roleChange() != null) {
      changeRole(ready.roleChange());
    }
    if (ready.behind() != null) {
      installation.offered(ready.behind());
    }
  }

  private void changeRole(RoleChange change) {
    boolean news =
        change.term() != role.term()
            || (change.role() == Role.LEADER) != (role.role() == Role.LEADER);
    boolean newLeader = !Objects.equals(change.leader(), role.leader());
    boolean steppedDown =
        role.role() == Role.LEADER && change.role() != Role.LEADER && change.term() == role.term();
    if (steppedDown && core.durableIndex() < core.commitIndex()) {
      LOG.warn(
          "stepped down: committed {}, durable here {}", core.commitIndex(), core.durableIndex());
    }
    role = change;
    administration.roleChanged(change);
    if (change.role() != Role.LEADER) {
      inFlight.forget();
    }
    if (news) {
      listeners.forEach(this::tell);
    }
    if (news || newLeader) {
      listeners.forEach(listener -> listener.onLeaderKnown(change.term(), change.leader()));
    }
  }

  private void tell(LeadershipListener listener) {
    if (role.role() == Role.LEADER) {
      listener.onLeader(role.term(), role.lastIndexBeforeTerm());
    } else {
      listener.onFollower(role.term());
    }
  }

  private void showFollowers() {
    followers = core.followers();
    showStatus();
  }

  private void showStatus() {
    state.showMembers(core);
    state.status =
        new OrderingStatus(
            core.role(),
            core.term(),
            core.leader(),
            core.commitIndex(),
            store.lastIndex(),
            core.durableIndex(),
            store.firstIndex(),
            core.membershipIndex(),
            core.role() == Role.LEADER ? followers : List.of());
  }
}
