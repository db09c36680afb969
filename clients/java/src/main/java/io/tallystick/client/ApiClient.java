package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import io.tallystick.client.http.ConnectionPool;
import io.tallystick.client.http.HttpRequest;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
import java.io.InputStream;
import java.net.URI;
import java.net.URLEncoder;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * HTTP client of a ledger. Each call is one request, which at most one node accepts. Every failure
 * is a {@code TallystickException} whose kind shows whether the request may have taken effect.
 * Thread-safe.
 */
public final class ApiClient {
  /** Content type of transfer request records of 128 bytes each. */
  public static final String TRANSFERS_TYPE = "application/vnd.tallystick.transfers";

  /** Content type of such records followed by notes. */
  public static final String ANNOTATED_TYPE = "application/vnd.tallystick.annotated-transfers";

  /** Timeout for connecting. */
  public static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(5);

  /** Default timeout for a response. */
  public static final Duration ANSWER_TIMEOUT = Duration.ofSeconds(60);

  static final String JSON_TYPE = "application/json";
  private static final int ACCEPTED = 202;
  private static final Pattern NAME_IN_PATH =
      Pattern.compile("(?<kind>/v1/[a-z]+)/(?<id>[^/?]+)(?<rest>/[^?]*)(\\?(?<query>.*))?");

  private final NodeList nodes;
  private final Signing signer;
  private final boolean participants;
  private final ConnectionPool pool;
  private final CallHeaders added;
  private final Duration answerTimeout;
  private final long requestTimeoutMs;
  private final Retries reads;

  /**
   * Creates a client for a server that requires no credentials.
   *
   * @param base such as {@code http://127.0.0.1:8080}
   */
  public ApiClient(URI base) {
    this(base, ANSWER_TIMEOUT);
  }

  /**
   * Creates a client for a server that requires no credentials.
   *
   * @param answerTimeout timeout for the response's headers, including at most {@link
   *     #CONNECT_TIMEOUT} for the connection, and again for its body
   */
  public ApiClient(URI base, Duration answerTimeout) {
    this(new NodeList(List.of(base)), answerTimeout);
  }

  private ApiClient(NodeList nodes, Duration answerTimeout) {
    this(
        nodes,
        new ConnectionPool(Optional.empty(), nodes.clockMs()),
        new CallHeaders(CallHeaders.NONE),
        answerTimeout,
        0,
        null,
        false,
        null);
  }

  /** Creates a client from a program's options. */
  static ApiClient of(ClientOptions options, NodeList nodes) {
    return new ApiClient(
        nodes,
        new ConnectionPool(options.tls(), nodes.clockMs()),
        new CallHeaders(options.headers()),
        options.answerTimeout(),
        0,
        signing(options).orElse(null),
        signing(options).isPresent() || options.certificateSpeaks(),
        null);
  }

  /** Returns the header fields for the first {@code length} bytes of a body, which may be null. */
  private interface Signing {
    Map<String, String> sign(String method, String target, byte[] body, int length);
  }

  private static Optional<Signing> signing(ClientOptions options) {
    return options
        .externalSigner()
        .<Signing>map(
            external ->
                (method, target, body, length) ->
                    external.sign(
                        method,
                        target,
                        Optional.ofNullable(body).map(all -> Arrays.copyOf(all, length))))
        .or(() -> options.signer().map(own -> own::sign));
  }

  private ApiClient(
      NodeList nodes,
      ConnectionPool pool,
      CallHeaders added,
      Duration answerTimeout,
      long requestTimeoutMs,
      Signing signer,
      boolean participants,
      Retries reads) {
    this.nodes = nodes;
    this.reads = reads;
    this.signer = signer;
    this.participants = participants;
    this.pool = pool;
    this.added = added;
    this.answerTimeout = answerTimeout;
    this.requestTimeoutMs = requestTimeoutMs;
  }

  /** Returns a copy that sends a deadline with every submission, in milliseconds. */
  public ApiClient withRequestTimeout(long deadlineMs) {
    return new ApiClient(
        nodes, pool, added, answerTimeout, deadlineMs, signer, participants, reads);
  }

  /** Returns a copy that retries reads while the server is unavailable. */
  public ApiClient askingAgain(Retries retries) {
    return new ApiClient(
        nodes, pool, added, answerTimeout, requestTimeoutMs, signer, participants, retries);
  }

  /** The server's URL; of several, the one in use. */
  public URI base() {
    return nodes.current();
  }

  /**
   * The URL of a node that responds now, for a request that the caller sends itself. A single URL
   * is returned without a request.
   */
  public URI findNode() {
    return nodes.search(this::identify);
  }

  /** Whether it authenticates as a participant, by signature or certificate. */
  public boolean asksForParticipant() {
    return participants;
  }

  /** Percent-encodes a path segment or query value, since names may contain {@code / : @}. */
  public static String encode(String text) {
    return URLEncoder.encode(text, StandardCharsets.UTF_8).replace("+", "%20");
  }

