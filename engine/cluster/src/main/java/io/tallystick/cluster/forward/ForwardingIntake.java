package io.tallystick.cluster.forward;

import akka.actor.Address;
import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.Behavior;
import akka.actor.typed.javadsl.Behaviors;
import io.tallystick.base.Checks;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.forward.LeaderView.Leader;
import io.tallystick.cluster.outbox.Outboxes;
import io.tallystick.cluster.outbox.RoundPace;
import io.tallystick.ordering.members.GroupFormat;
import io.tallystick.ordering.transport.PeerAddresses;
import io.tallystick.ordering.transport.SendersThread;
import io.tallystick.settlement.Body;
import io.tallystick.settlement.Intake;
import io.tallystick.settlement.Outcome;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.BiPredicate;

/**
 * Accepts bodies on any node: if this node leads, they go into its own ring, otherwise to the
 * leader. Limits the number and size of bodies in flight, never blocks, and never submits a body
 * twice.
 *
 * <p>A body that certainly did not enter fails with UNAVAILABLE or TOO_MANY ({@code no_leader},
 * {@code not_leader}, {@code deadline_passed}, {@code forward_queue_full}, or the leader's
 * refusal); one that was sent but got no response fails with OUTCOME_UNKNOWN.
 */
public final class ForwardingIntake implements Intake, AutoCloseable {
  private final ForwardSettings settings;
  private final Intake local;
  private final LeaderView leaders;
  private final PeerAddresses addresses;
  private final BiPredicate<Integer, Integer> isTooNewFor;
  private final RoundPace pace;
  private final ActorRef<ForwarderCommand> forwarder;
  private final ActorRef<ForwarderCommand> largeAnswers;
  private final AtomicInteger bodies = new AtomicInteger();
  private final AtomicLong bytes = new AtomicLong();
  private final AtomicLong sent = new AtomicLong();
  private final AtomicLong confirmed = new AtomicLong();

  private volatile boolean closed;

  /** Where a body goes, and by when. */
  private record Route(Leader leader, Address address, long deadlineNanos) {}

  private ForwardingIntake(
      ActorSystem<?> system,
      ForwardSettings settings,
      Intake local,
      LeaderView leaders,
      PeerAddresses addresses,
      BiPredicate<Integer, Integer> isTooNewFor,
      Outboxes outboxes) {
    this.isTooNewFor = isTooNewFor;
    this.pace = outboxes.pace();
    this.settings = settings;
    this.local = local;
    this.leaders = leaders;
    this.addresses = addresses;
    this.forwarder =
        system.systemActorOf(
            Forwarder.create(settings, leaders, outboxes),
            settings.answersName(),
            SendersThread.dispatcher());
    // The receiver's name determines the lane of a message, so large responses require a separate
    // actor.
    this.largeAnswers =
        system.systemActorOf(
            passOnTo(forwarder), settings.largeAnswersName(), SendersThread.dispatcher());
  }

  private static Behavior<ForwarderCommand> passOnTo(ActorRef<ForwarderCommand> forwarder) {
    return Behaviors.receiveMessage(
        message -> {
          if (message == ForwarderCommand.Signal.STOP) {
            return Behaviors.stopped();
          }
          forwarder.tell(message);
          return Behaviors.same();
        });
  }

  /**
   * Starts forwarding on a node with its own ring.
   *
   * @param local this node's ring
   * @param isTooNewFor whether a node is known not to read a format
   */
  public static ForwardingIntake onReplica(
      ActorSystem<?> system,
      ForwardSettings settings,
      Intake local,
      LeaderView leaders,
      PeerAddresses addresses,
      BiPredicate<Integer, Integer> isTooNewFor,
      Outboxes outboxes) {
    return new ForwardingIntake(system, settings, local, leaders, addresses, isTooNewFor, outboxes);
  }

  /**
   * Starts forwarding on a node without a ring, which never leads. It does not know the group's
   * format.
   */
  public static ForwardingIntake onGateway(
      ActorSystem<?> system,
      ForwardSettings settings,
      LeaderView leaders,
      PeerAddresses addresses) {
    Intake none =
        (body, deadlineNanos) ->
            CompletableFuture.failedFuture(ForwardErrors.notLeader(settings.electionMs()));
    return new ForwardingIntake(
        system, settings, none, leaders, addresses, (node, format) -> false, new Outboxes(system));
  }

