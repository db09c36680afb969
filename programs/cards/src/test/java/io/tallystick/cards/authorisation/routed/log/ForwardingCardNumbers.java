package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** Passes every call on, so that a test overrides only what it changes. */
public abstract class ForwardingCardNumbers implements CardNumberStore {
  private final CardNumberStore numbers;

  protected ForwardingCardNumbers(CardNumberStore numbers) {
    this.numbers = numbers;
  }

  @Override
  public Optional<Id> identity() {
    return numbers.identity();
  }

  @Override
  public CompletableFuture<Void> store(String token, byte[] digits) {
    return numbers.store(token, digits);
  }

  @Override
  public Map<String, byte[]> find(Set<String> tokens) {
    return numbers.find(tokens);
  }

  @Override
  public void erase(Instant storedBefore, Set<String> except) {
    numbers.erase(storedBefore, except);
  }
}
