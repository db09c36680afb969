package io.tallystick.cluster.membership;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.ClusterEvent.MemberRemoved;
import akka.cluster.Member;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Down;
import akka.cluster.typed.JoinSeedNodes;
import akka.cluster.typed.SelfRemoved;
import akka.cluster.typed.SelfUp;
import akka.cluster.typed.Subscribe;
import akka.remote.UniqueAddress;
import io.tallystick.ordering.transport.AkkaAddresses;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's membership in the Akka cluster, which determines where the actors of accounts run.
 * Raft membership is independent of it. A node joins only after a confirmed read barrier, so that a
 * node without contact to the majority cannot form its own cluster. If no peer is in a cluster,
 * only Raft's leader forms one; the others join the leader.
 *
 * <p>An account's actor settles in the history of the node that hosts it. So a leader joins only
 * nodes that follow it: after a recovery, the other peers may still run in the epoch that has
 * ended.
 *
 * <p>Two separate clusters would never merge, so a node in the wrong one leaves it and restarts in
 * the other. A node is in the wrong cluster if
 *
 * <ul>
 *   <li>it removed other members and has not known a leader since: both sides have removed each
 *       other;
 *   <li>its leader is in another cluster, because leadership changed while one was being formed;
 *   <li>the node that admitted it was lost before it informed the others, which ignore messages
 *       from unknown nodes.
 * </ul>
 */
