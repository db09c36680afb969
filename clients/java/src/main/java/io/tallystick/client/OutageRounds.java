package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import java.util.Optional;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Function;

/**
 * Lets one submission at a time try the nodes while none is reachable or has a leader. The others
 * wait for that round, and fail with it, unsent. If each made its own, their handshakes and
 * signatures would delay the election that they wait for. Thread-safe.
 */
final class OutageRounds {
  private static final String NO_LEADER = "no_leader";

  private final Executor afterPatience;

  /** Opens when a submission succeeds again. Null unless there is an outage. */
  private final AtomicReference<CountDownLatch> recovery = new AtomicReference<>();

  /** The round that others wait for, or null. */
  private final AtomicReference<Round> shared = new AtomicReference<>();

  /**
   * @param afterPatience delays a task for as long as others wait for a round that has reached a
   *     node, since its request may be slow for reasons of its own
   */
  OutageRounds(Executor afterPatience) {
    this.afterPatience = afterPatience;
  }

  /**
   * @param tryNodes runs its argument before it sends the request to a node
   */
  <T> T run(Function<Runnable, T> tryNodes) {
    Round own = new Round();
    Round other = recovery.get() == null ? null : shared.compareAndExchange(null, own);
    if (other != null) {
      other.await();
    }
    try {
      T response = tryNodes.apply(own::reachNode);
      Optional.ofNullable(recovery.getAndSet(null)).ifPresent(CountDownLatch::countDown);
      return response;
    } catch (TallystickException failure) {
      if (own.isOutage(failure)) {
        recovery.compareAndSet(null, new CountDownLatch(1));
        own.outage = Optional.of(failure);
      }
      throw failure;
    } finally {
      own.release();
    }
  }

  /** A pause between retries. One that begins during an outage ends with it at the latest. */
  void pause(long ms) throws InterruptedException {
    CountDownLatch recovered = recovery.get();
    if (recovered == null) {
      Thread.sleep(ms);
    } else {
      var unused = recovered.await(ms, TimeUnit.MILLISECONDS);
    }
  }

  private final class Round {
    private final CountDownLatch released = new CountDownLatch(1);
    private volatile Optional<TallystickException> outage = Optional.empty();
    private boolean hasReachedNode;

    void reachNode() {
      hasReachedNode = true;
      if (shared.get() == this) {
        afterPatience.execute(this::release);
      }
    }

    /** Whether any other submission would have failed too. */
    boolean isOutage(TallystickException failure) {
      return failure.kind() == ErrorKind.UNAVAILABLE
          && (!hasReachedNode || failure.code().equals(NO_LEADER))
          && !Thread.currentThread().isInterrupted();
    }

    void release() {
      shared.compareAndSet(this, null);
      released.countDown();
    }

    void await() {
      try {
        released.await();
      } catch (InterruptedException e) {
        Thread.currentThread().interrupt();
        throw ClientError.CONNECTION_BROKEN.error("The wait for a node was interrupted.", e);
      }
      outage.ifPresent(
          failure -> {
            // A copy, since callers may add suppressed exceptions.
            throw failure.withMessage(failure.getMessage());
          });
    }
  }
}
