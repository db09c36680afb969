package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cli.Main;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodePeers;
import io.tallystick.config.NodeRole;
import io.tallystick.node.RunningNode;
import io.tallystick.node.launch.EmbeddedLauncher;
import io.tallystick.options.Console;
import io.tallystick.protocol.key.SigningKey;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.Objects;
import org.awaitility.Awaitility;

/**
 * A real node, accessed over its socket.
 *
 * <pre>{@code
 * try (TestNode node = TestNode.in(folder.resolve("data")).signed().launch()) {
 *   SignedClient bank = node.banks().participant("bank-a", "submit", "read");
 * }
 * }</pre>
 */
public final class TestNode implements AutoCloseable {
  public static final HttpClient HTTP = HttpClient.newHttpClient();

  private final RunningNode node;
  private final Path data;
  private final HttpClient http;

  /** Null unless it requires signed requests. */
  private final SigningKey operator;

  TestNode(RunningNode node, Path data, HttpClient http, SigningKey operator) {
    this.node = node;
    this.data = data;
    this.http = http;
    this.operator = operator;
  }

  /** Begins the setup of a node with this data folder. */
  public static NodeSetup in(Path data) {
    return new NodeSetup(data);
  }

  /** Begins the setup of a gateway that forwards everything to ledger nodes over HTTP. */
  public static NodeSetup relayTo(URI... ledgers) {
    NodeSetup gateway = new NodeSetup(Path.of("target", "gateway-without-data"));
    for (int i = 0; i < ledgers.length; i++) {
      gateway.set("gateway.ledger-urls." + i, ledgers[i]);
    }
    return gateway.place(new NodeOptions.Place(101, NodeRole.GATEWAY, NodePeers.NONE, false, null));
  }

  /** The same node, accessed with another client. */
  public TestNode with(HttpClient client) {
    return new TestNode(node, data, client, operator);
  }

  public URI url() {
    return node.url();
  }

  public Path data() {
    return data;
  }

  /** Requests of the first operator of a {@link NodeSetup#signed} node. */
  public SignedClient operator() {
    return new SignedClient(url(), Objects.requireNonNull(operator, "the node is not signed"));
  }

  /** Creates participants and their keys. */
  public SignedBanks banks() {
    return new SignedBanks(operator());
  }

  /** The Java client, as the operator if requests are signed; the caller closes it. */
  public LedgerClient ledger() {
    return operator == null ? LedgerClient.connect(ClientOptions.of(url())) : operator().ledger();
  }

  boolean isEmbedded() {
    return !(node instanceof LaunchedNode);
  }

  /** The process of a {@link NodeSetup#launch launched} node, to kill it or to read its log. */
  public Running process() {
    if (node instanceof LaunchedNode launched) {
      return launched.process();
    }
    throw new IllegalStateException("the node is embedded");
  }

  /** Runs a command of the engine in this process; {@link Launcher} takes a second longer. */
  public static Ran command(String... arguments) {
    StringWriter out = new StringWriter();
    StringWriter err = new StringWriter();
    Console console = new Console(new PrintWriter(out), new PrintWriter(err), false);
    int exitCode = new Main(console, EmbeddedLauncher::new).run(arguments);
    return new Ran(exitCode, out.toString(), err.toString());
  }

  /** Runs a client command against this node. */
  public Ran client(String... arguments) {
    String[] all = java.util.Arrays.copyOf(arguments, arguments.length + 2);
    all[arguments.length] = "--url";
    all[arguments.length + 1] = url().toString();
    return command(all);
  }

  public HttpResponse<String> get(String path) throws IOException, InterruptedException {
    return send(HttpRequest.newBuilder(url().resolve(path)).build());
  }

  /** The document of {@code /v1/status}. */
  public JsonNode status() throws IOException, InterruptedException {
    return SignedClient.json(operator == null ? get("/v1/status") : operator().get("/v1/status"));
  }

  /** Waits until Cassandra has all batches that have settled by now. */
  public void awaitJournalled() throws IOException, InterruptedException {
    long settled = status().required("settled_height").asLong();
    Awaitility.await()
        .untilAsserted(
            () -> {
              JsonNode status = status();
              assertThat(status.path("journalled_height").asLong())
                  .as("%s", status)
                  .isPositive()
                  .isGreaterThanOrEqualTo(settled);
            });
  }

  public HttpResponse<String> post(String path, String json)
      throws IOException, InterruptedException {
    return send(posting(path, json));
  }

  private HttpRequest posting(String path, String json) {
    return HttpRequest.newBuilder(url().resolve(path))
        .header("Content-Type", "application/json")
        .POST(HttpRequest.BodyPublishers.ofString(json))
        .build();
  }

  /** Creates the rows of a body, and repeats it with the same ids until the outcome is known. */
  public void create(String path, String json) throws IOException, InterruptedException {
    HttpRequest request = posting(path, json);
    HttpResponse<String> answer =
        Patience.fate(() -> http.send(request, HttpResponse.BodyHandlers.ofString()));
    assertThat(answer.statusCode()).as(answer.body()).isEqualTo(200);
    assertThat(answer.body()).containsPattern("\"result\":\"(created|exists)\"");
  }

  private HttpResponse<String> send(HttpRequest request) throws IOException, InterruptedException {
    return Patience.answer(() -> http.send(request, HttpResponse.BodyHandlers.ofString()));
  }

  /** As {@link RunningNode#awaitStop}. */
  public int awaitStop() throws InterruptedException {
    return node.awaitStop();
  }

  @Override
  public void close() {
    node.close();
  }
}
