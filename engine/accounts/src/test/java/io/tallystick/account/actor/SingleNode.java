package io.tallystick.account.actor;

import static org.assertj.core.api.Assertions.assertThat;

import akka.actor.testkit.typed.javadsl.ActorTestKit;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.account.AccountActorStats;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.RequestState;
import io.tallystick.account.TestLedger;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.guard.GuardSettings;
import io.tallystick.base.TallystickException;
import io.tallystick.cluster.wire.WireErrors;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import java.io.IOException;
import java.util.Base64;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

/**
 * The accounts of one node, called as the API calls them. Its actors never check their requests by
 * themselves, so only the test changes a state.
 */
final class SingleNode implements AutoCloseable {
  private static final ObjectMapper JSON = new ObjectMapper();
  private static final long PATIENCE_S = 20;
  private static final GuardSettings WITHOUT_TICKS =
      new GuardSettings(1_024, 256, 256, 120_000, 3_600_000);

  final TestLedger.Node engine;
  private final ActorTestKit kit = ActorTestKit.create();
  private final Accounts accounts;

  SingleNode(TestLedger ledger) {
    engine = ledger.new Node();
    accounts =
        NodeAccounts.alone(
            kit.system(),
            engine,
            new MemoryJournal(),
            new AccountSettings(2, 10, 60_000, 1, WITHOUT_TICKS),
            new AccountActorStats());
  }

  void setPolicy(Id account, Policy policy, long ifVersion) {
    assertThat(words(accounts.setPolicy(account, policy, ifVersion, Id.ZERO))).isEqualTo("done");
  }

  /** The results of all rows, the code of an error, or {@code waits}. */
  String submit(Body body) {
    return words(accounts.submit(body, System.nanoTime() + TimeUnit.SECONDS.toNanos(PATIENCE_S)));
  }

  RequestState inquire(Body body) {
    return await(accounts.inquire(body));
  }

  /** Approves the only request that waits at the account. */
  String approve(Id account, SigningKey key) throws IOException {
    JsonNode request = onlyRequest(account);
    return words(accounts.approve(account, id(request), key.id(), key.sign(statement(request))));
  }

  /** Declines the only request that waits at the account. */
  String decline(Id account, SigningKey key) throws IOException {
    JsonNode request = onlyRequest(account);
    byte[] signature = key.sign(Approval.decline(statement(request)));
    return words(accounts.decline(account, id(request), key.id(), signature, ""));
  }

  JsonNode waiting(Id account) throws IOException {
    return json(accounts.waiting(account, null, 100, Id.ZERO)).get("waiting");
  }

  /** The states of the account's past requests, newest first. */
  List<String> past(Id account) throws IOException {
    return json(accounts.past(account, WaitingCursor.END, 100)).findValuesAsText("state");
  }

  private JsonNode onlyRequest(Id account) throws IOException {
    JsonNode waiting = waiting(account);
    assertThat(waiting).hasSize(1);
    return waiting.get(0);
  }

  private static Id id(JsonNode request) {
    return Id.parse(request.get("id").asText(), Id.OPERATOR);
  }

  private static byte[] statement(JsonNode request) {
    return Base64.getDecoder().decode(request.get("statement").asText());
  }

  private static JsonNode json(CompletionStage<AccountAnswer> answer) throws IOException {
    return JSON.readTree(await(answer).document());
  }

  private static String words(CompletionStage<AccountAnswer> answer) {
    return await(answer.handle((given, problem) -> problem == null ? words(given) : code(problem)));
  }

  private static String words(AccountAnswer given) {
    if (given.outcome() == null) {
      return given.waits() ? "waits" : "done";
    }
    return IntStream.of(given.outcome().results())
        .mapToObj(result -> TransferResult.of(result).wireName())
        .collect(Collectors.joining(" "));
  }

  private static String code(Throwable problem) {
    TallystickException known = WireErrors.known(problem);
    assertThat(known).as("%s", problem).isNotNull();
    return known.code();
  }

  private static <T> T await(CompletionStage<T> stage) {
    return stage.toCompletableFuture().orTimeout(PATIENCE_S, TimeUnit.SECONDS).join();
  }

  @Override
  public void close() {
    kit.shutdownTestKit();
  }
}
