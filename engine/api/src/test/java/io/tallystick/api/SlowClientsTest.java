package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Connections;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.Body;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.SocketException;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Slow, broken and abusive connections are closed and do not affect others. */
@Tag("ci")
final class SlowClientsTest {
  private static final long HEAD_TIMEOUT_MS = 3_000;
  private static final long BODY_TIMEOUT_MS = 3_000;
  private static final long PATIENCE_MS = 60_000;
  private static final int CONNECTIONS_MAX = 40;
  private static final int PART_BYTES = 24 << 10;
  private static final String ROW =
      "{\"id\":\"%s\",\"debit_account_id\":\"customer:1\",\"credit_account_id\":\"nostro:YZ\","
          + "\"amount\":\"5\",\"ledger\":\"EUR\",\"code\":1}";

  private final List<Socket> sockets = new ArrayList<>();
  private ServerUnderTest server;

  @BeforeEach
  void start() throws Exception {
    start(PATIENCE_MS, PATIENCE_MS);
  }

  private void start(long headTimeoutMs, long bodyTimeoutMs) throws Exception {
    server =
        new ServerUnderTest(
            ApiSettings.development(0)
                .withLimits(new ApiSettings.Limits(CONNECTIONS_MAX, 1 << 20, 4 << 20, 1_000, 100))
                .withTimeouts(
                    new ApiSettings.Timeouts(
                        PATIENCE_MS,
                        PATIENCE_MS,
                        500,
                        headTimeoutMs,
                        bodyTimeoutMs,
                        2 * PATIENCE_MS,
                        500)));
    server.addAccounts();
  }

  /** Only the tests of deadlines have short ones, so that a stall of the machine fails no other. */
  private void restartWith(long headTimeoutMs, long bodyTimeoutMs) throws Exception {
    server.close();
    start(headTimeoutMs, bodyTimeoutMs);
  }

  @AfterEach
  void stop() throws IOException {
    for (Socket socket : sockets) {
      socket.close();
    }
    server.close();
  }

  private Socket open(String bytes) throws IOException {
    Socket socket = server.socket();
    sockets.add(socket);
    write(socket, bytes);
    return socket;
  }

  private static void write(Socket socket, String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().flush();
  }

  private static String all(Socket socket) throws IOException {
    try {
      return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
    } catch (SocketException e) {
      return "reset";
    }
  }

  private String head(int contentLength) {
    return "POST /v1/transfers?balances=true HTTP/1.1\r\nHost: 127.0.0.1:"
        + server.port
        + "\r\nContent-Type: application/json\r\nContent-Length: "
        + contentLength
        + "\r\n\r\n";
  }

  private void othersAreServed(String id) throws Exception {
    assertThat(server.post("/v1/transfers", ROW.formatted(id)).statusCode()).isEqualTo(200);
  }

  @Test
  void a_head_that_comes_byte_by_byte_ends_at_its_deadline() throws Exception {
    restartWith(HEAD_TIMEOUT_MS, PATIENCE_MS);
    long start = System.nanoTime();
    Socket slow = open("GET /v1/status HTTP/1.1\r\nHost: 127.0.0.1:" + server.port + "\r\nX: ");
    CompletableFuture<String> answer =
        CompletableFuture.supplyAsync(
            () -> {
              try {
                return all(slow);
              } catch (IOException e) {
                return "closed";
              }
            });
    await()
        .atMost(Duration.ofSeconds(10))
        .pollInterval(Duration.ofMillis(50))
        .until(
            () -> {
              try {
                write(slow, "a");
              } catch (SocketException e) {
                return true;
              }
              return answer.isDone();
            });
    assertThat((System.nanoTime() - start) / 1_000_000).isGreaterThanOrEqualTo(HEAD_TIMEOUT_MS);
    othersAreServed("a");
  }

  @Test
  void a_connection_between_requests_is_not_under_the_heads_deadline() throws Exception {
    restartWith(HEAD_TIMEOUT_MS, PATIENCE_MS);
    String request = "GET /health/live HTTP/1.1\r\nHost: 127.0.0.1:" + server.port + "\r\n\r\n";
    Socket calm = open(request);
    readUntil(calm, "\"live\"}");
    long until = System.nanoTime() + Duration.ofMillis(2 * HEAD_TIMEOUT_MS).toNanos();
    await().atMost(Duration.ofMillis(PATIENCE_MS)).until(() -> System.nanoTime() > until);
    write(calm, request);
    readUntil(calm, "\"live\"}");
  }

  @Test
  void a_body_that_does_not_come_is_answered_408_and_never_enters() throws Exception {
    restartWith(PATIENCE_MS, BODY_TIMEOUT_MS);
    int before = server.engine.submitted.size();
    Socket slow = open(head(100) + "[{\"id\":");
    othersAreServed("b");
    String answer = all(slow);
    assertThat(answer).startsWith("HTTP/1.1 408 ").contains("\"body_timeout\"");
    assertThat(server.engine.submitted).hasSize(before + 1);
  }

