package io.tallystick.cards.authorisation.link;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;

/** The store of an acceptor that was started without a folder, and therefore forwards nothing. */
final class NoCardNumbers implements CardNumberStore {
  @Override
  public Optional<Id> identity() {
    return Optional.empty();
  }

  @Override
  public CompletableFuture<Void> store(String token, byte[] digits) {
    return CompletableFuture.failedFuture(missing());
  }

  @Override
  public Map<String, byte[]> find(Set<String> tokens) {
    throw missing();
  }

  @Override
  public void erase(Instant storedBefore, Set<String> except) {}

  private static TallystickException missing() {
    return CardError.CARD_NUMBERS_MISSING.error(
        "routed ranges require a folder that all acceptors share: start each with --card-numbers DIR");
  }
}
