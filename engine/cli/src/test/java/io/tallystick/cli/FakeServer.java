package io.tallystick.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.tallystick.api.decode.AnnotatedTransfers;
import io.tallystick.client.ApiClient;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetSocketAddress;
import java.net.URLDecoder;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A small fake server with the responses of the HTTP API and a few rules. It stores ledgers,
 * accounts and transfers, and can simulate failures. Each body of transfers is one batch.
 */
public final class FakeServer implements AutoCloseable {
  static final long T0 = FakeBooks.T0;

  private static final Set<String> PARAMETERS =
      Set.of("at", "after", "code", "ledger", "limit", "cursor");
  private static final String PROOFS = "/proof";
  private static final ObjectMapper MAPPER = new ObjectMapper();

  /** Failure of a request, before or after it takes effect. */
  public enum Failure {
    BUSY_429,
    UNAVAILABLE_503,
    /** Takes effect, then reports an unknown outcome. */
    UNKNOWN_504,
    /** Takes effect, then closes the connection. */
    BROKEN
  }

  private final HttpServer http;
  private final ExecutorService threads = Executors.newCachedThreadPool();
  private final FakeBooks books = new FakeBooks();
  private final Map<String, JsonNode> canned = new HashMap<>();

  /** Failures of the next bodies of transfers. */
  public final Deque<Failure> failures = new ArrayDeque<>();

  /** How many of the next reads of batches fail. */
  public int silentReads;

  /** Which of the next reads of batches reach a node that has not sealed them yet. */
  public final Deque<Boolean> lateReads = new ArrayDeque<>();

  /** Number of rows of each received body of transfers, including failed ones. */
  public final List<Integer> bodyRows = new ArrayList<>();

  /** Requested paths, with their queries. */
  public final List<String> asked = new ArrayList<>();

  /** Response to status requests, unless null. */
  public volatile FakeAnswer status;

  private FakeServer() throws IOException {
    http = HttpServer.create(new InetSocketAddress("127.0.0.1", 0), 0);
    http.setExecutor(threads);
    http.createContext("/", this::handle);
    http.start();
  }