  @Test
  void many_half_sent_bodies_hold_nobody_up() throws Exception {
    for (int i = 0; i < CONNECTIONS_MAX - 5; i++) {
      open(head(1_000_000) + "[".repeat(50_000));
    }
    for (int i = 0; i < 20; i++) {
      othersAreServed("c-" + i);
    }
  }

  @Test
  void a_client_that_closed_its_half_still_gets_its_answer() throws Exception {
    String row = ROW.formatted("h");
    Socket half = open(head(row.length()) + row);
    half.shutdownOutput();
    assertThat(all(half)).startsWith("HTTP/1.1 200 ").contains("\"created\"");
  }

  @Test
  void a_reset_in_mid_body_frees_the_connection_and_enters_nothing() throws Exception {
    int before = server.engine.submitted.size();
    for (int i = 0; i < 10; i++) {
      Socket rude = open(head(100_000) + "[".repeat(50_000));
      rude.setSoLinger(true, 0);
      rude.close();
    }
    othersAreServed("r");
    await()
        .atMost(Duration.ofSeconds(10))
        .untilAsserted(
            () -> {
              String metrics = server.registry.scrape();
              assertThat(metrics).contains("tallystick_http_body_bytes 0.0");
              assertThat(metrics).contains("tallystick_http_requests_in_flight 0.0");
            });
    assertThat(server.engine.submitted).hasSize(before + 1);
  }

  @Test
  void a_client_that_leaves_while_its_body_settles_costs_nothing() throws Exception {
    CompletableFuture<io.tallystick.settlement.Outcome> pending = new CompletableFuture<>();
    server.engine.intake = body -> pending;
    String row = ROW.formatted("gone");
    int before = server.engine.submitted.size();
    Socket gone = open(head(row.length()) + row);
    await().until(() -> server.engine.submitted.size() == before + 1);
    gone.setSoLinger(true, 0);
    gone.close();
    server.engine.intake = null;
    othersAreServed("stays");
    pending.completeExceptionally(new IllegalStateException("too late to matter"));
    othersAreServed("stays-2");
  }

  @Test
  void a_body_of_chunks_is_taken_too() throws Exception {
    String row = ROW.formatted("chunks");
    StringBuilder request =
        new StringBuilder(
            head(0)
                .replace(
                    "Content-Length: 0\r\n",
                    "Transfer-Encoding: chunked\r\nConnection: close\r\n"));
    for (int i = 0; i < row.length(); i += 10) {
      String part = row.substring(i, Math.min(row.length(), i + 10));
      request.append(Integer.toHexString(part.length())).append("\r\n").append(part).append("\r\n");
    }
    assertThat(server.raw(request.append("0\r\n\r\n").toString()))
        .startsWith("HTTP/1.1 200 ")
        .contains("\"created\"");
  }

  @Test
  void long_answers_that_nobody_reads_are_bounded_together() throws Exception {
    ApiSettings small =
        ApiSettings.development(0)
            .withLimits(new ApiSettings.Limits(CONNECTIONS_MAX, 8 << 20, 4 << 20, 1_000, 100));
    // Names of 64 characters make the response larger than the kernel's buffers.
    String payer = "p".repeat(Id.NAME_CHARS_MAX);
    String payee = "q".repeat(Id.NAME_CHARS_MAX);
    String rows =
        bulk("unread", Body.ROWS_MAX).replace("customer:1", payer).replace("nostro:YZ", payee);
    try (ServerUnderTest other = new ServerUnderTest(small);
        Socket first = slowReader(other.port);
        Socket second = slowReader(other.port)) {
      other.addAccounts();
      for (String name : List.of(payer, payee)) {
        String account = "{\"id\":\"" + name + "\",\"ledger\":\"EUR\",\"code\":1}";
        assertThat(other.post("/v1/accounts", account).statusCode()).isEqualTo(200);
      }
      String data = "\"user_data_128\":\"" + "9".repeat(38) + "\",\"code\"";
      String height =
          other
              .post("/v1/transfers", rows.replace("\"code\"", data))
              .headers()
              .firstValue("Tallystick-Height")
              .orElseThrow();
      String path = "/v1/batches/" + height + "/records";
      String request = "GET " + path + " HTTP/1.1\r\nHost: 127.0.0.1:" + other.port + "\r\n\r\n";
      write(first, request);
      readUntil(first, "HTTP/1.1 200");
      write(second, request);
      readUntil(second, "\"code\":\"answers_unread\"");
      first.close();
      await().atMost(Duration.ofSeconds(10)).until(() -> other.get(path).statusCode() == 200);
    }
  }

