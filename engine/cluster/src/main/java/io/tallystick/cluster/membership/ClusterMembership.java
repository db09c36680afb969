package io.tallystick.cluster.membership;

import akka.actor.ActorRef;
import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.Props;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.TimerScheduler;
import akka.cluster.Cluster;
import akka.cluster.MemberStatus;
import akka.cluster.typed.SelfRemoved;
import akka.cluster.typed.Subscribe;
import akka.remote.UniqueAddress;
import io.tallystick.cluster.internals.ClusterInternals;
import io.tallystick.cluster.membership.ClusterView.Status;
import io.tallystick.ordering.transport.AkkaAddresses;
import java.time.Duration;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletionStage;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * The node's membership in the Akka cluster, which determines where the actors of accounts run. A
 * node votes and serves without it. Raft decides: its leader's cluster is the right one ({@link
 * JoinTargets}), and its leader removes members ({@link Removals}). A leader that is no full member
 * yet acts through a follower that is.
 *
 * <p>Only a new actor system can join again, so a member restarts if it learns that it was removed,
 * or if its leader is in another cluster, since two clusters never merge.
 *
 * <p>Every request to another node is a {@link UniqueAddress}, whose meaning depends on the actor
 * that receives it.
 */
public final class ClusterMembership {
  private static final Logger LOG = LoggerFactory.getLogger(ClusterMembership.class);

  /** Receives the new run of a node that is outside the cluster. */
  private static final String NAME = "cluster-membership";

  /** Receives the run that asks for this node's view. */
  private static final String VIEWS = "views";

  /** Receives a run that must leave the cluster, which may be this node's. */
  private static final String REMOVALS = "removals";

  private static final int VIEW_VALID_TICKS = 4;

  /** For the first peer. Each further one waits as long again, so that they restart in turn. */
  private static final int APART_TICKS_MAX = 30;

  /**
   * @param tick the interval of all checks
   * @param brokenTicksMin ticks for which Akka must report a link as broken before it counts
   */
  public record Timing(Duration tick, int brokenTicksMin) {
    private static final long TICK_MS = 500;

    /**
     * With the two seconds that Akka takes to notice, a silent node is removed five seconds after
     * the election timeout.
     */
    public static Timing of(long electionTimeoutMs) {
      return new Timing(
          Duration.ofMillis(TICK_MS),
          Math.toIntExact(electionTimeoutMs / TICK_MS) + Removals.GRACE_TICKS);
    }
  }

  /**
   * @param reaches whether all lanes to a node respond
   * @param ordered completes once the node has started and a majority has confirmed a read barrier;
   *     called until it succeeds. The node joins only then
   * @param downed called if this node is removed while it runs
   */
  public record Parts(
      ClusterMembers peers,
      Supplier<RaftView> raft,
      Predicate<Address> reaches,
      Supplier<? extends CompletionStage<?>> ordered,
      Runnable downed) {}

  private enum Step {
    TICK,
    ASK_ORDER,
    ORDER_SILENT,
    ORDERED
  }

  private record ViewWanted(UniqueAddress by) {}

  private record Remove(UniqueAddress run) {}

  private record Received(ClusterView view, long atTick) {}

  private final ActorContext<Object> context;
  private final TimerScheduler<Object> timers;
  private final Parts parts;
  private final Timing timing;
  private final Cluster cluster;
  private final UniqueAddress self;
  private final Removals removals;
  private final JoinTargets joinTargets;
  private final RemovedRuns removed = new RemovedRuns();
  private final Map<Address, Received> views = new HashMap<>();
  private List<Address> asked = List.of();
  private boolean mayJoin;
  private long ticks;
  private int apartTicks;

  private ClusterMembership(
      ActorContext<Object> context, TimerScheduler<Object> timers, Parts parts, Timing timing) {
    this.context = context;
    this.timers = timers;
    this.parts = parts;
    this.timing = timing;
    this.cluster = Cluster.get(context.getSystem());
    this.self = ClusterView.run(cluster.selfUniqueAddress());
    this.removals = new Removals(timing.brokenTicksMin());
    this.joinTargets = new JoinTargets(self.address(), parts.reaches());
  }

