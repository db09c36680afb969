package io.tallystick.gatling.ledger;

import io.tallystick.base.NodeHealth;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.Executors;
import java.util.concurrent.TimeUnit;

/**
 * The nodes or gateways under load. Requests go to the ready ones in turn. While there is load,
 * each is probed about once a second, so a dead or silent one is left within two seconds. A single
 * URL is never probed. Thread-safe.
 */
public final class Nodes {
  private static final Duration PROBE_TIMEOUT = Duration.ofSeconds(1);

  /** The first request also loads the classes of HTTP and TLS, so it takes longer. */
  private static final Duration CHECK_TIMEOUT = Duration.ofSeconds(5);

  private static final int SERVER_ERROR = 500;

  /** From best to worst. During an election no node may be ready, but some still respond. */
  private enum State {
    READY,
    RESPONDING,
    SILENT
  }

  private final List<URI> urls;
  private final Optional<ClientTls> tls;
  private final List<Node> nodes;
  private final Executor probes = Executors.newCachedThreadPool(Nodes::probeThread);
  private int turn;

  /**
   * @param urls at least one, all of the same ledger
   * @param tls certificates for https; empty for those of the JDK
   */
  public Nodes(List<URI> urls, Optional<ClientTls> tls) {
    this.urls = List.copyOf(urls);
    this.tls = tls;
    this.nodes = urls.size() == 1 ? List.of() : urls.stream().map(Node::new).toList();
  }

  public List<URI> urls() {
    return urls;
  }

  /** The URL for the next request. It does not block. */
  public URI next() {
    return nodes.isEmpty() ? urls.get(0) : nextOfSeveral();
  }

  private synchronized URI nextOfSeveral() {
    State best = State.SILENT;
    for (Node node : nodes) {
      if (node.health.beginProbe(nowMs())) {
        probes.execute(() -> node.probe(PROBE_TIMEOUT));
      }
      best = node.state.compareTo(best) < 0 ? node.state : best;
    }
    do {
      turn = (turn + 1) % nodes.size();
    } while (nodes.get(turn).state != best);
    return nodes.get(turn).url;
  }

  /** Probes every node and waits, so that the first requests avoid one that is already down. */
  public void probe() {
    nodes.stream()
        .map(node -> CompletableFuture.runAsync(() -> node.probe(CHECK_TIMEOUT), probes))
        .toList()
        .forEach(CompletableFuture::join);
  }

  /** A client for each URL, for requests that are not measured. */
  public List<ApiClient> clients(Optional<RequestSigner> signer) {
    return urls.stream()
        .map(url -> LedgerClient.connect(List.of(url), signer, tls, CHECK_TIMEOUT))
        .toList();
  }

  /**
   * Checks that several URLs serve one ledger.
   *
   * @return a sentence for each URL that could not be checked
   * @throws IllegalArgumentException if two belong to different clusters
   */
  public List<String> checkIdentity(Optional<RequestSigner> signer) {
    List<String> problems = new ArrayList<>();
    URI first = null;
    String cluster = null;
    for (ApiClient client : nodes.isEmpty() ? List.<ApiClient>of() : clients(signer)) {
      try {
        String id = client.get("/v1/identity").path("cluster_id").asText();
        if (first == null) {
          first = client.base();
          cluster = id;
        } else if (!id.equals(cluster)) {
          throw new IllegalArgumentException(
              first
                  + " and "
                  + client.base()
                  + " serve different ledgers: list nodes of one cluster");
        }
      } catch (TallystickException failure) {
        problems.add(client.base() + " gets load only once it is ready: " + failure.getMessage());
      }
    }
    return problems;
  }

  private static long nowMs() {
    return TimeUnit.NANOSECONDS.toMillis(System.nanoTime());
  }

  private static Thread probeThread(Runnable work) {
    Thread thread = new Thread(work, "probe-node");
    thread.setDaemon(true);
    return thread;
  }

  /** Its health and state are guarded by the enclosing object. */
  private final class Node {
    private final URI url;
    private final ApiClient client;
    private final NodeHealth health = new NodeHealth();
    private State state = State.READY;

    Node(URI url) {
      this.url = url;
      this.client = LedgerClient.connect(List.of(url), Optional.empty(), tls, CHECK_TIMEOUT);
    }

    void probe(Duration timeout) {
      State found;
      try {
        int status = client.forward("/health/ready", Map.of(), Optional.empty(), timeout).status();
        // A proxy may hide this path, and still pass on the load.
        found = status < SERVER_ERROR ? State.READY : State.RESPONDING;
      } catch (IOException noResponse) {
        found = State.SILENT;
      }
      synchronized (Nodes.this) {
        state = found;
        health.endProbe(found == State.READY, nowMs());
      }
    }
  }
}