  @Override
  public CompletionStage<Outcome> submit(Body body, long deadlineNanos) {

    Leader leader = leaders.leader();
    if (leader != null && leader.here()) {
      return local.submit(body, deadlineNanos);
    }
    Address address =
        leader == null || !leaders.reaches(leader.node())
            ? null
            : addresses.addressOf(leader.node());
    TallystickException refusal = refusal(address, deadlineNanos);
    if (refusal != null) {
      return CompletableFuture.failedFuture(refusal);
    }
    Route route = new Route(leader, address, deadlineNanos);
    int format = body.rowsFormat();
    if (format <= GroupFormat.OLDEST) {
      return send(body, route);
    }
    // The leader's refusal could be lost, which would leave the outcome unknown. Other members are
    // left to the leader, since it may have reports that this node lacks.
    if (isTooNewFor.test(leader.node(), format)) {
      return CompletableFuture.failedFuture(body.rowsUnreadable());
    }
    return send(body, route)
        .exceptionallyCompose(
            problem ->
                CompletableFuture.failedStage(
                    ForwardErrors.isUnreadable(problem) ? body.rowsUnreadable() : problem));
  }

  private TallystickException refusal(Address address, long deadlineNanos) {
    if (closed) {
      return ForwardErrors.stopping();
    }
    if (address == null) {
      return ForwardErrors.noLeader(settings.electionMs());
    }
    return deadlineNanos - System.nanoTime() <= 0 ? ForwardErrors.deadlinePassed() : null;
  }

  private CompletionStage<Outcome> send(Body body, Route route) {
    int size = BodyCodec.bytes(body);
    Checks.inRange(size, 1, BodyCodec.BYTES_MAX, "bytes of a body");
    if (!take(size)) {
      return CompletableFuture.failedFuture(ForwardErrors.full());
    }
    long submittedNanos = System.nanoTime();
    pace.began();
    CompletableFuture<Outcome> reply = new CompletableFuture<>();
    // Released before the caller is notified, so that its next request finds room.
    CompletionStage<Outcome> answered =
        reply.whenComplete(
            (outcome, failure) -> {
              release(size);
              pace.ended(System.nanoTime() - submittedNanos);
              if (failure == null) {
                confirmed.incrementAndGet();
              }
            });
    sent.incrementAndGet();

    forwarder.tell(
        new ForwarderCommand.Send(
            body, submittedNanos, route.deadlineNanos, route.leader, route.address, reply));
    if (closed) {
      // The actor may have stopped before it received the message.
      reply.completeExceptionally(ForwardErrors.unknown("the node stopped"));
    }
    return answered;
  }

  private boolean take(int size) {
    int bodiesNow = bodies.incrementAndGet();
    long bytesNow = bytes.addAndGet(size);
    if (bodiesNow <= settings.bodiesInFlightMax() && bytesNow <= settings.bytesInFlightMax()) {
      return true;
    }
    release(size);
    return false;
  }

  private void release(int size) {
    bodies.decrementAndGet();
    bytes.addAndGet(-size);
  }

  /** Number of forwarded bodies without a response. */
  public int bodiesInFlight() {
    return bodies.get();
  }

  /** Size of forwarded bodies without a response. */
  public long bytesInFlight() {
    return bytes.get();
  }

  /** Number of bodies forwarded since the start. */
  public long bodiesSent() {
    return sent.get();
  }

  /** Number of forwarded bodies whose outcome a leader has returned. */
  public long bodiesConfirmed() {
    return confirmed.get();
  }

  /** Why bodies cannot be forwarded now; empty if they can, or if this node leads. */
  public Optional<String> notReadyBecause() {
    if (closed) {
      return Optional.of("the node is stopping");
    }
    Leader leader = leaders.leader();
    boolean known = leader != null && (leader.here() || addresses.addressOf(leader.node()) != null);
    if (!known) {
      return Optional.of("the leader is unknown");
    }
    return leader.here() || leaders.reaches(leader.node())
        ? Optional.empty()
        : Optional.of("the leader is unreachable");
  }

  /** Stops forwarding; bodies without a response fail with OUTCOME_UNKNOWN. */
  @Override
  public void close() {
    closed = true;
    forwarder.tell(ForwarderCommand.Signal.STOP);
    largeAnswers.tell(ForwarderCommand.Signal.STOP);
  }
}
