package io.tallystick.cli.cluster;

import io.tallystick.api.status.StatusDocument;
import io.tallystick.base.DaemonThreads;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.error.ClientError;
import io.tallystick.ledger.error.LedgerError;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Queries the status of all nodes in parallel, so a hanging node delays no other. */
public final class ClusterProbe implements AutoCloseable {
  /** Timeout for each node's response. */
  public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(2);

  private final Map<URI, LedgerClient> clients = new ConcurrentHashMap<>();
  private final ExecutorService threads =
      Executors.newCachedThreadPool(new DaemonThreads("cluster-probe"));

  private final Function<URI, ClientOptions> credentials;

  /**
   * @param credentials the options with which a node's URL is asked
   */
  public ClusterProbe(Function<URI, ClientOptions> credentials) {
    this.credentials = credentials;
  }

  /** The options for further requests to a node. */
  public ClientOptions options(URI node) {
    return credentials.apply(node);
  }

  /** A client that waits {@link #ANSWER_TIMEOUT} for the node. */
  private ApiClient api(URI node) {
    return clients
        .computeIfAbsent(
            node,
            url ->
                LedgerClient.connect(
                    options(url).retryFor(Duration.ZERO).answerWithin(ANSWER_TIMEOUT)))
        .api();
  }

  /**
   * Queries all nodes in the file.
   *
   * @throws TallystickException {@code signature_missing}, since no wait would end that refusal
   */
  public ClusterView look(ClusterFile file) {
    List<CompletableFuture<NodeView>> asked = new ArrayList<>();
    for (ClusterFile.Node node : file.nodes()) {
      asked.add(CompletableFuture.supplyAsync(() -> ask(node), threads));
    }
    return new ClusterView(asked.stream().map(CompletableFuture::join).toList());
  }

  private NodeView ask(ClusterFile.Node node) {
    boolean running = node.isRunning();
    long pid = running ? node.process().orElseThrow().pid() : 0;
    ApiClient api = api(node.url());
    try {
      return new NodeView(
          node.node(), node.url(), pid, StatusDocument.of(api.get("/v1/status")), "");
    } catch (TallystickException problem) {
      if (problem.is(LedgerError.SIGNATURE_MISSING)) {
        throw problem;
      }
      return new NodeView(node.node(), node.url(), pid, null, trouble(node, running, problem));
    }
  }

  private static String trouble(
      ClusterFile.Node node, boolean running, TallystickException problem) {
    if (!running) {
      return node.process().isEmpty() ? "not running" : "its process has ended";
    }
    return problem.is(ClientError.UNREACHABLE) ? "its port is closed" : problem.getMessage();
  }

  @Override
  public void close() {
    threads.shutdownNow();
    clients.values().forEach(LedgerClient::close);
  }
}
