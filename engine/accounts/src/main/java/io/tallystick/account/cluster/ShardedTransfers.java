package io.tallystick.account.cluster;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.Behavior;
import akka.actor.typed.SupervisorStrategy;
import akka.actor.typed.javadsl.AbstractBehavior;
import akka.actor.typed.javadsl.ActorContext;
import akka.actor.typed.javadsl.Behaviors;
import akka.actor.typed.javadsl.Receive;
import akka.cluster.Member;
import akka.cluster.sharding.typed.ShardingEnvelope;
import akka.cluster.typed.Cluster;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.AccountCommand.Submit;
import io.tallystick.account.AccountEngine;
import io.tallystick.account.AccountReply;
import io.tallystick.account.FutureReply;
import io.tallystick.account.cluster.ShardWatch.Message;
import io.tallystick.account.cluster.TransferBundle.Item;
import io.tallystick.account.cluster.TransferBundle.Moving;
import io.tallystick.account.cluster.TransferBundle.Transfer;
import io.tallystick.account.error.AccountError;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.PeerLinks;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.cluster.outbox.Bundler;
import io.tallystick.cluster.outbox.RoundPace;
import io.tallystick.cluster.outbox.Wait;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.ReturnPath;
import java.security.SecureRandom;
import java.util.ArrayDeque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/**
 * Carries single transfers to the sharded actors of ordinary accounts, and their responses back.
 * Each pair of nodes exchanges {@link TransferBundle bundles}; the receiver passes each transfer to
 * its own shard region. It runs on its senders' threads, as that region and its actors do.
 *
 * <p>These actors have no authority, so a transfer never waits for one. This node submits it itself
 * unless the shard has responded and is not moving, and the shard's node is neither silent,
 * stopping nor cut off from the leader. A transfer that was sent is never submitted here: its
 * caller gets the actor's response, or {@code sent_to_actor}.
 */
final class ShardedTransfers extends AbstractBehavior<Message> {
  /** The same on every node, like {@link #REPLIES}. */
  static final String NAME = "account-transfers";

  static final String REPLIES = "account-transfer-replies";

  private static final int TICKS_PER_HEARTBEAT = 2;

  /**
   * Time for the other nodes to hear of a change, and for their last transfers to arrive. Ticks
   * become longer when this node is overloaded.
   */
  private static final int NOTICE_TICKS = 4;

  record Deliver(Id account, Submit transfer) implements Message {}

  /**
   * The coordinator, which runs on this node, is about to hand off these shards.
   *
   * @param done completes once the other nodes have had time to notice
   */
  record Announce(Set<String> shards, CompletableFuture<Void> done) implements Message {}

  /** This node is stopping; the future completes as that of {@link Announce}. */
  record Leave(CompletableFuture<Void> done) implements Message {}

  private record Notice(long endsAtTick, List<Moving> shards, CompletableFuture<Void> done) {}

  private enum Tick implements Message {
    NOW
  }

  /**
   * @param region of the ordinary accounts
   */
  record Parts(
      AccountEngine engine,
      AccountShards shards,
      ActorRef<ShardingEnvelope<AccountCommand>> region,
      PendingReplies replies,
      ShardingSettings settings,
      PeerLinks links,
      AccountActorStats stats) {}

  private final Parts parts;
  private final ShardWatch watch;
  private final CallersNodes callers;
  private final Cluster cluster;
  private final Address address;
  private final ActorRefResolver resolver;

  /** Never 0. */
  private final long run = new SecureRandom().nextLong() | 1;

  private final Map<Address, Peer> peers = new HashMap<>();
  private final Queue<Notice> notices = new ArrayDeque<>();
  private long ticks;
  private boolean leaving;

  /** Also read by the threads that send responses. */
  private volatile boolean accepts = true;

