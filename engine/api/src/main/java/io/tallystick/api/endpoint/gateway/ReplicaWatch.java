package io.tallystick.api.endpoint.gateway;

import io.tallystick.api.client.ReplicaClient;
import io.tallystick.base.NodeHealth;
import java.net.URI;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;

/**
 * Probes the replicas for which requests wait. One that fails while another is ready loses those
 * requests, and comes last in the order until it is ready again. Thread-safe.
 */
final class ReplicaWatch implements ReplicaUrls {
  private final ReplicaUrls replicas;
  private final ReplicaClient client;
  private final Set<URI> avoided = ConcurrentHashMap.newKeySet();

  // Guarded by this.
  private final Map<URI, NodeHealth> health = new HashMap<>();

  ReplicaWatch(ReplicaUrls replicas, ReplicaClient client) {
    this.replicas = replicas;
    this.client = client;
  }

  @Override
  public List<URI> inOrder() {
    List<URI> order = replicas.inOrder();
    if (avoided.isEmpty()) {
      return order;
    }
    List<URI> last = order.stream().filter(avoided::contains).toList();
    last.forEach(this::probed);
    return order.stream().sorted(Comparator.comparing(last::contains)).toList();
  }

  /** Whether a request that has waited for this node should give up. Never blocks on a probe. */
  synchronized boolean shouldLeave(URI node) {
    boolean leaves =
        probed(node).hasFailed(nowMs())
            && replicas.inOrder().stream()
                .anyMatch(other -> !other.equals(node) && probed(other).isReady(nowMs()));
    if (leaves) {
      avoided.add(node);
    }
    return leaves;
  }

  private synchronized NodeHealth probed(URI node) {
    NodeHealth known = health.computeIfAbsent(node, first -> new NodeHealth());
    if (known.beginProbe(nowMs())) {
      client
          .probe(node)
          .whenComplete(
              (response, failure) -> report(node, failure == null && response.isSuccess()));
    }
    return known;
  }

  private synchronized void report(URI node, boolean isReady) {
    health.get(node).endProbe(isReady, nowMs());
    if (isReady) {
      avoided.remove(node);
    }
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }
}
