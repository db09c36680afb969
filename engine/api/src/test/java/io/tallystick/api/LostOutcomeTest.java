package io.tallystick.api;

import static io.tallystick.api.ServerUnderTest.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Outcome;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A lost response is distinguished from a refusal, and the outcome is looked up if possible. */
final class LostOutcomeTest {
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
    server.engine.queriesFail = null;
  }

  private static String row(String id) {
    return "{\"id\":\""
        + id
        + "\",\"debit_account_id\":\"customer:1\",\"credit_account_id\":\"nostro:YZ\","
        + "\"amount\":\"5\",\"ledger\":\"EUR\",\"code\":1}";
  }

  private static CompletionStage<Outcome> lost() {
    return CompletableFuture.failedFuture(
        TallystickException.of(ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "lost"));
  }

  private static void settleAndLose() {
    server.engine.intake =
        body -> {
          server.engine.settle(body);
          return lost();
        };
  }

  @Test
  void if_every_row_is_found_the_answer_is_that_of_a_retry() throws Exception {
    settleAndLose();
    HttpResponse<String> response =
        server.post(
            "/v1/transfers", "[" + row("l-1") + "," + row("l-2").replace("customer:1", "x") + "]");
    assertThat(response.statusCode()).isEqualTo(200);
    JsonNode lost = json(response);
    assertThat(lost.get(0).get("result").asText()).isEqualTo("exists");
    assertThat(lost.get(1).get("result").asText()).isEqualTo("id_already_failed");
    assertThat(lost.get(1).get("first_result").asText()).isEqualTo("debit_account_not_found");
    server.engine.intake = null;
    JsonNode retried =
        json(
            server.post(
                "/v1/transfers",
                "[" + row("l-1") + "," + row("l-2").replace("customer:1", "x") + "]"));
    // A refused retry is an event with a timestamp of its own; a lookup is not.
    JsonNode firstTimestamp = lost.get(1).get("first_timestamp");
    assertThat(retried.get(1).get("timestamp").asLong()).isGreaterThan(firstTimestamp.asLong());
    ((ObjectNode) retried.get(1)).set("timestamp", firstTimestamp);
    assertThat(retried).isEqualTo(lost);
  }

  @Test
  void a_single_that_got_lost_on_its_way_is_sent_once_more() throws Exception {
    AtomicInteger sent = new AtomicInteger();
    server.engine.intake =
        body ->
            sent.incrementAndGet() == 1
                ? lost()
                : CompletableFuture.completedStage(server.engine.settle(body));
    HttpResponse<String> response = server.post("/v1/transfers", row("s-1"));
    assertThat(response.statusCode()).isEqualTo(200);
    assertThat(json(response).get("result").asText()).isEqualTo("created");
    assertThat(sent).hasValue(2);
    sent.set(0);
    server.engine.intake =
        body ->
            sent.incrementAndGet() == 1
                ? lost()
                : CompletableFuture.failedFuture(
                    TallystickException.of(ErrorKind.UNAVAILABLE, "no_leader", "no leader"));
    HttpResponse<String> refused = server.post("/v1/transfers", row("s-2"));
    assertThat(refused.statusCode()).as("a refusal says nothing of the first time").isEqualTo(504);
    assertThat(sent).hasValue(2);
  }

  @ParameterizedTest
  @CsvSource({"EXCEEDS_NET_DEBIT_CAP, 504", "TOO_MANY_PENDING, 504", "EXCEEDS_CREDITS, 200"})
  void a_refusal_of_the_second_attempt_counts_only_if_it_uses_up_the_id(
      TransferResult refusal, int status) throws Exception {
    AtomicInteger sent = new AtomicInteger();
    Outcome refused = new Outcome(0, new int[] {refusal.number()}, new long[1], null, null, null);
    server.engine.intake =
        body -> sent.incrementAndGet() == 1 ? lost() : CompletableFuture.completedStage(refused);
    assertThat(server.post("/v1/transfers", row("late")).statusCode()).isEqualTo(status);
    assertThat(sent).hasValue(2);
  }

  @Test
  void accounts_and_ledgers_are_found_again_too() throws Exception {
    settleAndLose();
    assertThat(
            json(server.post("/v1/accounts", "{\"id\":\"l:1\",\"ledger\":978,\"code\":3}"))
                .get("result")
                .asText())
        .isEqualTo("exists");
    assertThat(json(server.post("/v1/ledgers", "{\"code\":\"USD\"}")).get("result").asText())
        .isEqualTo("exists");
  }

  @Test
  void if_some_are_missing_504_lists_those_found_and_says_that_a_retry_is_safe() throws Exception {
    server.post("/v1/transfers", row("m-1"));
    server.engine.intake = body -> lost();
    HttpResponse<String> response =
        server.post("/v1/transfers", "[" + row("m-0") + "," + row("m-1") + "]");
    assertThat(response.statusCode()).isEqualTo(504);
    JsonNode problem = json(response);
    assertThat(problem.get("code").asText()).isEqualTo("outcome_unknown");
    assertThat(problem.get("retry_safe").asBoolean()).isTrue();
    assertThat(problem.get("detail").asText()).contains("same ids");
    assertThat(problem.get("rows").asInt()).isEqualTo(2);
    assertThat(problem.get("found")).hasSize(1);
    assertThat(problem.get("found").get(0).get("row").asInt()).isEqualTo(1);
    assertThat(problem.get("found").get(0).get("id").asText()).isEqualTo("m-1");
    assertThat(problem.get("found").get(0).get("result").asText()).isEqualTo("exists");
  }

  @Test
  void rows_are_counted_as_they_were_sent_also_where_some_never_entered() throws Exception {
    server.post("/v1/transfers", row("o-2"));
    server.engine.intake = body -> lost();
    String unknown = "0x" + "1".repeat(32);
    HttpResponse<String> response =
        server.post(
            "/v1/transfers", "[" + row(unknown) + "," + row("o-1") + "," + row("o-2") + "]");
    assertThat(response.statusCode()).isEqualTo(504);
    JsonNode problem = json(response);
    assertThat(problem.get("rows").asInt()).isEqualTo(3);
    assertThat(problem.get("found")).hasSize(1);
    assertThat(problem.get("found").get(0).get("row").asInt()).isEqualTo(2);
    assertThat(problem.get("found").get(0).get("id").asText()).isEqualTo("o-2");
  }

  @Test
  void if_nothing_can_be_looked_up_504_says_only_that() throws Exception {
    server.engine.intake =
        body -> {
          server.engine.queriesFail =
              TallystickException.retry(ErrorKind.UNAVAILABLE, "no_leader", "no leader", 100);
          return lost();
        };
    HttpResponse<String> response = server.post("/v1/transfers", row("u-1"));
    assertThat(response.statusCode()).isEqualTo(504);
    assertThat(json(response).get("found")).isEmpty();
  }

  @Test
  void an_engine_that_never_answers_is_waited_for_until_the_deadline() throws Exception {
    try (ServerUnderTest patient =
        new ServerUnderTest(ServerUnderTest.patient(Duration.ofSeconds(1)))) {
      patient.addAccounts();
      patient.engine.intake = body -> new CompletableFuture<>();
      long start = System.nanoTime();
      HttpResponse<String> response =
          patient.post("/v1/transfers", row("n-1"), "Request-Timeout", "200");
      assertThat(response.statusCode()).isEqualTo(504);
      assertThat((System.nanoTime() - start) / 1_000_000).isGreaterThanOrEqualTo(200);
    }
  }

  @Test
  void binary_bodies_are_found_again_as_well() throws Exception {
    byte[] body = new byte[256];
    for (int row = 0; row < 2; row++) {
      TransferRequest.id(body, row * 128, 0, 9_000 + row);
      for (String name : List.of("customer:1", "nostro:YZ")) {
        Id id = Id.ofName("", name);
        if (name.startsWith("c")) {
          TransferRequest.debitAccountId(body, row * 128, id.high(), id.low());
        } else {
          TransferRequest.creditAccountId(body, row * 128, id.high(), id.low());
        }
      }
      TransferRequest.amount(body, row * 128, 3);
      TransferRequest.ledger(body, row * 128, 978);
      TransferRequest.code(body, row * 128, 1);
    }
    settleAndLose();
    HttpResponse<byte[]> found = server.postBinary("/v1/transfers", body);
    assertThat(found.statusCode()).isEqualTo(200);
    assertThat(found.body()).hasSize(32);
    assertThat(LittleEndian.getInt(found.body(), 4)).isEqualTo(TransferResult.EXISTS.number());
    server.engine.intake = b -> lost();
    TransferRequest.id(body, 0, 0, 77);
    HttpResponse<byte[]> missing = server.postBinary("/v1/transfers", body);
    assertThat(missing.statusCode()).isEqualTo(504);
    assertThat(new String(missing.body(), java.nio.charset.StandardCharsets.UTF_8))
        .contains("\"id\":\"9001\"")
        .doesNotContain("\"id\":\"77\"");
  }
}
