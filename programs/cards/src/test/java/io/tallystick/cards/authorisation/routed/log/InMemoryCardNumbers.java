package io.tallystick.cards.authorisation.routed.log;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.protocol.Id;
import java.time.Instant;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;

/** A store of card numbers that several simulated acceptors can share. */
public final class InMemoryCardNumbers implements CardNumberStore {
  private final InstantSource clock;
  private final Map<String, byte[]> numbers = new HashMap<>();
  private final Map<String, Instant> stored = new HashMap<>();

  public InMemoryCardNumbers(InstantSource clock) {
    this.clock = clock;
  }

  @Override
  public Optional<Id> identity() {
    return Optional.of(new Id(1, 1));
  }

  @Override
  public synchronized CompletableFuture<Void> store(String token, byte[] digits) {
    numbers.put(token, digits.clone());
    stored.put(token, clock.instant());
    return completedFuture(null);
  }

  @Override
  public synchronized Map<String, byte[]> find(Set<String> tokens) {
    return tokens.stream()
        .filter(numbers::containsKey)
        .collect(Collectors.toMap(token -> token, token -> numbers.get(token).clone()));
  }

  @Override
  public synchronized void erase(Instant storedBefore, Set<String> except) {
    numbers
        .keySet()
        .removeIf(token -> stored.get(token).isBefore(storedBefore) && !except.contains(token));
  }

  public synchronized int size() {
    return numbers.size();
  }
}
