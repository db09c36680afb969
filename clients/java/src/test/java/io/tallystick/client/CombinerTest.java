package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.ScriptedServer;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Semaphore;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The ledger here answers each row with its id, unless the id asks for something else. A request
 * with the id {@code exists} follows a lost attempt.
 */
@Timeout(120)
class CombinerTest {
  private final List<List<String>> requests = new CopyOnWriteArrayList<>();
  private final Semaphore arrived = new Semaphore(0);
  private final CompletableFuture<Void> released = new CompletableFuture<>();
  private final Combiner combiner = new Combiner(this::answer, 4, new ClientThreads(4));

  private Delivery<Submission> answer(byte[] body, int rows) {
    List<String> ids = new ArrayList<>();
    for (JsonNode row : Json.parseOrNull(body)) {
      ids.add(row.path("id").asText());
    }
    assertThat(ids).hasSize(rows);
    requests.add(ids);
    arrived.release();
    if (ids.get(0).startsWith("slow")) {
      released.join();
    }
    List<RowResult> results = new ArrayList<>();
    for (int row = 0; row < rows; row++) {
      String id = ids.get(row);
      if (id.startsWith("refused:")) {
        String[] parts = id.split(":");
        int named = parts[2].startsWith("row") ? row : TallystickException.NO_ROW;
        throw TallystickException.field(ErrorKind.valueOf(parts[1]), "no", "id", id, named, "no");
      }
      results.add(
          RowResult.of(id.startsWith("guarded") && rows > 1 ? "authorisation_required" : id));
    }
    return new Delivery<>(new Submission(results, Optional.empty()), ids.contains("exists"));
  }

  private static Transfer.Builder transfer(String id) {
    return Transfer.withId(id).debit("a").credit("b").amount(1).ledger("EUR").code(1);
  }

  private CompletableFuture<Submission> call(String id) {
    return combiner.submitAsync(transfer(id).build());
  }

  /** Later calls wait until {@link #released} completes. */
  private void occupyBothRequests() {
    assertThat(List.of(call("slow-1"), call("slow-2"))).noneMatch(CompletableFuture::isDone);
    arrived.acquireUninterruptibly(2);
    requests.clear();
  }

  private List<CompletableFuture<Submission>> inOneRequest(List<String> ids) {
    occupyBothRequests();
    List<CompletableFuture<Submission>> calls = ids.stream().map(this::call).toList();
    assertThat(requests).isEmpty();
    released.complete(null);
    combiner.close();
    assertThat(calls).as("after close").allMatch(CompletableFuture::isDone);
    return calls;
  }

  private static String outcome(CompletableFuture<Submission> call) {
    return call.handle(
            (answer, failure) ->
                failure == null
                    ? answer.rows().get(0).result()
                    : ((TallystickException) failure.getCause()).kind().name())
        .join();
  }

  @Test
  void aLoneCallIsSentAtOnce() {
    assertThat(combiner.submit(transfer("x").build()).rows()).containsExactly(RowResult.of("x"));
    assertThat(requests).containsExactly(List.of("x"));
  }

  @Test
  void waitingCallsShareARequestAndGetTheirOwnResults() {
    assertThat(inOneRequest(List.of("x", "y", "z")))
        .map(CombinerTest::outcome)
        .containsExactly("x", "y", "z");
    assertThat(requests).containsExactly(List.of("x", "y", "z"));
  }

  @Test
  void aCallbackMayWaitForALaterCallOfItsRequest() {
    occupyBothRequests();
    CompletableFuture<Submission> first = call("x");
    CompletableFuture<Submission> second = call("y");
    CompletableFuture<Submission> both = first.thenApply(answer -> second.join());
    released.complete(null);
    assertThat(outcome(both)).isEqualTo("y");
    assertThat(requests).containsExactly(List.of("x", "y"));
  }

  @Test
  void onlyUnlinkedSingleTransfersAreCombined() {
    Transfer plain = transfer("x").build();
    assertThat(Combiner.accepts(List.of(plain))).isTrue();
    assertThat(Combiner.accepts(List.of(transfer("x").linked().build()))).isFalse();
    assertThat(Combiner.accepts(List.of(plain, plain))).isFalse();
    assertThat(Combiner.accepts(List.of())).isFalse();
  }

  @Test
  void aDebitOfAGuardedAccountIsSentAgainAlone() {
    assertThat(inOneRequest(List.of("x", "guarded", "z")))
        .map(CombinerTest::outcome)
        .containsExactly("x", "guarded", "z");
    assertThat(requests).containsExactly(List.of("x", "guarded", "z"), List.of("guarded"));
  }

