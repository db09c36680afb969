package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Chooses the node for each request. A client stays with a node until it fails, and checks the
 * identity of the next one before it sends a request there. A single URL is never checked.
 * Thread-safe; no lock is held during a check, since a stalled node would block every caller.
 */
final class NodeList {
  private final List<URI> urls;

  // Guarded by this.
  private int current;
  private boolean isChecked;
  private Optional<NodeIdentity> used = Optional.empty();

  NodeList(List<URI> urls) {
    this.urls = List.copyOf(urls);
  }

  int size() {
    return urls.size();
  }

  /** The node in use, or the next one to check. */
  synchronized URI current() {
    return urls.get(current);
  }

  /** The node in use; after a failure, as {@link #search}. */
  URI choose(Function<URI, NodeIdentity> identify) {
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
    int first = urls.indexOf(current());
    for (int step = 0; step < urls.size(); step++) {
      URI url = urls.get((first + step) % urls.size());
      try {
        return adopt(url, identify.apply(url));
      } catch (TallystickException failure) {
        failures.add(failure);
      }
    }
    throw noNode(failures);
  }

  /** Moves on, unless another thread has done so. */
  synchronized void leave(URI failed) {
    if (failed.equals(current())) {
      current = (current + 1) % urls.size();
      isChecked = false;
    }
  }

  private synchronized URI adopt(URI url, NodeIdentity identity) {
    Optional<String> difference = identity.differenceFrom(used.orElse(identity));
    if (difference.isPresent()) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE, "ledger_differs", url + " " + difference.get() + ".");
    }
    current = urls.indexOf(url);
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
