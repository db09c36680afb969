package io.tallystick.cards.authorisation;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CardResponse;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;

/** Decides one copy of a message. */
public interface Decider {
  /**
   * Completes once the outcome is on the ledger; fails if it is unknown. Called at most once.
   *
   * @param isLate whether the acquirer has already got 91
   */
  CompletableFuture<CardResponse> respond(CardRequest request, BooleanSupplier isLate);

  /** Whether an approval has to end if the acquirer does not get it. */
  boolean isWithdrawnIfLate(CardRequest request);

  /** Gives up the copy, once {@link #respond} has ended. If it fails, it is called again. */
  CompletableFuture<Void> withdraw(CardRequest request);

  /** Called in place of {@link #respond}. */
  default void discard() {}

  /** By how much a message may exceed the deadline of kept cards. */
  default Duration extraTime(CardRequest request) {
    return Duration.ZERO;
  }
}
