package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import io.tallystick.settlement.Outcome;
import java.io.IOException;
import java.io.InputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Connections follow HTTP/1.1 (RFC 9112) even with clients that use its rarer features. */
final class HttpOneOneTest {
  private static final String ROW =
      "{\"id\":\"%s\",\"debit_account_id\":\"customer:1\",\"credit_account_id\":\"nostro:YZ\","
          + "\"amount\":\"5\",\"ledger\":\"EUR\",\"code\":1}";

  private static ServerUnderTest server;

  @BeforeAll
  static void start() throws Exception {
    server = ServerUnderTest.withAccounts();
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  @AfterEach
  void heal() {
    server.engine.intake = null;
  }

  private static String post(String id, String fields) {
    String row = ROW.formatted(id);
    return head(row.length(), fields) + row;
  }

  private static String head(int length, String fields) {
    return "POST /v1/transfers HTTP/1.1\r\nHost: 127.0.0.1:"
        + server.port
        + "\r\nContent-Type: application/json\r\nContent-Length: "
        + length
        + "\r\n"
        + fields
        + "\r\n";
  }

  private static String get(String method, String version, String fields) {
    return method
        + " /health/live "
        + version
        + "\r\nHost: 127.0.0.1:"
        + server.port
        + "\r\n"
        + fields
        + "\r\n";
  }

  @Test
  void requests_that_do_not_wait_are_answered_one_after_the_other() throws Exception {
    CompletableFuture<Outcome> first = new CompletableFuture<>();
    int before = server.engine.submitted.size();
    server.engine.intake =
        body ->
            server.engine.submitted.size() == before + 1
                ? first
                : CompletableFuture.completedFuture(server.engine.settle(body));
    CompletableFuture<String> answers =
        CompletableFuture.supplyAsync(
            () -> raw(post("p-1", "") + post("p-2", "") + post("p-3", "Connection: close\r\n")));
    await().until(() -> server.engine.submitted.size() == before + 1);
    assertThat(answers).isNotDone();
    first.complete(server.engine.settle(server.engine.submitted.get(before)));
    String all = answers.get();
    assertThat(all.split("HTTP/1.1 200 OK", -1)).hasSize(4);
    assertThat(all.indexOf("p-1")).isPositive().isLessThan(all.indexOf("p-2"));
    assertThat(all.indexOf("p-2")).isLessThan(all.indexOf("p-3"));
  }

  @Test
  void all_that_was_sent_before_the_client_closed_its_half_is_answered() throws Exception {
    try (Socket socket = server.socket()) {
      write(socket, post("h-1", "") + post("h-2", "") + post("h-3", ""));
      socket.shutdownOutput();
      String all = new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
      assertThat(all.split("HTTP/1.1 200 OK", -1)).hasSize(4);
      assertThat(all).contains("h-1", "h-2", "h-3");
    }
  }

  private static String raw(String bytes) {
    try {
      return server.raw(bytes);
    } catch (IOException e) {
      throw new IllegalStateException(e);
    }
  }

  @Test
  void a_client_that_asks_first_is_told_to_send_its_body() throws Exception {
    String row = ROW.formatted("expected");
    try (Socket socket = server.socket()) {
      write(socket, head(row.length(), "Expect: 100-continue\r\nConnection: close\r\n"));
      InputStream in = socket.getInputStream();
      byte[] word = in.readNBytes("HTTP/1.1 100 Continue\r\n\r\n".length());
      assertThat(new String(word, StandardCharsets.US_ASCII))
          .isEqualTo("HTTP/1.1 100 Continue\r\n\r\n");
      write(socket, row);
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .startsWith("HTTP/1.1 200 OK")
          .contains("\"created\"");
    }
  }

  @Test
  void a_body_that_is_too_large_is_refused_before_it_is_sent() throws Exception {
    try (Socket socket = server.socket()) {
      write(socket, head(1 << 30, "Expect: 100-continue\r\n"));
      assertThat(new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
          .startsWith("HTTP/1.1 413 ")
          .contains("\"body_too_large\"", "Connection: close");
    }
  }

  @Test
  void head_is_answered_as_get_is_without_the_body() throws Exception {
    String whole = raw(get("GET", "HTTP/1.1", "Connection: close\r\n"));
    String head = raw(get("HEAD", "HTTP/1.1", "Connection: close\r\n"));
    assertThat(whole).endsWith("}").contains("Content-Length: ");
    assertThat(head).startsWith("HTTP/1.1 200 OK").endsWith("\r\n\r\n");
    String length = whole.replaceAll("(?s).*(Content-Length: \\d+)\r.*", "$1");
    assertThat(head).contains(length);
  }

  @Test
  void an_older_client_gets_its_answer_and_the_end_of_the_connection() throws Exception {
    assertThat(raw(get("GET", "HTTP/1.0", ""))).contains("Connection: close").endsWith("}");
  }

  /** Load balancers send these unless a host name is configured. */
  @ParameterizedTest
  @ValueSource(
      strings = {
        "GET /health/ready HTTP/1.0\r\n\r\n",
        "HEAD /health/live HTTP/1.0\r\n\r\n",
        "GET /health/live HTTP/1.1\r\nConnection: close\r\n\r\n"
      })
  void probes_need_not_name_the_server(String probe) {
    assertThat(raw(probe)).startsWith("HTTP/1.1 200 ");
    assertThat(raw(probe.replaceFirst("/health/[a-z]+", "/v1/ledgers"))).startsWith("HTTP/1.1 40");
  }

  @Test
  void an_older_client_that_asks_to_keep_its_connection_is_told_that_it_may() throws Exception {
    try (Socket socket = server.socket()) {
      write(socket, get("GET", "HTTP/1.0", "Connection: keep-alive\r\n"));
      InputStream in = socket.getInputStream();
      StringBuilder first = new StringBuilder();
      while (first.indexOf("}") < 0) {
        first.append((char) in.read());
      }
      assertThat(first).contains("Connection: keep-alive\r\n");
      write(socket, get("GET", "HTTP/1.0", ""));
      assertThat(new String(in.readAllBytes(), StandardCharsets.UTF_8))
          .startsWith("HTTP/1.1 200 OK")
          .contains("Connection: close");
    }
  }

  @Test
  void nothing_is_taken_behind_the_answer_that_ends_its_connection() throws Exception {
    CompletableFuture<Outcome> first = new CompletableFuture<>();
    int before = server.engine.submitted.size();
    server.engine.intake =
        body ->
            server.engine.submitted.size() == before + 1
                ? first
                : CompletableFuture.completedFuture(server.engine.settle(body));
    String withoutHost = "GET /v1/ledgers HTTP/1.1\r\n\r\n";
    CompletableFuture<String> answers =
        CompletableFuture.supplyAsync(() -> raw(post("e-1", "") + withoutHost + post("e-2", "")));
    await().until(() -> server.engine.submitted.size() == before + 1);
    first.complete(server.engine.settle(server.engine.submitted.get(before)));
    assertThat(answers.get()).contains("e-1", "\"request_malformed\"").doesNotContain("e-2");
    assertThat(server.engine.submitted).hasSize(before + 1);
  }

  @ParameterizedTest
  @ValueSource(strings = {"/v1/ledgers?x=", "?x=", "#", "@127.0.0.1"})
  void the_name_of_the_server_does_not_change_what_is_asked_for(String more) throws Exception {
    String host = "Host: 127.0.0.1:" + server.port;
    String request = get("GET", "HTTP/1.1", "Connection: close\r\n");
    assertThat(raw(request.replace(host, host + more)))
        .startsWith("HTTP/1.1 400 ")
        .contains("\"request_malformed\"");
  }

  @Test
  void a_chunk_that_makes_no_sense_enters_nothing() throws Exception {
    int before = server.engine.submitted.size();
    String head = head(0, "").replace("Content-Length: 0", "Transfer-Encoding: chunked");
    assertThat(raw(head + "zz\r\n[]\r\n0\r\n\r\n"))
        .startsWith("HTTP/1.1 400 ")
        .contains("\"body_incomplete\"");
    assertThat(server.engine.submitted).hasSize(before);
  }

  @Test
  void two_lengths_are_refused() throws Exception {
    assertThat(raw(head(5, "Content-Length: 7\r\n") + "hello"))
        .startsWith("HTTP/1.1 400 ")
        .contains("\"request_malformed\"");
  }

  private static void write(Socket socket, String bytes) throws IOException {
    socket.getOutputStream().write(bytes.getBytes(StandardCharsets.UTF_8));
    socket.getOutputStream().flush();
  }
}
