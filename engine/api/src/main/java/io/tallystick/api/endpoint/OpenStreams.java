package io.tallystick.api.endpoint;

import akka.NotUsed;
import akka.stream.KillSwitches;
import akka.stream.SharedKillSwitch;
import akka.stream.javadsl.Keep;
import akka.stream.javadsl.Source;
import akka.util.ByteString;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;

/** Limits and ends the responses without an end of their own. */
public final class OpenStreams {
  private final int subscribersMax;
  private final long retryAfterMs;
  private final AtomicInteger subscribers = new AtomicInteger();
  private final SharedKillSwitch end = KillSwitches.shared("streams");

  public OpenStreams(int subscribersMax, long retryAfterMs) {
    this.subscribersMax = subscribersMax;
    this.retryAfterMs = retryAfterMs;
  }

  /** Number of open streams. */
  public int subscribers() {
    return subscribers.get();
  }

  /** Ends all streams. */
  public void stop() {
    end.shutdown();
  }

  /**
   * @throws TallystickException {@code streams_in_use} (UNAVAILABLE) if too many are open
   */
  public Place enter() {
    if (subscribers.incrementAndGet() > subscribersMax) {
      subscribers.decrementAndGet();
      throw ApiError.STREAMS_IN_USE.retry("The limit on open streams is reached.", retryAfterMs);
    }
    return new Place();
  }

  /** One of the open streams; released once. */
  public final class Place {
    private final AtomicBoolean left = new AtomicBoolean();

    private Place() {}

    public void leave() {
      if (left.compareAndSet(false, true)) {
        subscribers.decrementAndGet();
      }
    }

    /**
     * The events until the client leaves or the server stops; then runs {@code ended} and leaves.
     */
    public Source<ByteString, NotUsed> serve(
        Source<ByteString, ?> events, CompletionStage<Void> clientLeft, Runnable ended) {
      return events
          .via(end.flow())
          .viaMat(KillSwitches.single(), Keep.right())
          .watchTermination(
              (own, done) -> {
                // Without heartbeats, a departed reader would only be noticed when a write fails.
                clientLeft.thenRun(own::shutdown);
                done.whenComplete(
                    (result, failure) -> {
                      ended.run();
                      leave();
                    });
                return NotUsed.getInstance();
              });
    }
  }
}
