package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.authorisation.Decider;
import io.tallystick.cards.authorisation.kept.Authoriser;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import java.time.Duration;
import java.util.EnumMap;
import java.util.Map;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.LongAccumulator;
import java.util.function.Consumer;
import java.util.function.UnaryOperator;

/**
 * Answers every request in time. An acquirer that gets 91 takes that copy as declined, so the copy
 * is withdrawn. Advices and reversals are not: the acquirer repeats them.
 *
 * <p>Calls to the ledger overtake each other, so a card's message is decided only once the one
 * before it has been answered. Thread-safe.
 */
@SuppressWarnings("FutureReturnValueIgnored") // Every failure ends in a callback.
final class Deadlines implements AutoCloseable {
  /** Requests of all links that wait for the ledger, with those still to be withdrawn. */
  static final int UNFINISHED_MAX = 16_384;

  private static final Duration RETRY = Duration.ofSeconds(1);

  private final Authoriser authoriser;
  private final Timers timers;
  private final Duration deadline;
  private final Consumer<String> failures;
  private final AtomicInteger copies;
  private final Semaphore places = new Semaphore(UNFINISHED_MAX);
  private final FailureLog log;
  private final LongAccumulator longestMs;
  private final Map<Overload, Long> overloads = new EnumMap<>(Overload.class);
  private volatile boolean isClosing;

  /** By token, the response to the card's latest message, until that is answered. */
  private final Map<String, CompletableFuture<CardResponse>> latest = new ConcurrentHashMap<>();

  /**
   * Creates the deadlines of one acceptor.
   *
   * @param firstCopy random, so that copies of a request on different acceptors share a number only
   *     once in 2^32 times
   */
  Deadlines(
      Authoriser authoriser,
      Timers timers,
      Duration deadline,
      int firstCopy,
      Consumer<String> failures) {
    this.authoriser = authoriser;
    this.timers = timers;
    this.deadline = deadline;
    this.longestMs = new LongAccumulator(Math::max, deadline.toMillis());
    this.copies = new AtomicInteger(firstCopy);
    this.failures = failures;
    this.log = new FailureLog(failures);
  }

  /** Calls back exactly once, on any thread. */
  void respond(CardRequest received, Consumer<CardResponse> callback) {
    respond(received, kept -> kept, callback);
  }

  /** The same with another decider, which is given that of kept cards. */
  void respond(
      CardRequest received, UnaryOperator<Decider> instead, Consumer<CardResponse> callback) {
    Decider decider = instead.apply(authoriser);
    if (isClosing || !places.tryAcquire()) {
      decider.discard();
      if (!isClosing) {
        count(Overload.TOO_MANY_UNFINISHED);
      }
      callback.accept(
          CardResponse.of(isClosing ? ResponseCode.LEDGER_UNAVAILABLE : ResponseCode.SYSTEM_ERROR));
      return;
    }
    CardRequest request =
        decider.isWithdrawnIfLate(received) ? received.asCopy(nextCopy()) : received;
    String card = request.key().token();
    CompletableFuture<CardResponse> answer = new CompletableFuture<>();
    CompletableFuture<CardResponse> previous = latest.put(card, answer);
    Duration allowed = deadline.plus(decider.extraTime(request));
    longestMs.accumulate(allowed.toMillis());
    Runnable cancelTimer =
        timers.after(
            allowed,
            () -> {
              if (answer.complete(CardResponse.of(ResponseCode.LEDGER_UNAVAILABLE))) {
                count(Overload.DEADLINE);
              }
            });
    answer.thenAccept(
        response -> {
          cancelTimer.run();
          latest.remove(card, answer);
          callback.accept(response);
        });
    if (previous == null) {
      decide(decider, request, answer);
    } else {
      // As a new task, or a long queue of messages that end at once would overflow the stack.
      previous.thenRun(() -> timers.after(Duration.ZERO, () -> decide(decider, request, answer)));
    }
  }

  private void decide(
      Decider decider, CardRequest request, CompletableFuture<CardResponse> answer) {
    CompletableFuture.completedFuture(request)
        .thenCompose(copy -> decider.respond(copy, answer::isDone))
        .whenComplete(
            (decided, thrown) -> {
              CardResponse response =
                  thrown == null ? decided : CardResponse.of(codeOf(thrown, answer.isDone()));
              boolean isLate = !answer.complete(response);
              boolean mayHold = thrown != null || (isLate && response.code().isApproval());
              if (mayHold && decider.isWithdrawnIfLate(request)) {
                withdraw(decider, request);
              } else {
                places.release();
              }
            });
  }

  /** A decider may cancel its work on a message that has been answered. */
  private ResponseCode codeOf(Throwable thrown, boolean isAnswered) {
    return isAnswered && thrown.getCause() instanceof CancellationException
        ? ResponseCode.LEDGER_UNAVAILABLE
        : log.report(thrown);
  }

  synchronized void count(Overload cause) {
    overloads.merge(cause, 1L, Long::sum);
  }

  /** The totals since the last call. */
  synchronized Map<Overload, Long> newOverloads() {
    Map<Overload, Long> totals = new EnumMap<>(overloads);
    overloads.clear();
    return totals;
  }

  private int nextCopy() {
    int copy = copies.getAndIncrement();
    return copy == CardRequest.NEVER_WITHDRAWN ? nextCopy() : copy;
  }

  private void withdraw(Decider decider, CardRequest request) {
    CompletableFuture.completedFuture(request)
        .thenCompose(decider::withdraw)
        .whenComplete(
            (done, thrown) -> {
              if (thrown == null) {
                places.release();
              } else {
                log.report(thrown);
                timers.after(RETRY, () -> withdraw(decider, request));
              }
            });
  }

  /** Waits for unfinished requests, at most as long as one may take. */
  @Override
  public void close() {
    isClosing = true;
    try {
      if (!places.tryAcquire(UNFINISHED_MAX, longestMs.get(), TimeUnit.MILLISECONDS)) {
        failures.accept(
            (UNFINISHED_MAX - places.availablePermits())
                + " requests are unfinished: their holds last until they are reversed or expire");
      }
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
    }
  }
}