  /** Call it early in a node's start: the others then remove its previous run at once. */
  public static void start(ActorSystem<?> system, Parts parts, Timing timing) {
    Behavior<Object> membership =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> new ClusterMembership(context, timers, parts, timing).begin()));
    system.systemActorOf(
        Behaviors.supervise(membership).onFailure(SupervisorStrategy.resume()),
        NAME,
        Props.empty());
  }

  private Behavior<Object> begin() {
    var subscriptions = akka.cluster.typed.Cluster.get(context.getSystem()).subscriptions();
    subscriptions.tell(new Subscribe<>(context.getSelf().narrow(), SelfRemoved.class));
    receive(VIEWS, ViewWanted::new);
    receive(REMOVALS, Remove::new);
    context.getSelf().tell(Step.TICK);
    step(Step.ASK_ORDER);
    return Behaviors.receive(Object.class)
        .onMessage(Step.class, step -> after(() -> step(step)))
        .onMessage(UniqueAddress.class, run -> after(() -> removePredecessor(run)))
        .onMessage(Remove.class, remove -> after(() -> removeAsAsked(remove.run())))
        .onMessage(
            ViewWanted.class,
            wanted -> after(() -> send(wanted.by().address(), NAME, ClusterView.of(cluster))))
        .onMessage(
            ClusterView.class,
            view -> after(() -> views.put(view.viewer().address(), new Received(view, ticks))))
        .onMessage(SelfRemoved.class, this::ended)
        .build();
  }

  private void receive(String child, Function<UniqueAddress, Object> meaning) {
    var parent = context.getSelf();
    context.spawn(
        Behaviors.<UniqueAddress>receiveMessage(
            run -> after(() -> parent.tell(meaning.apply(run)))),
        child);
  }

  private static <T> Behavior<T> after(Runnable handler) {
    handler.run();
    return Behaviors.same();
  }

  private Behavior<Object> ended(SelfRemoved event) {
    if (event.previousStatus().equals(MemberStatus.down())) {
      parts.downed().run();
    }
    return Behaviors.stopped();
  }

  private void step(Step step) {
    switch (step) {
      case TICK -> tick();
      case ASK_ORDER ->
          context.pipeToSelf(
              parts.ordered().get(),
              (index, problem) -> problem == null ? Step.ORDERED : Step.ORDER_SILENT);
      case ORDER_SILENT -> timers.startSingleTimer(Step.ASK_ORDER, timing.tick());
      case ORDERED -> mayJoin = true;
    }
  }

  private void tick() {
    // The ticks of a repeating timer would pile up while this actor gets no thread.
    timers.startSingleTimer(Step.TICK, timing.tick());
    ticks++;
    RaftView raft = parts.raft().get();
    ClusterView own = ClusterView.of(cluster);
    Optional<ClusterView> deciding = decidingView(raft, own);
    ClusterView acting = raft.isLedBy(self.address()) ? deciding.orElse(own) : own;
    removals
        .tick(self.address(), raft, acting)
        .ifPresent(
            removal -> {
              LOG.warn(
                  "removing {} from the Akka cluster: {}",
                  removal.run().address(),
                  removal.reason());
              send(acting.viewer().address(), NAME + "/" + REMOVALS, removal.run());
            });
    if (own.has(self)) {
      notifyRemoved(own);
      checkApart(own, deciding);
    } else {
      peers().stream()
          .filter(peer -> !peer.equals(self.address()))
          .forEach(peer -> send(peer, NAME, self));
      join(joinTargets.seeds(raft, deciding));
    }
  }

  /** The view of the right cluster, if it is known. Also requests it for the next tick. */
  private Optional<ClusterView> decidingView(RaftView raft, ClusterView own) {
    boolean leads = raft.isLedBy(self.address());
    if (leads && own.viewerIs(Status.UP)) {
      return Optional.of(own);
    }
    List<Address> sources = leads ? raft.responding() : raft.leader().stream().toList();
    sources.forEach(source -> send(source, NAME + "/" + VIEWS, self));
    views.values().removeIf(received -> ticks - received.atTick() > VIEW_VALID_TICKS);
    return sources.stream()
        .filter(views::containsKey)
        .map(source -> views.get(source).view())
        .filter(view -> !leads || view.viewerIs(Status.UP))
        .findFirst();
  }

  /** Akka repeats the last request until it gets a response. */
  private void join(List<Address> seeds) {
    if (mayJoin && !seeds.isEmpty() && !seeds.equals(asked)) {
      asked = seeds;
      cluster.joinSeedNodes(seeds);
    }
  }

  /** A new run at a member's address proves that the member has ended, so this takes no leader. */
  private void removePredecessor(UniqueAddress restarted) {
    if (tombstones().contains(restarted)) {
      return;
    }
    for (UniqueAddress member : ClusterView.of(cluster).live()) {
      if (member.address().equals(restarted.address()) && !member.equals(restarted)) {
        cluster.down(member.address());
      }
    }
  }

  /**
   * A request that names this run means that the others have removed it. It then ends at once: Akka
   * would wait seconds for them to see a gossip that they drop.
   */
  private void removeAsAsked(UniqueAddress run) {
    remove(run);
    if (run.equals(self)) {
      parts.downed().run();
    }
  }

  /** Akka downs by address, which a later run may have by now. */
  private void remove(UniqueAddress run) {
    if (ClusterView.of(cluster).live().contains(run)) {
      cluster.down(run.address());
    }
  }

  private void notifyRemoved(ClusterView own) {
    List<Address> peers = peers();
    for (UniqueAddress run : removed.update(tombstones(), own)) {
      if (peers.contains(run.address())) {
        send(run.address(), NAME + "/" + REMOVALS, run);
      }
    }
  }

  private Set<UniqueAddress> tombstones() {
    return ClusterInternals.tombstones(cluster).stream()
        .map(ClusterView::run)
        .collect(Collectors.toSet());
  }

  private void checkApart(ClusterView own, Optional<ClusterView> deciding) {
    Optional<ClusterView> without =
        deciding.filter(view -> view.viewerIs(Status.UP) && !view.has(self));
    apartTicks = without.isPresent() ? apartTicks + 1 : 0;
    if (apartTicks <= VIEW_VALID_TICKS) {
      return;
    }
    UniqueAddress member = without.orElseThrow().viewer();
    if (own.viewerIs(Status.JOINING) && own.has(member)) {
      // The node that admitted this one was lost before it informed the others, which ignore
      // unknown nodes.
      ClusterInternals.joinAgain(cluster, member.address());
    } else if (apartTicks == APART_TICKS_MAX * (1 + Math.max(0, peers().indexOf(self.address())))) {
      LOG.warn("this node is in a different Akka cluster than its leader");
      remove(self);
    }
  }

  /** In the same order on all nodes. */
  private List<Address> peers() {
    return parts.peers().others().stream()
        .filter(AkkaAddresses::isUsable)
        .sorted(Comparator.comparing(Address::toString))
        .toList();
  }

  /** Only an actor selection passes the quarantine of a removed run. */
  private void send(Address node, String actor, Object message) {
    Adapter.toClassic(context.getSystem())
        .actorSelection(node + "/system/" + actor)
        .tell(message, ActorRef.noSender());
  }
}
