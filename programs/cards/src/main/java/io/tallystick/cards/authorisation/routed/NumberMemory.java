package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.routed.log.CardNumberStore;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.token.CardCipher;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * Card numbers in an acceptor's memory, so that a folder that blocks stops no message. It has those
 * that the folder has yet to take, and those of owed messages, all encrypted. Thread-safe; only
 * {@link #fetch} blocks.
 */
@SuppressWarnings("FutureReturnValueIgnored") // A number stays unwritten until a write succeeds.
final class NumberMemory {

  private static final Duration WAIT_MAX = Duration.ofMillis(200);
  private static final int WRITTEN_AT_ONCE = 10_000;
  private static final Duration ALARM_EVERY = Duration.ofMinutes(1);

  /** A search for a missing number reads the whole folder. */
  private static final Duration SEARCH_EVERY = Duration.ofSeconds(10);

  /** Until then another acceptor may have the number in its memory. */
  private static final Duration LOST_AFTER = Duration.ofMinutes(10);

  private final RouterHost host;
  private final CardNumberStore folder;
  private final CardCipher cipher;
  private final int unwrittenMax;
  private final Map<String, byte[]> unwritten = new LinkedHashMap<>();
  private final Map<String, byte[]> fetched = new HashMap<>();
  private final Map<String, Missing> missing = new HashMap<>();
  private final AtomicInteger writing = new AtomicInteger();
  private Instant alarmed = Instant.EPOCH;

  /** From a write that is overdue or has failed, to the next one that succeeds. */
  private volatile boolean isBlocked;

  /** The times of the first and the latest search that missed a number. */
  private record Missing(Instant first, Instant latest) {}

  NumberMemory(RouterHost host, RouterSettings settings) {
    this.host = host;
    this.folder = settings.numbers();
    this.unwrittenMax = settings.limits().unwrittenNumbers();
    this.cipher = new CardCipher(settings.keys(), "memory/" + settings.acceptor());
  }

  /**
   * Completes once the folder has the number, or else this memory. The digits must last until then.
   */
  CompletableFuture<Void> store(String token, byte[] digits) {
    CompletableFuture<Boolean> written = new CompletableFuture<>();
    if (isBlocked) {
      written.complete(false);
    } else {
      Runnable cancelTimer = host.after(WAIT_MAX, () -> written.complete(false));
      folder
          .store(token, digits)
          .whenComplete(
              (done, thrown) -> {
                cancelTimer.run();
                if (thrown == null || thrown.getCause() instanceof IOException) {
                  written.complete(thrown == null);
                } else {
                  written.completeExceptionally(thrown);
                }
              });
    }
    return written.thenAccept(
        isWritten -> {
          if (!isWritten) {
            keep(token, digits);
          }
        });
  }

  private synchronized void keep(String token, byte[] digits) {
    isBlocked = true;
    Instant now = host.now();
    if (Duration.between(alarmed, now).abs().compareTo(ALARM_EVERY) >= 0) {
      alarmed = now;
      host.alarm(
          CardError.CARD_NUMBERS_BLOCKED.code(),
          "the --card-numbers folder is slow or blocked, so card numbers wait in memory: check its file server, and keep this acceptor running");
    }
    if (unwritten.size() >= unwrittenMax && !unwritten.containsKey(token)) {
      throw CardError.CARD_NUMBERS_BLOCKED.error(
          "the memory for card numbers is full, so routed messages get 91: restore the --card-numbers folder");
    }
    unwritten.put(token, cipher.encrypt(token, digits));
  }

  /**
   * Offers the oldest unwritten numbers to the folder, unless it still has earlier ones to write.
   */
  void flush() {
    if (writing.get() > 0) {
      return;
    }
    for (String token : oldestUnwritten()) {
      use(
          token,
          digits -> {
            writing.incrementAndGet();
            folder
                .store(token, digits)
                .whenComplete(
                    (done, thrown) -> {
                      if (thrown == null) {
                        written(token);
                      } else {
                        host.failure(thrown);
                      }
                      writing.decrementAndGet();
                    });
          });
    }
  }

  private synchronized List<String> oldestUnwritten() {
    return unwritten.keySet().stream().limit(WRITTEN_AT_ONCE).toList();
  }

  private synchronized void written(String token) {
    isBlocked = false;
    unwritten.remove(token);
    missing.remove(token);
  }

  synchronized boolean has(String token) {
    return unwritten.containsKey(token) || fetched.containsKey(token);
  }

  /** Passes on a number if it is in memory, and then erases the digits. */
  void use(String token, Consumer<byte[]> action) {
    decrypt(token)
        .ifPresent(
            digits -> {
              try {
                action.accept(digits);
              } finally {
                Arrays.fill(digits, (byte) 0);
              }
            });
  }

  private synchronized Optional<byte[]> decrypt(String token) {
    return Optional.ofNullable(unwritten.getOrDefault(token, fetched.get(token)))
        .flatMap(encrypted -> cipher.decrypt(token, encrypted));
  }

  /**
   * Reads the numbers of all owed messages from the folder, and forgets those of earlier ones.
   *
   * @return the tokens whose numbers this search has shown to be lost
   */
  Set<String> fetch(Set<String> owed) {
    Instant now = host.now();
    Set<String> wanted = wanted(owed, now);
    Map<String, byte[]> found = wanted.isEmpty() ? Map.of() : folder.find(wanted);
    Set<String> lost = new HashSet<>();
    for (String token : wanted) {
      if (found.containsKey(token)) {
        remember(token, found.get(token));
      } else if (!now.isBefore(miss(token, now).first().plus(LOST_AFTER))) {
        lost.add(token);
      }
    }
    return lost;
  }

  private synchronized Set<String> wanted(Set<String> owed, Instant now) {
    fetched.keySet().retainAll(owed);
    missing.keySet().retainAll(owed);
    return owed.stream()
        .filter(token -> !has(token))
        .filter(
            token ->
                !missing.containsKey(token)
                    || !now.isBefore(missing.get(token).latest().plus(SEARCH_EVERY)))
        .collect(Collectors.toSet());
  }

  private synchronized void remember(String token, byte[] digits) {
    fetched.put(token, cipher.encrypt(token, digits));
    Arrays.fill(digits, (byte) 0);
  }

  private synchronized Missing miss(String token, Instant now) {
    return missing.merge(
        token, new Missing(now, now), (earlier, next) -> new Missing(earlier.first(), now));
  }
}
