package io.tallystick.cli.cluster;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Simulates a node in its own process: serves {@code /v1/status}, and the lowest running node leads
 * if there is a majority. It only uses the JDK, so that it starts quickly.
 */
public final class FakeNode {
  private FakeNode() {}

  public static void main(String[] arguments) throws IOException {
    List<String> line = Arrays.asList(arguments);
    int node = Integer.parseInt(after(line, "--node"));
    int port = Integer.parseInt(after(line, "--port"));
    if (node == Integer.getInteger("fake.fails", 0)) {
      System.err.println("ERROR this node was told to fail");
      System.exit(Integer.getInteger("fake.exit", 10));
    }
    List<Integer> others = new ArrayList<>();
    for (String peer : after(line, "--peers").split(",")) {
      int other = Integer.parseInt(peer.substring(0, peer.indexOf('=')));
      if (other != node) {
        others.add(port - node + other);
      }
    }
    HttpServer http = HttpServer.create(new InetSocketAddress("127.0.0.1", port), 0);
    http.createContext("/", exchange -> answer(exchange, node, port, others));
    http.start();
    System.err.println("node " + node + " serves, told " + line);
  }

  private static String after(List<String> line, String option) {
    return line.get(line.indexOf(option) + 1);
  }

  private static void answer(HttpExchange exchange, int node, int port, List<Integer> others)
      throws IOException {
    boolean status = exchange.getRequestURI().getPath().equals("/v1/status");
    List<Integer> living = others.stream().filter(FakeNode::lives).toList();
    boolean majority = 2 * (living.size() + 1) > others.size() + 1;
    String role =
        majority && living.stream().allMatch(other -> other > port) ? "leader" : "follower";
    byte[] body =
        (status
                ? """
                {"ready":%s,"node":"%d","role":"%s","term":1,"settled_height":7,"applied_height":7,
                "sealed_height":7,"sealed_hash":"%s","journalled_height":0,"journal":"off",
                "journal_lag_batches":0,"journal_lag_bytes":0,"version":"test","group":"main",
                "epoch":1,"records":7,"accounts":0,"open_pending_transfers":0,"timestamp":"0",
                "time":"1970-01-01T00:00:00Z","clock_behind_ns":0,"heap_used_bytes":0,
                "index_off_heap_bytes":0}\
                """
                    .formatted(majority, node, role, "ab".repeat(32))
                : "{\"status\":404,\"code\":\"not_found\",\"detail\":\"nothing is here\"}")
            .getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().add("Content-Type", "application/json");
    exchange.sendResponseHeaders(status ? 200 : 404, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  private static boolean lives(int port) {
    try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), port)) {
      return socket.isConnected();
    } catch (IOException nobody) {
      return false;
    }
  }
}
