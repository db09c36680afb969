package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.javadsl.Behaviors;
import akka.cluster.MemberStatus;
import akka.cluster.typed.Cluster;
import akka.cluster.typed.Join;
import com.typesafe.config.ConfigFactory;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.Debtor;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.actor.AccountSettings;
import io.tallystick.cluster.forward.ForwardedRoute;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.cluster.lanes.Connectivity;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.ClockReading;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import org.awaitility.Awaitility;

/**
 * An actor system with real remoting and sharding, whose engine is a {@link TestLedger}. It
 * forwards bodies by a plain call.
 */
final class ActorNode implements AccountEngine, Connectivity {
  static final Duration PATIENCE = Duration.ofMinutes(1);

  private static final String SETTINGS =
      """
      akka.loglevel = WARNING
      akka.remote.artery.canonical { hostname = "127.0.0.1", port = 0 }
      akka.remote.artery.advanced.shutdown-flush-timeout = 50ms
      akka.cluster {
        roles = [ledger]
        gossip-interval = 100ms
        leader-actions-interval = 100ms
        # Akka must not be the first to notice a lost node.
        failure-detector.acceptable-heartbeat-pause = 5m
        sharding { number-of-shards = 6, rebalance-interval = 300ms, retry-interval = 200ms }
        # A shard does not respond to queries during its handoff.
        sharding.shard-region-query-timeout = 500ms
      }
      akka.coordinated-shutdown.run-by-actor-system-terminate = off
      akka.coordinated-shutdown.run-by-jvm-shutdown-hook = off
      akka.coordinated-shutdown.exit-jvm = off
      tallystick.group.name = main
      """;

  final ActorSystem<Void> system =
      ActorSystem.create(
          Behaviors.empty(),
          "tallystick",
          ConfigFactory.load(
              ConfigFactory.parseString(SETTINGS)
                  .withFallback(ConfigFactory.parseResources("tallystick-cluster.conf"))));
  final AccountActorStats stats = new AccountActorStats();
  final TestLedger.Node engine;
  private final Supplier<ActorNode> leader;
  private final PeerLinks links;
  ShardedAccounts actors;

  ActorNode(TestLedger ledger, Supplier<ActorNode> leader) {
    this.engine = ledger.new Node();
    this.leader = leader;
    this.links = links(this, engine);
  }

  static PeerLinks links(Connectivity connectivity, Intake ring) {
    return new PeerLinks(connectivity, ClockReading.Converter.LOCAL_ONLY, new ForwardedRoute(ring));
  }

  Address address() {
    return OwnAddress.of(system);
  }

  void startActors(AccountSettings settings, boolean sharded) {
    actors =
        new ShardedAccounts(system, this, new MemoryJournal(), settings, sharded, links, stats);
  }

  void join(ActorNode oldest) {
    Cluster.get(system).manager().tell(Join.create(oldest.address()));
  }

  void awaitUp() {
    Awaitility.await()
        .atMost(PATIENCE)
        .until(() -> Cluster.get(system).selfMember().status().equals(MemberStatus.up()));
  }

  /** Completes with the ledger's result, or the error's code. */
  CompletableFuture<String> pay(Id account, long id) {
    return actors
        .accounts()
        .submit(TestLedger.transfer(account, id, 1), System.nanoTime() + PATIENCE.toNanos() / 2)
        .handle(
            (answer, problem) ->
                problem == null
                    ? TransferResult.of(answer.outcome().results()[0]).wireName()
                    : WireErrors.known(problem).code())
        .toCompletableFuture()
        .orTimeout(PATIENCE.toSeconds(), TimeUnit.SECONDS);
  }

  /** Ends without leaving the cluster, as in a crash. */
  void crash() {
    system.terminate();
    system.getWhenTerminated().toCompletableFuture().orTimeout(1, TimeUnit.MINUTES).join();
  }

  @Override
  public boolean reaches(Address node) {
    return true;
  }

  @Override
  public Optional<Address> leader() {
    return Optional.of(leader.get().address());
  }

  @Override
  public boolean reachesLeader() {
    return true;
  }

  @Override
  public boolean reachesAll() {
    return true;
  }

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {
    ActorNode leading = leader.get();
    return leading == this
        ? engine.submit(body, deadlineNanos)
        : leading
            .links
            .forwarded()
            .submit(body.by(Submitter.ofKey(body.submitter().key())), deadlineNanos);
  }

  @Override
  public CompletionStage<Optional<Debtor>> debtor(Id account) {
    return engine.debtor(account);
  }

  @Override
  public CompletionStage<Set<Id>> guardedOf(Collection<Id> accounts, Submitter submitter) {
    return engine.guardedOf(accounts, submitter);
  }

  @Override
  public CompletionStage<Optional<GuardView>> guard(Id account) {
    return engine.guard(account);
  }

  @Override
  public CompletionStage<Recent> recent(Id account, long fromTimestamp) {
    return engine.recent(account, fromTimestamp);
  }

  @Override
  public CompletionStage<Boolean> areUsed(List<Id> ids) {
    return engine.areUsed(ids);
  }

  @Override
  public CompletionStage<Optional<byte[]>> transfer(Id id) {
    return engine.transfer(id);
  }

  @Override
  public int node() {
    return engine.node();
  }

  @Override
  public long appliedTimestamp() {
    return engine.appliedTimestamp();
  }

  @Override
  public long now() {
    return engine.now();
  }

  @Override
  public MemberDirectory members() {
    return engine.members();
  }
}
