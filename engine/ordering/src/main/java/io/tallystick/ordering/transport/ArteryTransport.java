package io.tallystick.ordering.transport;

import akka.actor.Address;
import akka.actor.PoisonPill;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorRefResolver;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.PostStop;
import akka.actor.typed.javadsl.Adapter;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.ordering.RaftReceiver;
import io.tallystick.ordering.RaftTransport;
import io.tallystick.ordering.raft.RaftMessage;
import io.tallystick.ordering.raft.RaftSettings;
import io.tallystick.ordering.raft.ReplicaId;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Sends messages between replicas over Artery, to two actors per group. Append requests go to
 * {@code raft-append-GROUP} on the lane for large messages, which has a separate connection;
 * everything else goes to {@code raft-control-GROUP}, so that votes and heartbeats never wait
 * behind payload.
 *
 * <p>References are resolved from paths without a uid, so they reach the current process at that
 * address, even after a restart. (Actor selections would too, but never use the lane for large
 * messages.)
 */
public final class ArteryTransport implements RaftTransport {
  private static final Logger LOG = LoggerFactory.getLogger(ArteryTransport.class);
  private static final long STOP_MS_MAX = 5_000;

  /** How to reach a node while it stays at this address. */
  public record Peer(
      Address address, ActorRef<RaftEnvelope> control, ActorRef<RaftEnvelope> append) {}

  /** Passes messages to the network. Called by the ordering actor. */
  @FunctionalInterface
  public interface Sender {
    /** Sends each message at once and by itself, over Artery. */
    Sender DIRECT =
        (peer, envelope) -> (envelope.message().bulk() ? peer.append : peer.control).tell(envelope);

    void send(Peer peer, RaftEnvelope envelope);

    /**
     * @param receiver takes the messages that do not arrive over Artery, on any thread
     */
    default void start(Consumer<RaftEnvelope> receiver) {}

    /** Called last, when the transport closes. */
    default void close() {}

    /** Shows a message from another replica. Called by the thread that received it. */
    default void received(RaftMessage message) {}
  }

  /** An actor, and a stage that completes when it has ended. */
  private record Receiver(ActorRef<RaftEnvelope> actor, CompletableFuture<Void> ended) {}

  private final ActorSystem<?> system;
  private final String group;
  private final long history;
  private final PeerAddresses addresses;
  private final Sender sender;
  private final Map<Integer, Peer> peers = new HashMap<>();
  private final Set<ReplicaId> strangers = ConcurrentHashMap.newKeySet();
  private final List<Receiver> receivers = new ArrayList<>();

  /**
   * @param system requires remoting ({@code akka.actor.provider = cluster})
   * @param group name of the ledger group
   * @param history identifies the group's random id and epoch; messages of other histories are
   *     dropped
   * @param addresses of the other nodes
   */
  public ArteryTransport(
      ActorSystem<?> system, String group, long history, PeerAddresses addresses, Sender sender) {
    this.sender = sender;
    this.system = system;
    this.group = group;
    this.history = history;
    this.addresses = addresses;
  }

  /** Name of the actor for append requests, under {@code /system}. */
  public static String appendActor(String group) {
    return "raft-append-" + group;
  }

  /** Name of the actor for all other messages, under {@code /system}. */
  public static String controlActor(String group) {
    return "raft-control-" + group;
  }

  @Override
  public List<String> problems(RaftSettings raft) {
    return TransportLimits.of(system.settings().config())
        .problems(raft, "/system/" + appendActor(group));
  }

  @Override
  public void start(RaftReceiver receiver) {
    receivers.add(receive(receiver, controlActor(group)));
    receivers.add(receive(receiver, appendActor(group)));
    sender.start(envelope -> deliver(envelope, receiver));
  }

  private void deliver(RaftEnvelope envelope, RaftReceiver receiver) {
    if (envelope.history() == history) {
      sender.received(envelope.message());
      receiver.receive(envelope.message());
    } else if (strangers.add(envelope.message().from())) {
      LOG.warn(
          "dropping messages from {}: they belong to another history of group {}",
          envelope.message().from(),
          group);
    }
  }

  private Receiver receive(RaftReceiver receiver, String name) {
    CompletableFuture<Void> ended = new CompletableFuture<>();
    return new Receiver(
        system.systemActorOf(behavior(receiver, ended), name, SendersThread.dispatcher()), ended);
  }

  private Behavior<RaftEnvelope> behavior(RaftReceiver receiver, CompletableFuture<Void> ended) {

    return Behaviors.receive(RaftEnvelope.class)
        .onMessage(
            RaftEnvelope.class,
            envelope -> {
              deliver(envelope, receiver);
              return Behaviors.same();
            })
        .onSignal(
            PostStop.class,
            signal -> {
              ended.complete(null);
              return Behaviors.same();
            })
        .build();
  }

  @Override
  public void send(RaftMessage message) {
    Address address = addresses.addressOf(message.to().node());
    if (address == null) {
      LOG.debug("the address of node {} is unknown", message.to().node());
      return;
    }
    Peer peer = peers.get(message.to().node());
    if (peer == null || !peer.address().equals(address)) {
      peer =
          new Peer(
              address, resolve(address, controlActor(group)), resolve(address, appendActor(group)));
      peers.put(message.to().node(), peer);
    }
    sender.send(peer, new RaftEnvelope(history, message));
  }

  private ActorRef<RaftEnvelope> resolve(Address address, String actor) {
    return ActorRefResolver.get(system).resolveActorRef(address + "/system/" + actor);
  }

  /** Waits for the actors to end, since their names must be free for a restart of the replica. */
  @Override
  public void close() {
    receivers.forEach(
        receiver ->
            Adapter.toClassic(receiver.actor())
                .tell(PoisonPill.getInstance(), akka.actor.ActorRef.noSender()));
    for (Receiver receiver : receivers) {
      await(receiver);
    }
    receivers.clear();
    sender.close();
  }

  private static void await(Receiver receiver) {
    try {
      receiver.ended().get(STOP_MS_MAX, TimeUnit.MILLISECONDS);
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    } catch (ExecutionException | TimeoutException e) {
      LOG.warn("{} did not stop in time", receiver.actor().path(), e);
    }
  }
}
