package io.tallystick.client;

import static io.tallystick.base.ScriptedServer.answer;
import static io.tallystick.base.ScriptedServer.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.ScriptedServer;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.error.NotEntered;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.EnumSet;
import java.util.List;
import java.util.concurrent.CompletionException;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Outcomes of failed submissions. After "nothing entered" a program may pay again under another id,
 * so the client reports it only when it is certain.
 */
class OutcomeTest {
  private static final String PROBLEM = "application/problem+json";

  private static LedgerClient client(ScriptedServer server) {
    return LedgerClient.connect(
        ClientOptions.of(server.url())
            .retryFor(Duration.ZERO)
            .answerWithin(Duration.ofSeconds(60)));
  }

  private static Transfer payment(int number) {
    return Transfer.withId("t-" + number)
        .debit("a")
        .credit("b")
        .amount(5)
        .ledger("978")
        .code(1)
        .build();
  }

  /** The body is {@code code} of the server's problem document, or text of a load balancer. */
  @ParameterizedTest(name = "{0} {1}: {2}, a read {3}")
  @CsvSource({
    "503, queue_full,        UNAVAILABLE,     UNAVAILABLE",
    "503, upstream_reset,    OUTCOME_UNKNOWN, UNAVAILABLE",
    "503, {\"code\":\"upstream_reset\"}, OUTCOME_UNKNOWN, UNAVAILABLE",
    "503, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "503, {\"code\":503},    OUTCOME_UNKNOWN, UNAVAILABLE",
    "500, internal_error,    OUTCOME_UNKNOWN, UNAVAILABLE",
    "500, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "502, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "504, outcome_unknown,   OUTCOME_UNKNOWN, UNAVAILABLE",
    "504, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "520, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "408, body_timeout,      INVALID,         INVALID",
    "408, upstream_timeout,  OUTCOME_UNKNOWN, INVALID",
    "408, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "413, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "302, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "403, {\"code\":\"denied\"}, OUTCOME_UNKNOWN, FORBIDDEN",
    "403, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "429, rate_limited,      OUTCOME_UNKNOWN, TOO_MANY",
    "429, <html>,            OUTCOME_UNKNOWN, TOO_MANY",
    "429, queue_full,        TOO_MANY,        TOO_MANY",
    "400, json_malformed,    INVALID,         INVALID",
    "404, account_not_found, NOT_FOUND,       NOT_FOUND",
    "404, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
    "200, <html>,            OUTCOME_UNKNOWN, UNAVAILABLE",
  })
  void onlyTheServerItselfSaysThatNothingEntered(
      int status, String body, String submission, String read) throws IOException {
    String answer =
        body.matches("[a-z_]+")
            ? answer(status, PROBLEM, "{\"status\":%d,\"code\":\"%s\"}".formatted(status, body))
            : answer(status, "text/html", body);
    try (ScriptedServer server = new ScriptedServer(answer);
        LedgerClient client = client(server)) {
      assertThat(failure(() -> client.submit(List.of(payment(1))))).isEqualTo(submission);
      assertThat(failure(client::ledgers)).isEqualTo(read);
    }
  }

  @Test
  void theCodesThatProveThatNothingEnteredAreThoseOfTheDocs() throws IOException {
    List<String> rows = Files.readAllLines(Path.of("../../docs/reference/errors.md"));
    List<String> outages =
        rows.subList(
            rows.indexOf("## Overload and outages"), rows.indexOf("## Other codes of a node"));
    assertThat(codes(outages, "429|503")).containsExactlyInAnyOrderElementsOf(NotEntered.CODES);
    assertThat(codes(rows, "408")).containsExactlyInAnyOrderElementsOf(ServerCodes.TIMED_OUT);
    assertThat(codes(rows, "404")).containsAll(ServerCodes.ABSENT);
  }

  private static List<String> codes(List<String> rows, String statuses) {
    Pattern row = Pattern.compile("^\\| `(\\w+)` \\| (" + statuses + ") \\|");
    return rows.stream()
        .flatMap(line -> row.matcher(line).results())
        .map(code -> code.group(1))
        .toList();
  }

  private static String failure(Runnable request) {
    return catchThrowableOfType(TallystickException.class, request::run).kind().name();
  }

  @Test
  void aTransferIsMissingOnlyIfTheLedgerSaysSo() throws IOException {
    String missing = "{\"status\":404,\"code\":\"transfer_not_found\"}";
    try (ScriptedServer server =
            new ScriptedServer(
                answer(404, PROBLEM, missing),
                answer(404, PROBLEM, missing.replace("transfer_not_found", "path_unknown")),
                answer(404, PROBLEM, missing.replace("transfer_not_found", "route_not_found")),
                answer(404, "text/plain", "default backend - 404"));
        LedgerClient client = client(server)) {
      assertThat(client.transfer(TransferId.of("t-1"))).isEmpty();
      for (int i = 0; i < 3; i++) {
        assertThatThrownBy(() -> client.transfer(TransferId.of("t-1")))
            .isInstanceOf(TallystickException.class);
      }
    }
  }

  @Test
  void transfersThatSettledStayUnknownIfTheirTimeCannotBeRead() throws IOException {
    String away = "{\"status\":503,\"code\":\"ordering_stopped\"}";
    try (ScriptedServer server =
            new ScriptedServer(
                answer(200, BinaryResults.CONTENT_TYPE, ""), answer(503, PROBLEM, away));
        LedgerClient client = client(server)) {
      List<Transfer> payments = IntStream.range(0, 3).mapToObj(OutcomeTest::payment).toList();
      assertThatThrownBy(() -> client.submitBulk(payments).join())
          .isInstanceOf(CompletionException.class)
          .extracting(e -> ((TallystickException) e.getCause()).kind().name())
          .isEqualTo("OUTCOME_UNKNOWN");
      assertThat(server.requests())
          .containsExactly("POST /v1/transfers HTTP/1.1", "POST /v1/transfers/lookup HTTP/1.1");
    }
  }

  @Test
  void timesAndAmountsAreLookedUpIfTheServerReturnsTheShortForm() throws IOException {
    String stored =
        """
        {"results":[{"transfer":{"id":"1","amount":"5","timestamp":"700"}},
                    {"transfer":{"id":"3","amount":"4","timestamp":"702"}}]}""";
    try (ScriptedServer server =
            new ScriptedServer(answer(200, BinaryResults.CONTENT_TYPE, ""), json(200, stored));
        LedgerClient client = client(server)) {
      Transfer balancing = payment(3).toBuilder().flag(TransferFlag.BALANCING_DEBIT).build();
      assertThat(client.submitBulk(List.of(payment(1), payment(2), balancing)).join())
          .containsExactly(
              new RowResult("created", 700, Transfer.NO_AMOUNT, ""),
              new RowResult("created", 701, Transfer.NO_AMOUNT, ""),
              new RowResult("created", 702, 4, ""));
      assertThat(server.seen().get(1).body()).isEqualTo("{\"ids\":[\"t-1\",\"t-3\"]}");
    }
  }

  @Test
  void aResultThatANewerServerAddsEqualsNoConstant() {
    RowResult newer = RowResult.of("pending_transfer_frozen");
    assertThat(newer.known()).isEmpty();
    assertThat(newer.isAnyOf(EnumSet.allOf(TransferResult.class))).isFalse();
    assertThat(newer.isSettled() || newer.isBurnt()).isFalse();
  }

  @Test
  void aChainThatSettledBeforeStaysUnknownIfItsOtherRowsCannotBeAskedFor() throws IOException {
    String before = "[{\"result\":\"exists\"},{\"result\":\"linked_event_failed\"}]";
    try (ScriptedServer server =
            new ScriptedServer(
                json(200, before),
                answer(503, PROBLEM, "{\"status\":503,\"code\":\"ordering_stopped\"}"));
        LedgerClient client = client(server)) {
      Transfer first = payment(1).toBuilder(TransferId.of("t-1")).linked().build();
      assertThat(failure(() -> client.submit(List.of(first, payment(2)))))
          .isEqualTo("OUTCOME_UNKNOWN");
    }
  }

  @Test
  void aFailedListLeavesTheOthersOfItsSubmissionOpen() throws IOException {
    try (ScriptedServer server =
            new ScriptedServer(
                answer(200, BinaryResults.CONTENT_TYPE, ""),
                answer(503, PROBLEM, "{\"status\":503,\"code\":\"queue_full\"}"));
        LedgerClient client = client(server).with(options -> options.inFlight(1))) {
      List<Transfer> payments =
          IntStream.range(0, LedgerClient.ROWS_MAX + 1).mapToObj(OutcomeTest::payment).toList();
      assertThatThrownBy(() -> client.submitAll(payments.iterator(), other -> {}))
          .isInstanceOfSatisfying(
              TallystickException.class,
              e -> {
                assertThat(e.kind().name()).isEqualTo("OUTCOME_UNKNOWN");
                assertThat(e.code()).isEqualTo("queue_full");
              });
    }
  }
}
