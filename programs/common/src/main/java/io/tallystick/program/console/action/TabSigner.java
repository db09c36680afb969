package io.tallystick.program.console.action;

import io.tallystick.client.ExternalSigner;
import io.tallystick.program.error.ProgramError;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.TimeUnit;

/**
 * Hands a command's requests to a browser tab, one at a time, and waits for their signatures. Once
 * it has stopped, it refuses every request. Thread-safe.
 */
final class TabSigner implements ExternalSigner {
  /** For an operator to read what the tab shows. */
  private static final Duration REVIEW_MAX = Duration.ofMinutes(5);

  private static final String INPUT = "Signature-Input";
  private static final String SIGNATURE = "Signature";
  private static final String DIGEST = "Content-Digest";

  private final Optional<String> key;
  private final Duration silenceMax;
  private final Object oneAtATime = new Object();

  private int requests;
  private Optional<Request> pending = Optional.empty();
  private Optional<Map<String, String>> signature = Optional.empty();
  private Optional<String> stopped = Optional.empty();
  private boolean isEnded;
  private long heardNanos = System.nanoTime();

  /**
   * A request to the ledger.
   *
   * @param number from 1
   * @param body JSON
   */
  record Request(int number, String method, String target, Optional<String> body) {}

  /**
   * @param key id of the operator's key; empty if the ledger takes unsigned requests
   * @param silenceMax after this long without a poll, the tab counts as closed
   */
  TabSigner(Optional<String> key, Duration silenceMax) {
    this.key = key;
    this.silenceMax = silenceMax;
  }

  @Override
  public Map<String, String> sign(String method, String target, Optional<byte[]> body) {
    synchronized (oneAtATime) {
      return exchange(method, target, body.map(bytes -> new String(bytes, StandardCharsets.UTF_8)));
    }
  }

  private synchronized Map<String, String> exchange(
      String method, String target, Optional<String> body) {
    requireRunning();
    if (key.isEmpty() && method.equals("GET")) {
      return Map.of();
    }
    pending = Optional.of(new Request(++requests, method, target, body));
    signature = Optional.empty();
    notifyAll();
    try {
      awaitSignature();
    } catch (InterruptedException e) {
      Thread.currentThread().interrupt();
      stop("the server is stopping");
    }
    pending = Optional.empty();
    requireRunning();
    return signature.orElseThrow();
  }

  private synchronized void awaitSignature() throws InterruptedException {
    long endNanos = System.nanoTime() + REVIEW_MAX.toNanos();
    while (signature.isEmpty() && stopped.isEmpty()) {
      long now = System.nanoTime();
      long leftNanos = heardNanos + silenceMax.toNanos() - now;
      if (leftNanos <= 0) {
        stop("the page no longer responds");
      } else if (now - endNanos > 0) {
        stop("the transfers were not confirmed within " + REVIEW_MAX.toMinutes() + " minutes");
      } else {
        TimeUnit.NANOSECONDS.timedWait(this, leftNanos);
      }
    }
  }

  private void requireRunning() {
    if (stopped.isPresent()) {
      throw ProgramError.ACTION_STOPPED.error(stopped.get());
    }
  }

  /** Takes the tab's signature of a request. A repeat, or one for another request, is ignored. */
  synchronized void signed(int number, Map<String, String> headers) {
    if (signature.isPresent() || pending.filter(one -> one.number() == number).isEmpty()) {
      return;
    }
    Map<String, String> fields = new HashMap<>(headers);
    fields
        .keySet()
        .removeIf(
            name ->
                key.isEmpty()
                    || !(name.equals(INPUT) || name.equals(SIGNATURE) || name.equals(DIGEST)));
    // Without a signature, the ledger would accept the server's client certificate in its place.
    if (key.isPresent()
        && !(fields.containsKey(SIGNATURE)
            && fields.getOrDefault(INPUT, "").contains(";keyid=\"" + key.get() + '"'))) {
      stop("a request was not signed with the key that started the action");
      return;
    }
    signature = Optional.of(fields);
    notifyAll();
  }

  /** Refuses the pending request and all later ones. The first reason stands. */
  synchronized void stop(String reason) {
    stopped = stopped.or(() -> Optional.of(reason));
    notifyAll();
  }

  /** Releases the tab's poll once the command has returned. */
  synchronized void end() {
    isEnded = true;
    stop("the command has ended");
  }

  /** Waits for a request with a higher number; empty after the timeout or the command's end. */
  synchronized Optional<Request> next(int after, Duration timeout) throws InterruptedException {
    heardNanos = System.nanoTime();
    long endNanos = heardNanos + timeout.toNanos();
    while (!isEnded && newerThan(after).isEmpty() && endNanos - System.nanoTime() > 0) {
      TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
    }
    return newerThan(after);
  }

  private Optional<Request> newerThan(int number) {
    return pending.filter(one -> one.number() > number && stopped.isEmpty());
  }
}
