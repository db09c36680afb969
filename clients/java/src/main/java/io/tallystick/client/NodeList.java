package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import io.tallystick.protocol.error.NotEntered;
import java.net.URI;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

/**
 * Chooses the node for each request. A client stays with a node until it fails, and checks the
 * identity of the next one before it sends a request there. A single URL is never checked.
 * Thread-safe; no lock is held during a check, since a stalled node would block every caller.
 */
final class NodeList {
  private static final long NEXT_NODE_PROBED_AFTER_MS = 250;

  private final List<URI> urls;
  private final LongSupplier clockMs;
  private final CallWatch watch;
  private final OutageRounds rounds =
      new OutageRounds(Timers.delaying(CallLimits.PROBE_AFTER_MS, "ledger-watch"));

  // Guarded by this.
  private int current;
  private boolean isChecked;
  private Optional<NodeIdentity> used = Optional.empty();
  private final Set<URI> avoided = new HashSet<>();
  private final Set<URI> ofOtherLedgers = new HashSet<>();

  NodeList(List<URI> urls) {
    this(urls, () -> TimeUnit.NANOSECONDS.toMillis(System.nanoTime()));
  }

  NodeList(List<URI> urls, LongSupplier clockMs) {
    this.urls = List.copyOf(urls);
    this.clockMs = clockMs;
    this.watch = new CallWatch(this, clockMs);
  }

  LongSupplier clockMs() {
    return clockMs;
  }

  /** Shared by all clients with this list, so that their calls move on together. */
  CallWatch watch() {
    return watch;
  }

  /** Shorter after a failure: the next node may be the silent leader that caused it. */
  synchronized long checkProbedAfterMs() {
    return used.isPresent() && !isChecked ? NEXT_NODE_PROBED_AFTER_MS : CallLimits.PROBE_AFTER_MS;
  }

  int size() {
    return urls.size();
  }

  /** The node in use, or the next one to check. */
  synchronized URI current() {
    return urls.get(current);
  }

  /**
   * Runs an attempt on the node in use. It goes on to the next node at once if the first declares
   * an outage or fails its probe, provided that nothing can have entered.
   */
  <T> T onAnyNode(Function<URI, NodeIdentity> identify, Function<URI, T> attempt) {
    TallystickException shortestOutage = null;
    for (int tried = 0; tried < urls.size(); tried++) {
      URI node = choose(identify);
      try {
        return attempt.apply(node);
      } catch (TallystickException failure) {
        boolean isUnavailable = failure.kind() == ErrorKind.UNAVAILABLE;
        if (isUnavailable || failure.kind() == ErrorKind.OUTCOME_UNKNOWN) {
          leave(node);
        }
        if (!isUnavailable || !isOutage(failure)) {
          throw failure;
        }
        if (shortestOutage == null || failure.retryAfterMs() <= shortestOutage.retryAfterMs()) {
          shortestOutage = failure;
        }
      }
    }
    throw shortestOutage;
  }

  /** As {@link #onAnyNode}, but {@linkplain OutageRounds shared} during an outage. */
  <T> T submit(Function<URI, NodeIdentity> identify, Function<URI, T> attempt) {
    if (urls.size() == 1) {
      return onAnyNode(identify, attempt);
    }
    return rounds.run(
        reached ->
            onAnyNode(
                identify,
                node -> {
                  reached.run();
                  return attempt.apply(node);
                }));
  }

  /** See {@link OutageRounds#pause}. */
  void pause(long ms) throws InterruptedException {
    rounds.pause(ms);
  }

  private static boolean isOutage(TallystickException failure) {
    return NotEntered.CODES.contains(failure.code())
        || (failure.getCause() instanceof Silence silence && silence.isOfNode());
  }

  /** The node in use; after a failure, as {@link #search}. */
  private URI choose(Function<URI, NodeIdentity> identify) {
    synchronized (this) {
      if (isChecked) {
        return current();
      }
    }
    return search(identify);
  }

  /**
   * The first node of this ledger that responds, beginning with the current one.
   *
   * @throws TallystickException with the reason for each node
   */
  URI search(Function<URI, NodeIdentity> identify) {
    if (urls.size() == 1) {
      return urls.get(0);
    }
    List<TallystickException> failures = new ArrayList<>();
    Set<URI> untried = new HashSet<>(urls);
    while (!untried.isEmpty()) {
      URI url = nextOf(untried);
      untried.remove(url);
      try {
        return adopt(url, identify.apply(url));
      } catch (TallystickException failure) {
        failures.add(failure);
      }
    }
    throw noNode(failures);
  }

  private synchronized URI nextOf(Set<URI> untried) {
    List<URI> candidates = inTurn().stream().filter(untried::contains).toList();
    return candidates.stream()
        .filter(url -> !avoided.contains(url))
        .findFirst()
        .orElse(candidates.get(0));
  }

  private List<URI> inTurn() {
    List<URI> rotated = new ArrayList<>(urls);
    Collections.rotate(rotated, -current);
    return rotated;
  }

  /** The nodes that could take over the calls of this one. */
  synchronized List<URI> alternativesTo(URI node) {
    return inTurn().stream()
        .filter(url -> !url.equals(node) && !ofOtherLedgers.contains(url))
        .toList();
  }

  /** Moves from a node that failed its probe to a ready one, unless a third is in use by now. */
  synchronized void avoid(URI failed, URI ready) {
    avoided.add(failed);
    if (!isChecked || failed.equals(current())) {
      current = urls.indexOf(ready);
      isChecked = false;
    }
  }

  /** The nodes that were left after a failed probe. A search tries them last. */
  synchronized List<URI> avoided() {
    return List.copyOf(avoided);
  }

  synchronized void readmit(URI ready) {
    avoided.remove(ready);
  }

  /** Moves on, unless another thread has done so. */
  private synchronized void leave(URI failed) {
    if (failed.equals(current())) {
      current = (current + 1) % urls.size();
      isChecked = false;
    }
  }

  private synchronized URI adopt(URI url, NodeIdentity identity) {
    Optional<String> difference = identity.differenceFrom(used.orElse(identity));
    if (difference.isPresent()) {
      ofOtherLedgers.add(url);
      throw ClientError.LEDGER_DIFFERS.error(url + " " + difference.get() + ".");
    }
    current = urls.indexOf(url);
    ofOtherLedgers.remove(url);
    avoided.remove(url);
    used = Optional.of(identity);
    isChecked = true;
    return url;
  }

  /** Can be retried if any node may come back. */
  private static TallystickException noNode(List<TallystickException> failures) {
    String reasons =
        failures.stream().map(Throwable::getMessage).distinct().collect(Collectors.joining(" "));
    return failures.stream()
        .filter(Retries::mayHelp)
        .findFirst()
        .orElse(failures.get(0))
        .withMessage("No URL passed the check of " + NodeIdentity.PATH + ". " + reasons);
  }
}
