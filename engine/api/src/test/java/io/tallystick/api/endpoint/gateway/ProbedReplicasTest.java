package io.tallystick.api.endpoint.gateway;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;

import akka.actor.ActorSystem;
import com.sun.net.httpserver.HttpServer;
import com.typesafe.config.ConfigFactory;
import io.tallystick.api.client.ReplicaClient;
import io.tallystick.api.http.ApiSettings;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import scala.concurrent.Await;
import scala.concurrent.duration.Duration;

/** The ledger node that a gateway tries first, depending on the nodes' own status. */
class ProbedReplicasTest {
  private static final int REQUESTS = 12;

  private final ActorSystem system =
      ActorSystem.create(
          "probed-replicas-test",
          ConfigFactory.parseString("akka.loglevel=WARNING, akka.stdout-loglevel=WARNING")
              .withFallback(ConfigFactory.load()));
  private final ReplicaClient client =
      new ReplicaClient(system, ApiSettings.development(0), false, Optional.empty());
  private final List<Node> nodes = new ArrayList<>();

  /** The part of a ledger node that a gateway reads. */
  private static final class Node {
    final HttpServer http;
    final Set<InetSocketAddress> callers = ConcurrentHashMap.newKeySet();
    volatile String role;
    volatile boolean hasForgottenCallers;

    Node(String role) throws IOException {
      this.role = role;
      http = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
      http.createContext(
          "/health/ready",
          exchange -> {
            if (!callers.add(exchange.getRemoteAddress()) && hasForgottenCallers) {
              return;
            }
            // A ledger node confirms that it closes a connection.
            if ("close".equals(exchange.getRequestHeaders().getFirst("Connection"))) {
              exchange.getResponseHeaders().set("Connection", "close");
            }
            String now = this.role;
            byte[] body =
                ("{\"status\":\"ready\",\"role\":\"" + now + "\"}")
                    .getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(now.isEmpty() ? 503 : 200, body.length);
            exchange.getResponseBody().write(body);
            exchange.close();
          });
      http.start();
    }

    URI url() {
      return URI.create("http://127.0.0.1:" + http.getAddress().getPort());
    }
  }

  private ProbedReplicas replicas(boolean leaderFirst, String... roles) throws IOException {
    for (String role : roles) {
      nodes.add(new Node(role));
    }
    return ProbedReplicas.start(
        system, client, nodes.stream().map(Node::url).toList(), leaderFirst);
  }

  @AfterEach
  void stop() throws Exception {
    client.threads().shutdownGracefully(0, 5, TimeUnit.SECONDS).sync();
    Await.ready(system.terminate(), Duration.create(20, TimeUnit.SECONDS));
    nodes.forEach(node -> node.http.stop(0));
  }

  private static Set<URI> askedFirst(ProbedReplicas replicas) {
    Set<URI> first = new HashSet<>();
    for (int i = 0; i < REQUESTS; i++) {
      first.add(replicas.inOrder().get(0));
    }
    return first;
  }

  private int probe(Node node) {
    return client.probe(node.url()).toCompletableFuture().join().status();
  }

  @Test
  void sixtyProbesShareAConnectionWhetherOrNotTheNodeIsReady() throws IOException {
    Node node = new Node("leader");
    nodes.add(node);
    for (int pairs = 0; pairs < 30; pairs++) {
      node.role = "leader";
      assertThat(probe(node)).isEqualTo(200);
      node.role = "";
      assertThat(probe(node)).isEqualTo(503);
    }
    assertThat(node.callers).hasSize(1);

    probe(node);
    assertThat(node.callers).hasSize(2);
  }

  @Test
  void aForgottenConnectionFailsOnlyOneProbe() throws IOException {
    Node node = new Node("leader");
    nodes.add(node);
    probe(node);
    node.hasForgottenCallers = true;

    assertThatThrownBy(() -> probe(node)).hasMessageContaining("no response after");
    assertThat(probe(node)).isEqualTo(200);
  }

  @Test
  void theLeaderIsAskedFirstWhoeverItIs() throws Exception {
    try (ProbedReplicas replicas = replicas(true, "follower", "leader", "follower")) {
      await().until(() -> askedFirst(replicas).equals(Set.of(nodes.get(1).url())));
      assertThat(replicas.inOrder()).hasSize(3);
      assertThat(replicas.anyReady()).isTrue();

      nodes.get(1).role = "";
      nodes.get(2).role = "leader";
      await().until(() -> askedFirst(replicas).equals(Set.of(nodes.get(2).url())));
      await().until(() -> replicas.inOrder().get(2).equals(nodes.get(1).url()));
    }
  }

  @Test
  void thoseThatAreReadyTakeTurnsWhereWorkIsToBeSpread() throws Exception {
    try (ProbedReplicas replicas = replicas(false, "follower", "leader", "")) {
      Set<URI> ready = Set.of(nodes.get(0).url(), nodes.get(1).url());
      await().until(() -> askedFirst(replicas).equals(ready));
      assertThat(replicas.inOrder()).hasSize(3).last().isEqualTo(nodes.get(2).url());
    }
  }
}