public final class ClusterMembership {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);

  /** How often a node in a cluster checks whether it is the right one. */
  public static final Duration LOOK_INTERVAL = Duration.ofSeconds(20);

  /** Number of checks without a leader, after removing others, before a node restarts. */
  private static final int LOOKS_WITHOUT_LEADER_MAX = 2;

  /**
   * Number of checks that find the leader in another cluster before the first peer restarts. Each
   * further peer waits one check longer, so that they do not all restart at once.
   */
  private static final int LOOKS_APART_MAX = 2;

  /** Actor that exists while this node is in a cluster, which other nodes can detect. */
  private static final String IN_CLUSTER = "in-cluster";

  private static final String NAME = "cluster-membership";

  private final ActorContext<Object> context;
  private final Cluster cluster;
  private final SortedMap<Integer, Address> peers = new TreeMap<>();
  private final Supplier<Optional<Address>> leader;
  private final Supplier<Optional<Set<Integer>>> following;
  private final Duration lookInterval;
  private final JoinDeadline joinDeadline;

  /** The node asked for admission; empty before. */
  private Optional<Address> asked = Optional.empty();

  /** Whether others were removed, and the number of checks since then without a leader. */
  private boolean gaveUpOthers;

  private int looksWithoutLeader;
  private int looksApart;

  private ClusterMembership(
      ActorContext<Object> context,
      SortedMap<Integer, NodeAddress> peers,
      Supplier<Optional<Address>> leader,
      Supplier<Optional<Set<Integer>>> following,
      Duration lookInterval) {
    this.context = context;
    this.cluster = Cluster.get(context.getSystem());
    String name = context.getSystem().name();
    peers.forEach((node, at) -> this.peers.put(node, AkkaAddresses.of(name, at.host(), at.port())));
    // Akka refuses a whole list of seed nodes if it cannot use one of them.
    this.peers.values().removeIf(address -> !AkkaAddresses.isUsable(address));
    this.leader = leader;
    this.following = following;
    this.lookInterval = lookInterval;
    this.joinDeadline = new JoinDeadline(turn());
  }

  /**
   * Joins once the order has responded.
   *
   * @param ordered queries the order; repeated until it succeeds, since a node outside the cluster
   *     would make guarded accounts unavailable to its callers, and a leader outside to everyone
   * @param leader the leader's address, as far as this node knows
   * @param following the nodes that follow this one; empty unless a majority does
   * @param downed called if the cluster removes this node while it runs
   */
  public static void join(
      ActorSystem<?> system,
      SortedMap<Integer, NodeAddress> peers,
      Supplier<? extends CompletionStage<?>> ordered,
      Supplier<Optional<Address>> leader,
      Supplier<Optional<Set<Integer>>> following,
      Runnable downed,
      Duration lookInterval) {
    Behavior<Object> watching =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers ->
                        new ClusterMembership(context, peers, leader, following, lookInterval)
                            .watching(timers, ordered, downed)));
    system.systemActorOf(watching, NAME, Props.empty()).tell(Step.BEGIN);
  }

  private enum Step {
    BEGIN,
    /** The order did not respond. */
    WAIT,
    JOIN,
    TRY,
    LOOK,
    /** The leader is in another cluster. */
    APART,
    /** The leader is not in a cluster, or does not respond. */
    LEADER_OUTSIDE
  }

  private Behavior<Object> watching(
      TimerScheduler<Object> timers,
      Supplier<? extends CompletionStage<?>> ordered,
      Runnable downed) {
    cluster.subscriptions().tell(new Subscribe<>(context.getSelf().narrow(), SelfUp.class));
    cluster.subscriptions().tell(new Subscribe<>(context.getSelf().narrow(), SelfRemoved.class));
    cluster.subscriptions().tell(new Subscribe<>(context.getSelf().narrow(), MemberRemoved.class));
    return Behaviors.receive(Object.class)
        .onMessageEquals(
            Step.BEGIN,
            () -> {
              context.pipeToSelf(
                  ordered.get(), (over, problem) -> problem == null ? Step.JOIN : Step.WAIT);
              return Behaviors.same();
            })
        .onMessageEquals(
            Step.WAIT,
            () -> {
              LOG.info(
                  "the order has not responded to this node yet; it will join the cluster"
                      + " afterwards");
              timers.startSingleTimer(
                  Step.BEGIN, lookInterval.dividedBy(JoinDeadline.TICKS_PER_LOOK));
              return Behaviors.same();
            })
        .onMessageEquals(
            Step.JOIN,
            () -> {
              timers.startTimerWithFixedDelay(
                  Step.TRY, Duration.ZERO, lookInterval.dividedBy(JoinDeadline.TICKS_PER_LOOK));
              timers.startTimerWithFixedDelay(Step.LOOK, lookInterval);
              return Behaviors.same();
            })
        .onMessage(Step.class, this::step)
        .onMessage(UniqueAddress.class, this::downPredecessor)
        .onMessage(
            SelfUp.class,
            up -> {
              context.spawn(Behaviors.ignore(), IN_CLUSTER);
              timers.cancel(Step.TRY);
              return Behaviors.same();
            })
        .onMessage(
            MemberRemoved.class,
            removed -> {
              gaveUpOthers |= removed.previousStatus().equals(MemberStatus.down());
              return Behaviors.same();
            })
        .onMessage(
            SelfRemoved.class,
            removed -> {
              if (removed.previousStatus().equals(MemberStatus.down())) {
                downed.run();
              }
              return Behaviors.same();
            })
        .build();
  }

  private Behavior<Object> step(Step step) {
    switch (step) {
      case TRY -> {
        announceIncarnation();
        leader.get().ifPresent(this::ask);
        joining();
      }
      case LOOK -> look();
      case APART -> apart();
      default -> looksApart = 0;
    }
    return Behaviors.same();
  }

  /**
   * Tells every peer which incarnation has this address now. Akka downs the previous one only on
   * the node that is asked for admission. If that node crashes first, the split-brain resolver
   * finds two unreachable members, one of which has observed the other, and downs the whole
   * cluster.
   */
  private void announceIncarnation() {
    if (isInside()) {
      return;
    }
    Member self = cluster.selfMember();
    UniqueAddress incarnation = new UniqueAddress(self.address(), self.uniqueAddress().longUid());
    for (Address peer : peers.values()) {
      if (!peer.equals(self.address())) {
        Adapter.toClassic(context.getSystem())
            .actorSelection(peer + "/system/" + NAME)
            .tell(incarnation, ActorRef.noSender());
      }
    }
  }

  private Behavior<Object> downPredecessor(UniqueAddress restarted) {
    for (Member member : cluster.state().getMembers()) {
      if (member.address().equals(restarted.address())
          && member.uniqueAddress().longUid() != restarted.uid()
          && !member.status().equals(MemberStatus.down())) {
        cluster.manager().tell(new Down(member.address()));
      }
    }
    return Behaviors.same();
  }

  /** Akka repeats the last request until it gets a response. */
  private void ask(Address leads) {
    if (isInside() || asked.equals(Optional.of(leads))) {
      return;
    }
    List<Address> seeds = new ArrayList<>(List.of(leads));
    if (leads.equals(cluster.selfMember().address())) {
      Optional<Set<Integer>> nodes = following.get();
      if (nodes.isEmpty()) {
        return;
      }
      // The first node in the list forms a cluster if none of the others is in one.
      nodes.get().stream().filter(peers::containsKey).map(peers::get).forEach(seeds::add);
    }
    asked = Optional.of(leads);
    cluster.manager().tell(new JoinSeedNodes(seeds));
  }

  private void look() {
    Optional<Address> leads = leader.get();
    gaveUpOthers &= leads.isEmpty();
    looksWithoutLeader = gaveUpOthers ? looksWithoutLeader + 1 : 0;
    if (looksWithoutLeader == LOOKS_WITHOUT_LEADER_MAX) {
      giveUp("removed other nodes and has not known a leader since");
    }
    if (!isInside() || leads.isEmpty() || isMember(leads.get())) {
      looksApart = 0;
    } else {
      context.pipeToSelf(
          Adapter.toClassic(context.getSystem())
              .actorSelection(leads.get() + "/system/" + NAME + "/" + IN_CLUSTER)
              .resolveOne(lookInterval.dividedBy(2)),
          (there, problem) -> problem == null ? Step.APART : Step.LEADER_OUTSIDE);
    }
  }

  private void joining() {
    MemberStatus status = cluster.selfMember().status();
    boolean joins = status.equals(MemberStatus.joining()) || status.equals(MemberStatus.weaklyUp());
    if (joinDeadline.passes(joins, !cluster.state().getUnreachable().isEmpty())) {
      giveUp("was admitted but never became a full member");
    }
  }

  /** Nodes with the same reason restart one after the other. */
  private int turn() {
    return List.copyOf(peers.values()).indexOf(cluster.selfMember().address());
  }

  private boolean isInside() {
    // Nodes that never joined have the status Removed.
    return !cluster.selfMember().status().equals(MemberStatus.removed());
  }

  private boolean isMember(Address node) {
    for (Member member : cluster.state().getMembers()) {
      if (member.address().equals(node)) {
        return true;
      }
    }
    return false;
  }

  private void apart() {
    looksApart++;
    if (looksApart == LOOKS_APART_MAX + turn()) {
      giveUp("is in a different cluster than its leader");
    }
  }

  private void giveUp(String reason) {
    LOG.warn("this node {}: it is in the wrong cluster", reason);
    cluster.manager().tell(new Down(cluster.selfMember().address()));
  }
}