  private ShardedTransfers(ActorContext<Message> context, Parts parts) {
    super(context);
    this.parts = parts;
    this.watch =
        new ShardWatch(
            context, parts.shards, parts.region, parts.replies, parts.links.connectivity());
    this.callers = new CallersNodes(run, parts.replies, parts.links.connectivity());
    parts.links.directAnswers().routeBy(callers);
    this.cluster = Cluster.get(context.getSystem());
    this.address = cluster.selfMember().address();
    this.resolver = ActorRefResolver.get(context.getSystem());
  }

  static Behavior<Message> create(Parts parts) {
    Behavior<Message> transfers =
        Behaviors.setup(
            context ->
                Behaviors.withTimers(
                    timers -> {
                      timers.startTimerWithFixedDelay(Tick.NOW, ShardWatch.TICK);
                      return new ShardedTransfers(context, parts);
                    }));
    return Behaviors.supervise(transfers).onFailure(SupervisorStrategy.resume());
  }

  @Override
  public Receive<Message> createReceive() {
    return newReceiveBuilder()
        .onMessage(Deliver.class, delivery -> after(() -> onDeliver(delivery)))
        .onMessage(TransferBundle.class, bundle -> after(() -> onBundle(bundle)))
        .onMessage(ShardReport.class, here -> after(() -> watch.onReport(here)))
        .onMessage(ShardWatch.Changed.class, changed -> after(() -> watch.onChanged(changed)))
        .onMessage(Tick.class, tick -> after(this::onTick))
        .onMessage(Announce.class, announce -> after(() -> onAnnounce(announce)))
        .onMessage(Leave.class, stopping -> after(() -> onLeave(stopping)))
        .build();
  }

  private Behavior<Message> after(Runnable handler) {
    handler.run();
    return this;
  }

  private void onDeliver(Deliver delivery) {
    Submit transfer = delivery.transfer;
    int shard = parts.shards.of(delivery.account);
    Address home = watch.locations().home(shard).filter(this::acceptsTransfers).orElse(null);
    if (home == null) {
      parts.stats.bypass();
      transfer.sendTo(parts.engine);
      return;
    }
    FutureReply reply = parts.replies.next();
    RoundPace pace = parts.links.outboxes().pace();
    long beganNanos = System.nanoTime();
    pace.began();
    reply
        .answer()
        .whenComplete(
            (answer, problem) -> {
              pace.ended(System.nanoTime() - beganNanos);
              respond(transfer.reply(), answer, problem);
            });
    Submit sent = new Submit(transfer.body(), transfer.deadlineNanos(), reply);
    if (!parts.replies.sent(sent, shard, home)) {
      return;
    }
    if (home.equals(address)) {
      toActor(delivery.account, sent);
    } else {
      long sequence = ((Addressed) reply).sequence();
      peers
          .get(home)
          .bundler
          .add(
              new Transfer(delivery.account, sequence, sent.deadlineNanos(), sent.body()),
              Wait.ROUND);
    }
  }

  private boolean acceptsTransfers(Address node) {
    Peer peer = peers.get(node);
    boolean there = node.equals(address) ? accepts : peer != null && peer.acceptsTransfers();
    return there && !watch.hasLeft();
  }

  private static void respond(AccountReply caller, AccountAnswer answer, Throwable problem) {
    if (problem == null) {
      caller.settled(answer.outcome());
      return;
    }
    TallystickException reason = WireErrors.ofEngine(problem);
    caller.failed(
        reason.kind() == ErrorKind.OUTCOME_UNKNOWN
            ? AccountError.SENT_TO_ACTOR.error(reason.getMessage())
            : reason);
  }

  private void toActor(Id account, Submit transfer) {
    parts.region.tell(new ShardingEnvelope<>(AccountShards.entity(account), transfer));
  }

  private void onBundle(TransferBundle bundle) {
    Peer peer = peerOf(bundle);
    peer.heard(bundle);
    if (bundle.toRun() != run) {
      // Meant for this node's previous run: neither its deadlines nor its sequences apply.
      return;
    }
    for (Item item : bundle.items()) {
      if (item instanceof Transfer transfer) {
        AccountReply reply = replyTo(peer, transfer.sequence());
        long deadlineNanos = peer.clock.toLocal(transfer.deadlineNanos());
        toActor(transfer.account(), new Submit(transfer.body(), deadlineNanos, reply));
      } else if (item instanceof RemoteAnswer answer) {
        parts.replies.take(answer);
      } else {
        watch.locations().moving(((Moving) item).shard(), System.nanoTime());
      }
    }
  }

