package io.tallystick.client;

import static io.tallystick.base.ScriptedServer.json;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.ScriptedServer;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.Supplier;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

@Timeout(60)
class OutageRoundsTest {
  private static final String SENT = "sent";

  private final List<Runnable> timers = new CopyOnWriteArrayList<>();
  private final OutageRounds rounds = new OutageRounds(timers::add);
  private final CompletableFuture<Supplier<String>> firstOutcome = new CompletableFuture<>();

  /** Its outcome is the call's result, or its failure's code. */
  private record Caller(Thread thread, CompletableFuture<String> outcome) {}

  /** Returns once the call waits or has ended. */
  private static Caller start(Supplier<String> call) {
    CompletableFuture<String> outcome = new CompletableFuture<>();
    Thread thread =
        new Thread(
            () -> {
              try {
                outcome.complete(call.get());
              } catch (TallystickException failure) {
                outcome.complete(failure.code());
              }
            });
    thread.setDaemon(true);
    thread.start();
    await()
        .pollInterval(Duration.ofMillis(2))
        .until(
            () ->
                !List.of(Thread.State.RUNNABLE, Thread.State.BLOCKED).contains(thread.getState()));
    return new Caller(thread, outcome);
  }

  private static Supplier<String> failing(ErrorKind kind, String code) {
    return () -> {
      throw TallystickException.of(kind, code, code);
    };
  }

  private void beginOutage() {
    Supplier<String> unreachable = failing(ErrorKind.UNAVAILABLE, "no_connection");
    assertThatThrownBy(() -> rounds.run(reached -> unreachable.get())).hasMessage("no_connection");
  }

  private Caller first(boolean reachesNode) {
    return start(
        () ->
            rounds.run(
                reached -> {
                  if (reachesNode) {
                    reached.run();
                  }
                  return firstOutcome.join().get();
                }));
  }

  private String submit() {
    return rounds.run(reached -> SENT);
  }

  @ParameterizedTest
  @CsvSource(
      textBlock =
          """
          # the round reaches a node, fails as, with the code, and a waiting submission is
          false, UNAVAILABLE,     no_connection,      no_connection
          true,  UNAVAILABLE,     no_leader,          no_leader
          true,  UNAVAILABLE,     policy_unavailable, sent
          true,  TOO_MANY,        account_busy,       sent
          true,  OUTCOME_UNKNOWN, no_leader,          sent
          true,  INVALID,         amount_invalid,     sent
          """)
  void aWaitingSubmissionSharesOnlyAFailureThatItWouldHaveMet(
      boolean reachesNode, ErrorKind kind, String code, String expected) {
    beginOutage();
    Caller first = first(reachesNode);
    Caller second = start(this::submit);
    assertThat(second.outcome()).isNotDone();
    firstOutcome.complete(failing(kind, code));
    assertThat(first.outcome().join()).isEqualTo(code);
    assertThat(second.outcome().join()).isEqualTo(expected);
  }

  @Test
  void noSubmissionWaitsOnceAnOutageHasEnded() {
    beginOutage();
    submit();
    first(true);
    assertThat(start(this::submit).outcome()).isCompletedWithValue(SENT);
    firstOutcome.complete(() -> SENT);
  }

  @Test
  void aSlowRequestHoldsUpTheOthersOnlyBriefly() {
    beginOutage();
    Caller first = first(true);
    Caller second = start(this::submit);
    assertThat(second.outcome()).isNotDone();
    timers.forEach(Runnable::run);
    assertThat(second.outcome().join()).isEqualTo(SENT);
    assertThat(first.outcome()).isNotDone();
    firstOutcome.complete(() -> SENT);
  }

  @Test
  void anInterruptedWaitSendsNothing() {
    beginOutage();
    first(false);
    Caller second =
        start(() -> catchThrowableOfType(TallystickException.class, this::submit).kind().name());
    second.thread().interrupt();
    assertThat(second.outcome().join()).isEqualTo("UNAVAILABLE");
    firstOutcome.complete(() -> SENT);
  }

  @Test
  void aPauseEndsWithTheOutage() {
    beginOutage();
    Caller pausing =
        start(
            () -> {
              try {
                rounds.pause(Duration.ofDays(1).toMillis());
                return "woken";
              } catch (InterruptedException e) {
                return "interrupted";
              }
            });
    beginOutage();
    assertThat(pausing.outcome()).isNotDone();
    submit();
    assertThat(pausing.outcome().join()).isEqualTo("woken");
  }

  @Test
  void afterNoLeaderAllWaitingSubmissionsShareOneSearch() throws IOException {
    AtomicReference<CompletableFuture<String>> identity = new AtomicReference<>();
    String known = json(200, "{\"cluster_id\":\"a\",\"epoch\":1}");
    identity.set(CompletableFuture.completedFuture(known));
    try (ScriptedServer one = leaderless(identity);
        ScriptedServer two = leaderless(identity)) {
      ClientOptions options = ClientOptions.of(List.of(one.url(), two.url()));
      ApiClient api = options.connect(new NodeList(options.urls(), () -> 0));
      Supplier<String> post =
          () -> api.post("/v1/transfers", JsonNodeFactory.instance.arrayNode()).toString();
      assertThatThrownBy(post::get).hasFieldOrPropertyWithValue("code", "no_leader");

      identity.set(new CompletableFuture<>());
      CompletableFuture<String> first = CompletableFuture.supplyAsync(post);
      await().until(() -> identity.get().getNumberOfDependents() > 0);
      List<Caller> waiting = Stream.generate(() -> start(post)).limit(5).toList();
      identity.get().complete(json(503, "{\"status\":503,\"code\":\"starting\"}"));

      assertThatThrownBy(first::join).cause().hasFieldOrPropertyWithValue("code", "starting");
      assertThat(waiting).extracting(caller -> caller.outcome().join()).containsOnly("starting");
      assertThat(one.requests()).filteredOn(line -> line.contains(NodeIdentity.PATH)).hasSize(2);
    }
  }

  private static ScriptedServer leaderless(AtomicReference<CompletableFuture<String>> identity)
      throws IOException {
    return new ScriptedServer(
        request ->
            request.target().equals(NodeIdentity.PATH)
                ? identity.get().join()
                : json(503, "{\"status\":503,\"code\":\"no_leader\"}"));
  }
}