  public static FakeServer start() {
    try {
      return new FakeServer();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  public String url() {
    return "http://127.0.0.1:" + http.getAddress().getPort();
  }

  /** Returns this response to all requests for proofs. */
  public synchronized void answerProofs(JsonNode json) {
    canned.put(PROOFS, json);
  }

  /** Ids of the transfers in the order in which they took effect. */
  public synchronized List<Id> settledIds() {
    return List.copyOf(books.transfers.keySet());
  }

  public synchronized int accountCount() {
    return books.accounts.size();
  }

  /** The current state of an account. */
  public synchronized ObjectNode account(String id) {
    return books.accounts.get(Id.parse(id, Id.OPERATOR)).deepCopy();
  }

  public synchronized ObjectNode transfer(String id) {
    return books.transfers.get(Id.parse(id, Id.OPERATOR)).deepCopy();
  }

  @Override
  public void close() {
    http.stop(0);
    threads.shutdownNow();
  }

  private void handle(HttpExchange exchange) throws IOException {
    byte[] body = exchange.getRequestBody().readAllBytes();
    try {
      FakeAnswer answer;
      synchronized (this) {
        asked.add(exchange.getRequestURI().toString());
        answer = respond(exchange, body);
      }
      if (answer == null) {
        exchange.close();
        return;
      }
      if (answer.status() == 429 || answer.status() == 503) {
        exchange.getResponseHeaders().add("Retry-After", "1");
      }
      exchange.getResponseHeaders().add("Content-Type", answer.type());
      exchange.sendResponseHeaders(
          answer.status(), answer.bytes().length == 0 ? -1 : answer.bytes().length);
      exchange.getResponseBody().write(answer.bytes());
      exchange.close();
    } catch (RuntimeException e) {
      exchange.sendResponseHeaders(500, -1);
      exchange.close();
    }
  }

  private FakeAnswer respond(HttpExchange exchange, byte[] body) throws IOException {
    String path = exchange.getRequestURI().getRawPath();
    if (path.endsWith(PROOFS) && canned.containsKey(PROOFS)) {
      return FakeAnswer.json(canned.get(PROOFS));
    }
    boolean post = exchange.getRequestMethod().equals("POST");
    String[] parts = path.substring(1).split("/");
    String what = parts.length > 1 ? parts[1] : "";
    String id = parts.length > 2 ? URLDecoder.decode(parts[2], StandardCharsets.UTF_8) : null;
    String of = parts.length > 3 ? parts[3] : null;
    Map<String, String> query = query(exchange.getRequestURI().getRawQuery());
    if (what.equals("batches") && silentReads > 0) {
      silentReads--;
      return FakeAnswer.problem(503, "read_timed_out", null, null, "not answered in time");
    }
    if (what.equals("batches") && Boolean.TRUE.equals(lateReads.poll())) {
      return id == null
          ? FakeAnswer.json(MAPPER.readTree("{\"batches\":[]}"))
          : FakeAnswer.problem(404, "batch_not_found", "path", id, "nothing of this number exists");
    }
    return switch (what) {
      case "status" -> status == null ? FakeAnswer.json(books.status()) : status;
      case "ledgers" ->
          post ? books.declare(MAPPER.readTree(body)) : FakeAnswer.json(books.ledgerList());
      case "accounts" ->
          post ? books.createAll(MAPPER.readTree(body)) : books.accounts(id, of, query);
      case "transfers" -> post ? submit(exchange, body) : books.transferOf(id);
      case "batches" -> id == null ? FakeAnswer.json(books.batchList(query)) : books.batch(id, of);
      default -> FakeAnswer.problem(404, "not_found", null, null, "nothing is here");
    };
  }

  private static Map<String, String> query(String raw) {
    Map<String, String> query = new HashMap<>();
    for (String pair : raw == null ? new String[0] : raw.split("&")) {
      int equals = pair.indexOf('=');
      String name = equals < 0 ? pair : pair.substring(0, equals);
      if (!PARAMETERS.contains(name)) {
        throw new IllegalArgumentException("unknown parameter '" + name + "'");
      }
      query.put(name, URLDecoder.decode(pair.substring(equals + 1), StandardCharsets.UTF_8));
    }
    return query;
  }

  private FakeAnswer submit(HttpExchange exchange, byte[] body) throws IOException {
    String type = exchange.getRequestHeaders().getFirst("Content-Type");
    boolean binary = type.startsWith("application/vnd.");
    byte[] records =
        switch (type) {
          case ApiClient.TRANSFERS_TYPE -> body;
          case ApiClient.ANNOTATED_TYPE ->
              AnnotatedTransfers.read(body, Submitter.NOBODY).records();
          default -> records(MAPPER.readTree(body));
        };
    int rows = records.length / TransferRequest.BYTES;
    bodyRows.add(rows);
    Failure failure = failures.poll();
    if (failure == Failure.BUSY_429) {
      return FakeAnswer.problem(429, "busy", null, null, "too many bodies");
    }
    if (failure == Failure.UNAVAILABLE_503) {
      return FakeAnswer.problem(503, "journal_backlog_full", null, null, "the journal is behind");
    }
    int[] results = books.settle(records, rows);
    if (failure == Failure.UNKNOWN_504) {
      return FakeAnswer.problem(504, "outcome_unknown", null, null, "the fate is not known");
    }
    if (failure == Failure.BROKEN) {
      return null;
    }
    return binary ? binaryAnswer(results) : jsonAnswer(MAPPER.readTree(body), results);
  }

  private static byte[] records(JsonNode rows) {
    byte[] records = new byte[rows.size() * TransferRequest.BYTES];
    for (int i = 0; i < rows.size(); i++) {
      JsonNode row = rows.get(i);
      int at = i * TransferRequest.BYTES;
      Id id = Id.parse(row.path("id").asText(), Id.OPERATOR);
      Id debit = Id.parse(row.path("debit_account_id").asText(), Id.OPERATOR);
      Id credit = Id.parse(row.path("credit_account_id").asText(), Id.OPERATOR);
      TransferRequest.id(records, at, id.high(), id.low());
      TransferRequest.debitAccountId(records, at, debit.high(), debit.low());
      TransferRequest.creditAccountId(records, at, credit.high(), credit.low());
      TransferRequest.amount(records, at, row.path("amount").asLong());
      JsonNode ledger = row.path("ledger");
      TransferRequest.ledger(
          records, at, ledger.isNumber() ? ledger.asInt() : FakeBooks.ISO.get(ledger.asText()));
      TransferRequest.code(records, at, row.path("code").asInt());
      TransferRequest.userData32(records, at, row.path("user_data_32").asInt());
    }
    return records;
  }

  private static FakeAnswer binaryAnswer(int[] results) {
    ByteArrayOutputStream out = new ByteArrayOutputStream();
    for (int row = 0; row < results.length; row++) {
      if (results[row] != 0) {
        out.writeBytes(
            ByteBuffer.allocate(16)
                .order(ByteOrder.LITTLE_ENDIAN)
                .putInt(row)
                .putInt(results[row])
                .putLong(T0)
                .array());
      }
    }
    return new FakeAnswer(200, "application/vnd.tallystick.results", out.toByteArray());
  }

  private static FakeAnswer jsonAnswer(JsonNode rows, int[] results) {
    ArrayNode answer = JsonNodeFactory.instance.arrayNode();
    for (int i = 0; i < results.length; i++) {
      answer
          .addObject()
          .put("id", rows.get(i).path("id").asText())
          .put("result", TransferResult.of(results[i]).wireName())
          .put("timestamp", Long.toString(T0));
    }
    return FakeAnswer.json(answer);
  }
}