  /**
   * Sends a GET request.
   *
   * @param path with its query, such as {@code /v1/status}
   */
  public JsonNode get(String path) {
    return get(path, body -> Json.parse(body, base()));
  }

  /** The same without a tree of the response. */
  <T> T stream(String path, JsonStream.Reader<T> response) {
    return get(path, body -> JsonStream.read(body, base(), response));
  }

  private <T> T get(String path, Function<byte[], T> parse) {
    return reads == null ? parse.apply(read(path)) : reads.run(() -> parse.apply(read(path)));
  }

  private byte[] read(String path) {
    try {
      return read(path, JSON_TYPE);
    } catch (TallystickException refused) {
      if (refused.is(ProtocolError.PATH_AMBIGUOUS)) {
        return read(nameInQuery(path), JSON_TYPE);
      }
      throw refused;
    }
  }

  /**
   * The same path with the name in the query: {@code /v1/accounts/-/transfers?id=fees}. Servers
   * require this if the path could also denote the account {@code fees/transfers}.
   */
  static String nameInQuery(String path) {
    Matcher parts = NAME_IN_PATH.matcher(path);
    if (!parts.matches()) {
      return path;
    }
    String more = parts.group("query") == null ? "" : "&" + parts.group("query");
    return parts.group("kind") + "/-" + parts.group("rest") + "?id=" + parts.group("id") + more;
  }

  private byte[] read(String path, String type) {
    return send(Request.of("GET", path, type), false).body();
  }

  /** Reads a document other than JSON. */
  public byte[] getBytes(String path, String type) {
    return reads == null ? read(path, type) : reads.run(() -> read(path, type));
  }

  /** Submits JSON. */
  public JsonNode post(String path, JsonNode body) {
    return post(path, Json.bytes(body));
  }

  /**
   * Submits a JSON list of transfers, with the retries of {@link #askingAgain} if there are any.
   *
   * @throws TallystickException as {@link LedgerClient#submit}
   */
  public JsonNode postTransfers(JsonNode rows) {
    Delivery<JsonNode> delivery = deliver("/v1/transfers", rows);
    if (delivery.response().isArray()) {
      List<RowResult> results = new ArrayList<>();
      delivery.response().forEach(row -> results.add(RowResult.of(Json.text(row, "result"))));
      LateCopies.ofTransfers(results, delivery.followsLoss());
    }
    return delivery.response();
  }

  /** Submits JSON that can be repeated, with the retries of {@link #askingAgain}. */
  Delivery<JsonNode> deliver(String path, JsonNode body) {
    return reads == null
        ? new Delivery<>(post(path, body), false)
        : reads.deliver(() -> post(path, body));
  }

  /** Submits a serialised document. */
  JsonNode post(String path, byte[] bytes) {
    byte[] answer = send(Request.json(path, bytes), true).body();
    return Outcomes.afterSubmission(() -> Json.parse(answer, base()));
  }

  /** Sends a query that is too long for a path. Changes nothing. */
  public JsonNode ask(String path, JsonNode question) {
    return Json.parse(send(Request.json(path, Json.bytes(question)), false).body(), base());
  }

  <T> T ask(String path, JsonNode question, JsonStream.Reader<T> response) {
    return JsonStream.read(
        send(Request.json(path, Json.bytes(question)), false).body(), base(), response);
  }

  /**
   * Submits transfers as records.
   *
   * @param records {@code length} bytes from the beginning are sent
   * @return the rows that were not created; {@code waits_for_approvals} (UNPROCESSABLE) if they
   *     wait for approvals
   */
  public BinaryResults postRecords(byte[] records, int length) {
    return postRecords(TRANSFERS_TYPE, records, length);
  }

  /** The same for records followed by notes; docs/build/http.md describes the format. */
  public BinaryResults postAnnotatedRecords(byte[] body, int length) {
    return postRecords(ANNOTATED_TYPE, body, length);
  }

  private BinaryResults postRecords(String type, byte[] records, int length) {
    Reply response = postRecords(type, BinaryResults.ACCEPT, records, length);
    return Outcomes.afterSubmission(() -> BinaryResults.parse(response.body()));
  }

  Reply postRecords(String type, String accept, byte[] records, int length) {
    Map<String, String> headers = Map.of("Content-Type", type, "Accept", accept);
    Reply response = send(new Request("POST", "/v1/transfers", headers, records, length), true);
    if (response.status() == ACCEPTED) {
      throw waits();
    }
    return response;
  }

  /** The error if results were requested while transfers wait for approvals. */
  public static TallystickException waits() {
    return ClientError.WAITS_FOR_APPROVALS.error(
        "The transfers wait for approvals, see ./tallystick approval list.");
  }

