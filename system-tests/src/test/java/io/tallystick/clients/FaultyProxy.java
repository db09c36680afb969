package io.tallystick.clients;

import com.fasterxml.jackson.databind.JsonNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.system.SignedClient;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Queue;
import java.util.concurrent.Callable;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** A load balancer in front of a node. It fails as scripted; clients/cases has the actions. */
final class FaultyProxy implements AutoCloseable {
  private static final String JSON = "application/json";

  /** The API is also served under this path. */
  static final String PREFIX = "/ledger";

  private final URI node;
  private final HttpServer server;
  private final Queue<JsonNode> script = new ConcurrentLinkedQueue<>();
  private final AtomicInteger requests = new AtomicInteger();
  private volatile Callable<HttpResponse<String>> kept;
  private volatile String readiness = "ready";

  // Confined to the server's one thread.
  private Held held;
  private int probesWhileHeld;

  private record Held(HttpExchange exchange, String response) {}

  FaultyProxy(URI node) throws IOException {
    this.node = node;
    server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    server.createContext("/v1/", this::handle);
    server.createContext(PREFIX + "/v1/", this::handle);
    server.createContext("/health/ready", this::probed);
    server.createContext(PREFIX + "/health/ready", probe -> respond(probe, 200, JSON, "{}"));
    server.start();
  }

  URI url() {
    return URI.create("http://127.0.0.1:" + server.getAddress().getPort());
  }

  /** Sets the actions for the next requests, and resets the count of requests. */
  void script(Iterable<JsonNode> actions) {
    script.clear();
    actions.forEach(script::add);
    requests.set(0);
  }

  void readiness(String state) {
    readiness = state;
  }

  int requests() {
    return requests.get();
  }

  /** Forwards the request of the last action with {@code keep}, and returns the node's status. */
  int forwardKept() throws Exception {
    return kept.call().statusCode();
  }

  /** Serves an empty page at {@code /page/}, and the modules of a folder beside it. */
  void servePage(Path modules) {
    server.createContext(
        "/page/",
        exchange -> {
          String name = exchange.getRequestURI().getPath().substring("/page/".length());
          if (name.isEmpty()) {
            respond(exchange, 200, "text/html", "<!doctype html><title>client</title>");
          } else {
            respond(exchange, 200, "text/javascript", Files.readString(modules.resolve(name)));
          }
        });
  }

  private void probed(HttpExchange probe) throws IOException {
    if (!readiness.equals("silent")) {
      respond(probe, readiness.equals("ready") ? 200 : 503, JSON, "{}");
    }
    if (held != null && ++probesWhileHeld == 2) {
      respond(held.exchange, 200, JSON, held.response);
      held = null;
    }
  }

  private void handle(HttpExchange exchange) throws IOException {
    requests.incrementAndGet();
    byte[] body = exchange.getRequestBody().readAllBytes();
    JsonNode action = script.poll();
    String written = exchange.getRequestURI().toString().replaceFirst("^" + PREFIX, "");
    // A slash in the query stays encoded.
    String target =
        action != null && action.has("decode")
            ? written.replaceAll("(?<!\\?.{0,999})%2F", "/")
            : written;
    if (action == null || !(action.has("status") || action.has("fault"))) {
      HttpResponse<String> response = forward(exchange, target, body);
      respond(exchange, response.statusCode(), JSON, response.body());
      return;
    }
    if (action.has("keep")) {
      kept = () -> forward(exchange, target, body);
    }
    String ofNode = action.has("forward") ? forward(exchange, target, body).body() : "";
    switch (action.path("fault").asText()) {
      case "close" -> exchange.close();
      case "cut" -> {
        sendHalf(exchange, ofNode);
        throw new IOException("makes the server close the connection");
      }
      case "freeze" -> sendHalf(exchange, ofNode);
      case "until_probed" -> {
        held = new Held(exchange, ofNode);
        probesWhileHeld = 0;
      }
      case "stall" -> {}
      default -> replace(exchange, action);
    }
  }

  private static void sendHalf(HttpExchange exchange, String text) throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.sendResponseHeaders(200, body.length);
    exchange.getResponseBody().write(body, 0, body.length / 2);
    exchange.getResponseBody().flush();
  }

  private static void replace(HttpExchange exchange, JsonNode action) throws IOException {
    int status = action.required("status").asInt();
    if (action.has("retry_after")) {
      exchange.getResponseHeaders().set("Retry-After", action.get("retry_after").asText());
    }
    if (action.has("code")) {
      String problem = "{\"status\":%d,\"code\":%s}".formatted(status, action.get("code"));
      respond(exchange, status, "application/problem+json", problem);
    } else {
      respond(exchange, status, "text/html", action.required("body").asText());
    }
  }

  private HttpResponse<String> forward(HttpExchange exchange, String target, byte[] body)
      throws IOException {
    Map<String, List<String>> received = exchange.getRequestHeaders();
    Map<String, String> headers =
        Stream.of("Accept", "Content-Digest", "Signature", "Signature-Input")
            .filter(received::containsKey)
            .collect(Collectors.toMap(name -> name, name -> received.get(name).get(0)));
    String method = exchange.getRequestMethod();
    try {
      return SignedClient.send(node, method, target, JSON, body.length == 0 ? null : body, headers);
    } catch (InterruptedException interrupted) {
      Thread.currentThread().interrupt();
      throw new IOException(interrupted);
    }
  }

  private static void respond(HttpExchange exchange, int status, String type, String text)
      throws IOException {
    byte[] body = text.getBytes(StandardCharsets.UTF_8);
    exchange.getResponseHeaders().set("Content-Type", type);
    exchange.sendResponseHeaders(status, body.length);
    exchange.getResponseBody().write(body);
    exchange.close();
  }

  @Override
  public void close() {
    server.stop(0);
  }
}