  /**
   * The response follows even one that the leader has sent directly, since that may be lost. It
   * then waits for a message that goes there anyway, and the receiver ignores the later of the two.
   */
  private static AccountReply replyTo(Peer peer, long sequence) {
    ReturnPath path = new ReturnPath(peer.run, sequence);
    return new ReturnedReply(
        peer.replies,
        sequence,
        answer -> peer.bundler.add(answer, path.isTaken() ? Wait.NEXT_MESSAGE : Wait.NONE),
        path);
  }

  private Peer peerOf(TransferBundle bundle) {
    Address node = bundle.from();
    Peer peer = peers.get(node);
    if (peer != null && peer.run == bundle.run()) {
      return peer;
    }
    if (peer != null) {
      parts.replies.lost(node);
    }
    ActorRef<Message> receiver = actorAt(node, NAME);
    long toRun = bundle.run();
    peer =
        new Peer(
            bundle,
            Math.max(
                2L * TICKS_PER_HEARTBEAT, parts.settings.silenceMs() / ShardWatch.TICK.toMillis()),
            actorAt(node, REPLIES),
            new Bundler<>(
                parts.links.outboxes().to(receiver, Lane.ORDINARY),
                receiver,
                BundleCodec::itemBytes,
                items -> List.of(bundle(toRun, items))));
    peers.put(node, peer);
    // A joining node causes handoffs, which may be announced before its first bundle arrives.
    for (Notice notice : notices) {
      for (Moving moving : notice.shards) {
        peer.bundler.add(moving, Wait.NONE);
      }
    }
    callers.add(peer);
    return peer;
  }

  private <T> ActorRef<T> actorAt(Address node, String name) {
    return resolver.resolveActorRef(node + "/system/" + name);
  }

  private TransferBundle bundle(long toRun, List<Item> items) {
    return new TransferBundle(address, run, toRun, System.nanoTime(), accepts, items);
  }

  private void onTick() {
    ticks++;
    // Akka stops the region of a node that has left.
    accepts = !leaving && !watch.hasLeft() && parts.links.connectivity().reachesLeader();
    peers.forEach(
        (node, peer) -> {
          if (peer.fallsSilent()) {
            parts.replies.lost(node);
          }
        });
    if (parts.settings.sharded()) {
      watch.askAll();
    }
    if (ticks % TICKS_PER_HEARTBEAT == 0) {
      sendHeartbeats();
    }
    while (!notices.isEmpty() && notices.peek().endsAtTick <= ticks) {
      notices.remove().done.complete(null);
    }
  }

  private void sendHeartbeats() {
    for (Member member : cluster.state().getMembers()) {
      if (member.hasRole(ShardedAccounts.ROLE) && !member.address().equals(address)) {
        actorAt(member.address(), NAME).tell(bundle(0, List.of()));
      }
    }
  }

  private void onAnnounce(Announce announce) {
    List<Moving> shards = announce.shards.stream().map(Integer::parseInt).map(Moving::new).toList();
    for (Moving moving : shards) {
      watch.locations().moving(moving.shard(), System.nanoTime());
      peers.values().stream()
          .filter(Peer::isHeard)
          .forEach(peer -> peer.bundler.add(moving, Wait.NONE));
    }
    notices.add(new Notice(ticks + NOTICE_TICKS, shards, announce.done));
  }

  private void onLeave(Leave stopping) {
    leaving = true;
    accepts = false;
    notices.add(new Notice(ticks + NOTICE_TICKS, List.of(), stopping.done));
    sendHeartbeats();
    if (watch.hasLeft() || peers.values().stream().noneMatch(Peer::acceptsTransfers)) {
      stopping.done.complete(null);
    }
  }
}
