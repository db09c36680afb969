package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Keeps card numbers, outside the ledger, for the messages that any acceptor may have to send. */
public interface CardNumberStore {
  /**
   * Equal for all acceptors that share their numbers; empty for a store that keeps none. May block.
   *
   * @throws java.io.UncheckedIOException if the store has vanished
   */
  Optional<Id> identity();

  /** Copies the digits and returns at once. Completes when they would survive a power cut. */
  CompletableFuture<Void> store(String token, byte[] digits);

  /**
   * The numbers that any acceptor has stored, by token; the caller erases the arrays. An absent
   * number is lost, so this throws if it cannot tell. May block.
   */
  Map<String, byte[]> find(Set<String> tokens);

  /**
   * Erases the numbers that were last stored before a time, except those of some tokens. May block.
   */
  void erase(Instant storedBefore, Set<String> except);
}
