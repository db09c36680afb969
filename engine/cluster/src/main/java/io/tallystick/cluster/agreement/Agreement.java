package io.tallystick.cluster.agreement;

import akka.actor.typed.ActorRef;
import akka.actor.typed.ActorSystem;
import akka.actor.typed.DispatcherSelector;
import io.tallystick.base.TallystickException;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.transport.PeerAddresses;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import java.util.function.Consumer;
import java.util.function.Supplier;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Continuously compares this replica's batches with the others'. Each replica passes on what it
 * knows about all of them, so that even two without a direct connection are compared.
 */
public final class Agreement implements AutoCloseable {

  private static final Logger LOG = LoggerFactory.getLogger(Agreement.class);
  private static final long CLOSE_S_MAX = 5;

  private final ActorRef<AgreementCommand> actor;
  private final AgreementState state;

  private Agreement(ActorRef<AgreementCommand> actor, AgreementState state) {
    this.actor = actor;
    this.state = state;
  }

  /** State shared between the actor and other threads. */
  static final class AgreementState {
    final CompletableFuture<Void> stopped = new CompletableFuture<>();
    volatile long agreedHeight;
    volatile ComparisonResult.Kind verdict = ComparisonResult.Kind.OK;
  }

  /**
   * Starts the actor {@code agreement-GROUP}.
   *
   * @param members supplies the group's current members
   * @param onDivergence called once, by one of the actor's threads, if this replica must stop:
   *     {@code replicas_differ} (DAMAGED), with heights and both hashes
   */
  public static Agreement start(
      ActorSystem<?> system,
      AgreementSettings settings,
      OwnBatches own,
      Supplier<Membership> members,
      PeerAddresses addresses,
      Consumer<TallystickException> onDivergence) {
    AgreementState state = new AgreementState();
    // This replica's hashes are read from files.
    ActorRef<AgreementCommand> actor =
        system.systemActorOf(
            AgreementActor.create(settings, own, members, addresses, onDivergence, state),
            settings.actorName(),
            DispatcherSelector.blocking());
    return new Agreement(actor, state);
  }

  /** The highest height up to which a majority is known to have this replica's batches. */
  public long agreedHeight() {
    return state.agreedHeight;
  }

  /** Result of the newest comparison. */
  public ComparisonResult.Kind verdict() {
    return state.verdict;
  }

  /** Stops the comparison; returns within seconds, once nothing reads the history any more. */
  @Override
  public void close() {
    actor.tell(AgreementCommand.Signal.STOP);
    try {
      state.stopped.get(CLOSE_S_MAX, TimeUnit.SECONDS);
    } catch (ExecutionException | TimeoutException late) {
      LOG.warn("the comparison of replicas did not stop within {} s", CLOSE_S_MAX, late);
    } catch (InterruptedException stop) {
      Thread.currentThread().interrupt();
    }
  }
}