  @ParameterizedTest
  @CsvSource({
    // refusal of the body, whether it names the row, outcome of the other calls
    "INVALID,         row,  own",
    "INVALID,         body, own",
    "TOO_LARGE,       body, own",
    "UNPROCESSABLE,   row,  own",
    "FORBIDDEN,       row,  own",
    "FORBIDDEN,       body, same",
    "UNAUTHENTICATED, body, same",
    "TOO_MANY,        body, same",
    "UNAVAILABLE,     body, same",
    "OUTCOME_UNKNOWN, body, same",
  })
  void aFaultyRowFailsOnlyItsCaller(String kind, String names, String others) {
    boolean own = others.equals("own");
    assertThat(inOneRequest(List.of("w", "x", "refused:" + kind + ":" + names, "z")))
        .map(CombinerTest::outcome)
        .containsExactly(own ? "w" : kind, own ? "x" : kind, kind, own ? "z" : kind);
  }

  @Test
  void manyFaultyRowsAreNotSentQuadraticallyOften() {
    List<String> ids = IntStream.range(0, 512).mapToObj(i -> "refused:INVALID:row" + i).toList();
    assertThat(inOneRequest(ids)).map(CombinerTest::outcome).containsOnly("INVALID");
    assertThat(requests.stream().mapToInt(List::size).sum()).isLessThan(512 * 11);
  }

  @Test
  void aRequestStaysWithinTheLimitOfNamesAndNotes() {
    occupyBothRequests();
    List<CompletableFuture<Submission>> calls =
        IntStream.range(0, 1_500)
            .mapToObj(i -> combiner.submitAsync(transfer("n" + i).note("x".repeat(1_024)).build()))
            .toList();
    released.complete(null);
    combiner.close();
    assertThat(calls).allMatch(call -> outcome(call).startsWith("n"));
    assertThat(requests).hasSize(2).allMatch(ids -> ids.size() < 1_024);
  }

  @Test
  void beyondTheLimitACallerWaitsAndAnInterruptedOneHasSentNothing() {
    occupyBothRequests();
    List<CompletableFuture<Submission>> calls =
        IntStream.range(2, Combiner.CALLS_MAX).mapToObj(i -> call("n" + i)).toList();
    Thread.currentThread().interrupt();
    assertThat(outcome(call("one-too-many"))).isEqualTo("UNAVAILABLE");
    assertThat(Thread.interrupted()).isTrue();
    released.complete(null);
    combiner.close();
    assertThat(calls).allMatch(CompletableFuture::isDone);
    assertThat(requests)
        .allMatch(ids -> ids.size() <= LedgerClient.ROWS_MAX && !ids.contains("one-too-many"));
  }

  @Test
  void callbacksMaySubmitWaitAndClose() {
    List<CompletableFuture<Submission>> calls = new ArrayList<>();
    for (String id : List.of("slow-1", "slow-2")) {
      calls.add(
          call(id)
              .thenApply(
                  first -> {
                    Submission next = combiner.submit(transfer("after-" + id).build());
                    combiner.close();
                    return next;
                  }));
    }
    released.complete(null);
    assertThat(calls).map(CombinerTest::outcome).containsExactly("after-slow-1", "after-slow-2");
  }

  @Test
  void aRefusalAfterALostAnswerLeavesTheOutcomeUnknown() throws IOException {
    try (ScriptedServer server =
            new ScriptedServer(
                ScriptedServer.json(504, "{\"code\":\"outcome_unknown\"}"),
                ScriptedServer.json(400, "{\"status\":400,\"code\":\"field_invalid\",\"row\":0}"));
        LedgerClient ledger =
            LedgerClient.connect(
                ClientOptions.of(server.url()).combining().retryFor(Duration.ofMinutes(1)))) {
      assertThatThrownBy(() -> ledger.submit(List.of(transfer("x").build())))
          .isInstanceOfSatisfying(
              TallystickException.class,
              failure -> assertThat(failure.kind()).isEqualTo(ErrorKind.OUTCOME_UNKNOWN));
    }
  }

  @Test
  void aLostAttemptLeavesOnlyTheCallInDoubtThatItCanStillSettle() {
    List<CompletableFuture<Submission>> calls =
        inOneRequest(List.of("exists", "exceeds_net_debit_cap", "exceeds_credits"));
    assertThat(calls.get(0).join().isSettled()).isTrue();
    assertThat(calls.get(1).handle((answer, failure) -> failure.getCause()).join())
        .hasFieldOrPropertyWithValue("kind", ErrorKind.OUTCOME_UNKNOWN)
        .cause()
        .hasFieldOrPropertyWithValue("code", "exceeds_net_debit_cap");
    assertThat(calls.get(2).join().rows().get(0).isBurnt()).isTrue();
  }
}
