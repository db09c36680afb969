package io.tallystick.cluster.outbox;

import akka.actor.ActorPaths;
import akka.actor.Address;
import akka.actor.ExtendedActorSystem;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.DaemonThreads;
import io.tallystick.cluster.lanes.Lane;
import io.tallystick.cluster.wire.OwnAddress;
import io.tallystick.ordering.transport.SendersThread;
import io.tallystick.settlement.ClockReading;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.ThreadPoolExecutor;
import java.util.concurrent.TimeUnit;
import java.util.function.Predicate;

/**
 * A node's {@link Outbox} for each peer and lane, and the actor that unpacks its peers' packets.
 * They end with the actor system. Thread-safe.
 *
 * <p>A round on the ordinary lane has messages for several actors, so it travels as a {@link
 * Packet}. A round on the large lane is one message already: entries go from the leader to a
 * follower, and bodies the other way.
 */
public final class Outboxes {
  /** The same on every node. */
  private static final String RECEIVER = "packets";

  /** Artery's threads must wake for a message anyway. */
  private static final String SENDING_DISPATCHER = "akka.remote.artery.advanced.use-dispatcher";

  private final ExtendedActorSystem system;
  private final String ownAddress;
  private final Predicate<Address> readsPackets;
  private final RoundPace pace = new RoundPace();
  private final PeerClocks clocks = new PeerClocks(ClockReading.LOCAL_CLOCK);
  private final Outbox.Scheduler scheduler;
  private final Map<Key, Outbox> outboxes = new ConcurrentHashMap<>();

  private record Key(Address peer, Lane lane) {}

  private Outboxes(ActorSystem<?> system, Predicate<Address> readsPackets) {
    this.system = (ExtendedActorSystem) system.classicSystem();
    this.ownAddress = OwnAddress.of(system).toString();
    this.readsPackets = readsPackets;
    this.scheduler = new Threads(this.system);
  }

  /**
   * For a replica; call it once for each actor system.
   *
   * @param readsPackets see {@link #isCurrent}
   */
  public static Outboxes onReplica(ActorSystem<?> system, Predicate<Address> readsPackets) {
    Outboxes outboxes = new Outboxes(system, readsPackets);
    system.systemActorOf(
        Behaviors.receiveMessage(outboxes::unpack), RECEIVER, SendersThread.dispatcher());
    return outboxes;
  }

  /** For a gateway, which neither sends nor receives packets. */
  public static Outboxes onGateway(ActorSystem<?> system) {
    return new Outboxes(system, peer -> false);
  }

  /** Akka's own scheduler counts in steps of 10 ms. */
  private static final class Threads implements Outbox.Scheduler {
    private final Executor sending;
    private final ScheduledThreadPoolExecutor timer =
        new ScheduledThreadPoolExecutor(
            1, new DaemonThreads("outbox-timer"), new ThreadPoolExecutor.DiscardPolicy());

    Threads(ExtendedActorSystem system) {
      sending =
          system.dispatchers().lookup(system.settings().config().getString(SENDING_DISPATCHER));
      system.getWhenTerminated().thenRun(timer::shutdownNow);
    }

    @Override
    public long nanoTime() {
      return System.nanoTime();
    }

    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // A timer only passes its round on.
    public void schedule(Runnable task, long delayNanos) {
      if (delayNanos <= 0) {
        sending.execute(task);
      } else {
        timer.schedule(task, delayNanos, TimeUnit.NANOSECONDS);
      }
    }
  }

  /** The outbox for a remote actor, whose name must select that lane. */
  public Outbox to(ActorRef<?> receiver, Lane lane) {
    return outboxes.computeIfAbsent(new Key(receiver.path().address(), lane), this::create);
  }

  /**
   * Whether a peer can read packets, {@link io.tallystick.settlement.ReturnPath return paths} and
   * {@link io.tallystick.settlement.StageTimes times}: every replica, but no gateway.
   */
  public boolean isCurrent(Address peer) {
    return readsPackets.test(peer);
  }

  /** Sends what waits for a round, to all peers. */
  void beginRound() {
    outboxes.values().forEach(Outbox::beginRound);
  }

  public RoundPace pace() {
    return pace;
  }

  /** Converts readings of this node's clock, and of those of its current peers. */
  public ClockReading.Converter clocks() {
    return clocks;
  }

  private Outbox create(Key key) {
    if (key.lane != Lane.ORDINARY) {
      return new Outbox(scheduler, pace, Outboxes::sendEach);
    }
    String peer = key.peer.toString();
    akka.actor.ActorRef receiver =
        system.provider().resolveActorRef(ActorPaths.fromString(peer + "/system/" + RECEIVER));
    return new Outbox(
        scheduler,
        pace,
        parcels -> {
          if (isCurrent(key.peer)) {
            receiver.tell(packet(peer, parcels), akka.actor.ActorRef.noSender());
          } else {
            sendEach(parcels);
          }
        });
  }

  private static void sendEach(List<Parcel> parcels) {
    parcels.forEach(parcel -> parcel.receiver().tell(parcel.message()));
  }

  private Packet packet(String peer, List<Parcel> parcels) {
    List<Packet.Part> parts = new ArrayList<>(parcels.size());
    for (Parcel parcel : parcels) {
      parts.add(new Packet.Part(parcel.receiver().path().name(), parcel.message()));
    }
    return new Packet(ownAddress, clocks.stamp(peer, System.nanoTime()), parts);
  }

  /** A part for an actor that does not run becomes a dead letter, as a message of its own would. */
  private Behavior<Packet> unpack(Packet packet) {
    clocks.received(packet.from(), packet.stamp(), System.nanoTime());
    for (Packet.Part part : packet.parts()) {
      system
          .provider()
          .resolveActorRef(system.provider().rootPath().child("system").child(part.receiver()))
          .tell(part.message(), akka.actor.ActorRef.noSender());
    }
    return Behaviors.same();
  }
}
