package io.tallystick.cards.acceptor;

import io.tallystick.base.DaemonThreads;
import io.tallystick.cards.card.CardRequest;
import io.tallystick.cards.card.CardResponse;
import io.tallystick.cards.card.ResponseCode;
import io.tallystick.program.cli.Failures;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledThreadPoolExecutor;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Answers every request in time. An acquirer that gets 91 takes the request as declined, so a hold
 * that comes later is reversed. Advices and reversals are not: the acquirer repeats them.
 * Thread-safe.
 */
final class Deadlines implements AutoCloseable {
  /** Requests of all links that wait for the ledger, with those still to be reversed. */
  static final int UNFINISHED_MAX = 16_384;

  private static final long RETRY_MS = 1_000;

  private final Function<CardRequest, CompletableFuture<CardResponse>> authoriser;
  private final Duration deadline;
  private final Consumer<String> failures;
  private final Semaphore places = new Semaphore(UNFINISHED_MAX);
  private final AtomicReference<String> latestFailure = new AtomicReference<>("");
  private final ScheduledThreadPoolExecutor timers =
      new ScheduledThreadPoolExecutor(1, new DaemonThreads("card-deadlines"));

  Deadlines(
      Function<CardRequest, CompletableFuture<CardResponse>> authoriser,
      Duration deadline,
      Consumer<String> failures) {
    this.authoriser = authoriser;
    this.deadline = deadline;
    this.failures = failures;
    timers.setRemoveOnCancelPolicy(true);
  }

  /** Calls back exactly once, on any thread. */
  void respond(CardRequest request, Consumer<CardResponse> callback) {
    if (!places.tryAcquire()) {
      callback.accept(CardResponse.of(ResponseCode.SYSTEM_ERROR));
      return;
    }
    AtomicBoolean isAnswered = new AtomicBoolean();
    Predicate<CardResponse> answer =
        response -> {
          boolean isFirst = !isAnswered.getAndSet(true);
          if (isFirst) {
            callback.accept(response);
          }
          return isFirst;
        };
    Future<Boolean> timer =
        timers.schedule(
            () -> answer.test(CardResponse.of(ResponseCode.LEDGER_UNAVAILABLE)),
            deadline.toMillis(),
            TimeUnit.MILLISECONDS);
    decide(
        request,
        (response, isKnown) -> {
          timer.cancel(false);
          boolean isDelivered = answer.test(response);
          boolean mayHold = !isKnown || (!isDelivered && response.code().isApproval());
          if (mayHold && !request.type().isAdvice() && !request.type().isReversal()) {
            reverse(request.reversal());
          } else {
            places.release();
          }
        });
  }

  @SuppressWarnings("FutureReturnValueIgnored") // A retry reports through its own callback.
  private void reverse(CardRequest reversal) {
    decide(
        reversal,
        (response, isKnown) -> {
          if (isKnown) {
            places.release();
          } else {
            timers.schedule(() -> reverse(reversal), RETRY_MS, TimeUnit.MILLISECONDS);
          }
        });
  }

  /** Passes on the response, and whether the outcome is known. */
  @SuppressWarnings("FutureReturnValueIgnored") // Its failure goes to the callback.
  private void decide(CardRequest request, BiConsumer<CardResponse, Boolean> then) {
    CompletableFuture.completedFuture(request)
        .thenCompose(authoriser)
        .whenComplete(
            (response, thrown) ->
                then.accept(thrown == null ? response : failed(thrown), thrown == null));
  }

  private CardResponse failed(Throwable thrown) {
    Exception failure = thrown instanceof Exception known ? known : new CompletionException(thrown);
    String line = Failures.line(failure);
    if (!line.equals(latestFailure.getAndSet(line))) {
      failures.accept(line);
    }
    return CardResponse.of(
        Failures.isOutage(failure) ? ResponseCode.LEDGER_UNAVAILABLE : ResponseCode.SYSTEM_ERROR);
  }

  /** Waits for unfinished requests, at most as long as one may take. */
  @Override
  public void close() {
    try {
      if (!places.tryAcquire(UNFINISHED_MAX, deadline.toMillis(), TimeUnit.MILLISECONDS)) {
        failures.accept(
            (UNFINISHED_MAX - places.availablePermits())
                + " requests are unfinished: their holds last until they are reversed or expire");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
    timers.shutdownNow();
  }
}