  /** Sends a DELETE request. */
  public JsonNode delete(String path) {
    byte[] answer = send(Request.of("DELETE", path, JSON_TYPE), true).body();
    return Outcomes.afterSubmission(() -> Json.parse(answer, base()));
  }

  /**
   * Opens a stream of server-sent events.
   *
   * @param after the id of the last received event
   */
  InputStream openEvents(String path, String after) {
    Map<String, String> headers = Map.of("Accept", "text/event-stream", "Last-Event-ID", after);
    Request request = new Request("GET", path, headers, null, 0);
    CallLimits limits = limits(CallLimits.NEVER, CallLimits.RESEND_AFTER_MS);
    return onNode(node -> exchange(node, false, limits).open(signed(node, request)));
  }

  /**
   * Passes on a request that its sender has signed, to a node that responds now. It is neither
   * signed nor retried, and its response is returned whatever the status.
   *
   * @param body of a POST; empty for a GET
   * @throws IOException if that node sends no response; a POST may have taken effect
   */
  public Reply forward(
      String target, Map<String, String> headers, Optional<byte[]> body, Duration timeout)
      throws IOException {
    URI node = findNode();
    HttpRequest request =
        new HttpRequest(
            body.isPresent() ? "POST" : "GET",
            URI.create(node + target),
            withAdded(headers),
            ByteBuffer.wrap(body.orElse(new byte[0])));
    long ms = timeout.toMillis();
    CallLimits limits = new CallLimits(ms, ms, CallLimits.PROBE_AFTER_MS, CallLimits.NEVER);
    try {
      return exchange(node, body.isPresent(), limits).exchange(request);
    } catch (TallystickException lost) {
      throw new IOException(lost.getMessage(), lost);
    }
  }

  CallHeaders addedHeaders() {
    return added;
  }

  void closeConnections() {
    pool.close();
  }

  /**
   * Gives up a quiet connection early if the request can be sent again. {@link Retries} resends a
   * submission, since it must know of the lost copy. A read is resent here, and then has its whole
   * timeout, so that a slow one still ends.
   */
  private Reply send(Request request, boolean submits) {
    long resendAfterMs = Math.max(CallLimits.RESEND_AFTER_MS, 2 * requestTimeoutMs);
    if (submits) {
      return send(request, true, reads == null ? CallLimits.NEVER : resendAfterMs);
    }
    try {
      return send(request, false, resendAfterMs);
    } catch (TallystickException failure) {
      if (failure.getCause() instanceof Silence silence && !silence.isOfNode()) {
        return send(request, false, CallLimits.NEVER);
      }
      throw failure;
    }
  }

  private Reply send(Request request, boolean submits, long resendAfterMs) {
    CallLimits limits = limits(answerTimeoutMs(), resendAfterMs);
    Function<URI, Reply> attempt =
        node -> exchange(node, submits, limits).send(signed(node, request));
    return submits ? nodes.submit(this::identify, attempt) : onNode(attempt);
  }

  private <T> T onNode(Function<URI, T> attempt) {
    return nodes.onAnyNode(this::identify, attempt);
  }

  private CallLimits limits(long bodyMs, long resendAfterMs) {
    return new CallLimits(answerTimeoutMs(), bodyMs, CallLimits.PROBE_AFTER_MS, resendAfterMs);
  }

  private long answerTimeoutMs() {
    return TimeUnit.MILLISECONDS.convert(answerTimeout);
  }

  private NodeExchange exchange(URI node, boolean submits, CallLimits limits) {
    return new NodeExchange(pool, nodes.watch(), node, submits, limits);
  }

  /** The connect timeout also limits the wait for a stalled node. */
  private NodeIdentity identify(URI node) {
    nodes.watch().probeAvoided(pool);
    long limitMs = Math.min(answerTimeoutMs(), CONNECT_TIMEOUT.toMillis());
    CallLimits brief =
        new CallLimits(limitMs, limitMs, nodes.checkProbedAfterMs(), CallLimits.NEVER);
    Request request = Request.of("GET", NodeIdentity.PATH, JSON_TYPE);
    Reply reply = exchange(node, false, brief).send(signed(node, request));
    return NodeIdentity.of(Json.parse(reply.body(), node), node);
  }

  private HttpRequest signed(URI node, Request request) {
    Map<String, String> fields = withAdded(request.headers());
    if (requestTimeoutMs != 0) {
      fields.put("Request-Timeout", Long.toString(requestTimeoutMs));
    }
    if (signer != null) {
      // A proxy removes the base URL's path, and the node verifies the rest.
      fields.putAll(
          signer.sign(request.method(), request.target(), request.body(), request.length()));
    }
    URI url = URI.create(node + request.target());
    return new HttpRequest(request.method(), url, fields, request.content());
  }

  private Map<String, String> withAdded(Map<String, String> own) {
    Map<String, String> fields = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
    fields.putAll(added.current());
    fields.putAll(own);
    return fields;
  }
}
