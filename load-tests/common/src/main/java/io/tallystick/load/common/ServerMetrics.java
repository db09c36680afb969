package io.tallystick.load.common;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Retries;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The metrics of a server's nodes at one moment. */
public record ServerMetrics(List<Node> nodes) {
  /**
   * @param metrics without series if there is a problem
   * @param problem why {@code /metrics} could not be read; empty if it was
   */
  public record Node(String url, MetricsText metrics, String problem) {
    public static Node of(String url, String text) {
      return new Node(url, new MetricsText(text), "");
    }

    public static Node unread(String url, String problem) {
      return new Node(url, new MetricsText(""), problem);
    }
  }

  public ServerMetrics {
    nodes = List.copyOf(nodes);
  }

  /**
   * Reads all nodes at the same time, so that a silent one does not delay the others' readings. A
   * node that cannot be read is returned with its problem, and is not retried: a late reading would
   * be of another moment.
   *
   * @param clients one for each node, each with a single URL; their timeouts bound the wait
   */
  public static ServerMetrics read(List<ApiClient> clients) {
    List<CompletableFuture<Node>> readings =
        clients.stream()
            .map(client -> CompletableFuture.supplyAsync(() -> node(client), ServerMetrics::start))
            .toList();
    return new ServerMetrics(readings.stream().map(CompletableFuture::join).toList());
  }

  private static void start(Runnable reading) {
    Thread thread = new Thread(reading, "read-metrics");
    thread.setDaemon(true);
    thread.start();
  }

  private static Node node(ApiClient client) {
    String url = client.base().toString();
    try {
      byte[] text = client.askingAgain(Retries.of(0)).getBytes("/metrics", "text/plain");
      return Node.of(url, new String(text, StandardCharsets.UTF_8));
    } catch (TallystickException failure) {
      boolean refused =
          failure.kind() == ErrorKind.FORBIDDEN || failure.kind() == ErrorKind.UNAUTHENTICATED;
      return Node.unread(
          url,
          refused
              ? "access to /metrics was refused ("
                  + failure.code()
                  + "); it requires a key with the role auditor"
              : "/metrics could not be read: " + failure.getMessage().replaceAll("\\.$", ""));
    }
  }
}