  private static String bulk(String id, int rows) {
    return IntStream.range(0, rows)
        .mapToObj(i -> ROW.formatted(id + "x".repeat(40) + i))
        .collect(Collectors.joining(",", "[", "]"));
  }

  private static Socket slowReader(int port) throws IOException {
    Socket slow = new Socket();
    slow.setReceiveBufferSize(4 << 10);
    slow.connect(new InetSocketAddress("127.0.0.1", port));
    slow.setSoTimeout(20_000);
    return slow;
  }

  /** The answer takes twice the idle timeout, which must be longer than a stall of the machine. */
  @Test
  void a_reader_who_is_slow_but_goes_on_gets_all_of_a_long_answer() throws Exception {
    String body = bulk("slow-reader", Body.ROWS_MAX);
    ApiSettings impatient =
        ApiSettings.development(0)
            .withStreams(new ApiSettings.Streams(1, 1, 100))
            .withTimeouts(
                new ApiSettings.Timeouts(5_800, 5_800, 100, PATIENCE_MS, PATIENCE_MS, 6_000, 500));
    try (ServerUnderTest other = new ServerUnderTest(impatient);
        Socket slow = slowReader(other.port)) {
      other.addAccounts();
      String head =
          head(body.length())
              .replace(":" + server.port, ":" + other.port)
              .replace("\r\n\r\n", "\r\nConnection: close\r\n\r\n");
      write(slow, head + body);
      StringBuilder answer = new StringBuilder();
      long begin = System.nanoTime();
      await()
          .atMost(Duration.ofSeconds(120))
          .pollInterval(Duration.ofMillis(120))
          .until(
              () -> {
                byte[] some = slow.getInputStream().readNBytes(PART_BYTES);
                answer.append(new String(some, StandardCharsets.US_ASCII));
                return some.length < PART_BYTES;
              });
      assertThat(answer).startsWith("HTTP/1.1 200 ").endsWith("]");
      assertThat(Duration.ofNanos(System.nanoTime() - begin)).isGreaterThan(Duration.ofSeconds(12));
    }
  }

  @Test
  void refused_connections_that_wait_to_be_read_are_bounded_too() throws Exception {
    for (int i = 0; i < CONNECTIONS_MAX; i++) {
      open("GET");
    }
    await().atMost(Duration.ofSeconds(60)).until(this::someOfManyAreClosedWithoutAWord);
  }

  /** The responses must arrive within the time for which a refused connection stays open. */
  private boolean someOfManyAreClosedWithoutAWord() throws IOException {
    List<Socket> many = new ArrayList<>();
    boolean silent = false;
    try {
      for (int i = 0; i < 2 * Connections.REFUSALS_MAX; i++) {
        many.add(server.socket());
      }
      // The newest ones keep their slots.
      for (Socket socket : many.subList(0, many.size() - CONNECTIONS_MAX)) {
        silent |= !all(socket).startsWith("HTTP/1.1 503 ");
      }
    } finally {
      for (Socket socket : many) {
        socket.close();
      }
    }
    return silent;
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          NONSENSE                                             | 400 | request_malformed
          GET / HTTP/9.9                                       | 505 | http_version_unsupported
          GET /%zz HTTP/1.1                                    | 400 | request_malformed
          GET / HTTP/1.1;;Host: 127.0.0.1                      | 400 | request_malformed
          BREW /v1/transfers HTTP/1.1;Host: HOST               | 501 | method_unknown
          GET /LONG HTTP/1.1;Host: HOST                        | 414 | uri_too_long
          GET / HTTP/1.1;Host: HOST;X: LONG                    | 431 | headers_too_large
          GET / HTTP/1.1;Host: HOST;MANY                       | 400 | request_malformed
          POST /v1/transfers HTTP/1.1;Host: HOST;Content-Length: x | 400 | request_malformed
          """)
  void what_is_not_http_gets_a_problem_document_too(String request, int status, String code)
      throws Exception {
    StringBuilder many = new StringBuilder();
    for (int i = 0; i < 60; i++) {
      many.append(i == 0 ? "" : "\r\n").append("X-").append(i).append(": 1");
    }
    String answer =
        server.raw(
            request
                    .replace(";", "\r\n")
                    .replace("HOST", "127.0.0.1:" + server.port)
                    .replace("LONG", "a".repeat(9_000))
                    .replace("MANY", many)
                + "\r\n\r\n");
    assertThat(answer).startsWith("HTTP/1.1 " + status + " ");
    assertThat(answer).contains("application/problem+json").contains("\"code\":\"" + code + "\"");
  }

  private static void readUntil(Socket socket, String end) throws IOException {
    InputStream in = socket.getInputStream();
    StringBuilder text = new StringBuilder();
    while (text.indexOf(end) < 0) {
      int b = in.read();
      if (b < 0) {
        throw new IOException("closed after: " + text);
      }
      text.append((char) b);
    }
  }
}
