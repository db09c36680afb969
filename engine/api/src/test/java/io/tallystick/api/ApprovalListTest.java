package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.MemberBodies;
import io.tallystick.account.WaitingCursor;
import io.tallystick.account.actor.Accounts;
import io.tallystick.api.http.ApiRequest;
import io.tallystick.api.http.ApiSettings;
import io.tallystick.api.http.Gate;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** {@code GET /v1/approvals} over accounts of two banks. */
class ApprovalListTest {
  private static final Id ALICE = new Id(7, 1);
  private static final int ACCOUNTS = 60;

  private final Waiting accounts = new Waiting();
  private Submitter sender = bank(1, Roles.SUBMIT | Roles.READ);
  private final ServerUnderTest server =
      new ServerUnderTest(ApiSettings.development(0), engine -> new Sent(), engine -> accounts);

  /** The ledger knows a sender by the number of its key alone. */
  @BeforeEach
  void registerBanks() {
    for (String bank : List.of("bank-1", "bank-2")) {
      server.engine.settle(MemberBodies.participant(bank, Roles.SUBMIT));
      server.engine.settle(MemberBodies.addKey(bank, SigningKey.generate(), Roles.SUBMIT));
    }
  }

  @AfterEach
  void stop() {
    server.close();
  }

  /** A bank without its own scope of ids, so that the test can predict them. */
  private static Submitter bank(int owner, int roles) {
    return new Submitter(Id.OPERATOR, owner, owner, owner, ALICE, roles, List.of());
  }

  /** Every request comes from {@link #sender}. */
  private final class Sent implements Gate {
    @Override
    public void expect(ApiRequest request) {}

    @Override
    public CompletionStage<Submitter> admit(ApiRequest request, byte[] body) {
      return CompletableFuture.completedFuture(sender);
    }
  }

  /**
   * Guarded accounts with numbers from 1. Every third has no waiting request, although the index
   * lists it.
   */
  private static final class Waiting implements Accounts {
    private final Set<Id> silent = new HashSet<>();
    private final Set<Id> asksAlice = new HashSet<>();
    private volatile boolean lost;
    private volatile int count = ACCOUNTS;

    @Override
    public CompletionStage<List<Id>> withWaiting() {
      return CompletableFuture.completedFuture(
          IntStream.rangeClosed(1, count).mapToObj(ApprovalListTest::account).toList());
    }

    @Override
    public CompletionStage<AccountAnswer> waiting(
        Id account, WaitingCursor after, int limit, Id approver) {
      if (lost) {
        return CompletableFuture.failedFuture(
            TallystickException.of(ErrorKind.OUTCOME_UNKNOWN, "outcome_unknown", "it is gone"));
      }
      if (silent.contains(account)) {
        return CompletableFuture.failedFuture(
            TallystickException.of(ErrorKind.UNAVAILABLE, "policy_unavailable", "it moves"));
      }
      boolean waits =
          account.low() % 3 != 0 && (approver.equals(Id.ZERO) || asksAlice.contains(account));
      String document = "{\"account\":\"" + account.toText() + "\",\"waiting\":[],\"cursor\":null}";
      return CompletableFuture.completedFuture(
          AccountAnswer.document(waits, document.getBytes(StandardCharsets.US_ASCII)));
    }

    @Override
    public CompletionStage<AccountAnswer> submit(Body body, long deadlineNanos) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<AccountAnswer> setPolicy(Id account, Policy p, long version, Id maker) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<AccountAnswer> show(Id account) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<AccountAnswer> approve(Id account, Id what, Id key, byte[] signature) {
      throw new UnsupportedOperationException();
    }

    @Override
    public CompletionStage<AccountAnswer> decline(
        Id account, Id what, Id key, byte[] signature, String reason) {
      throw new UnsupportedOperationException();
    }
  }

  private static Id account(long number) {
    return new Id(0, number);
  }

  /** Creates the sender's accounts with these numbers. */
  private void open(IntStream numbers) throws Exception {
    Submitter owner = sender;
    sender = Submitter.NOBODY;
    server.post("/v1/ledgers", "{\"code\":\"EUR\"}");
    sender = owner;
    String rows =
        numbers
            .mapToObj(
                number ->
                    "{\"id\":\""
                        + account(number).toText()
                        + "\",\"ledger\":\"EUR\",\"code\":1,\"flags\":[\"guarded\"]}")
            .collect(Collectors.joining(",", "[", "]"));
    assertThat(server.post("/v1/accounts", rows).body()).contains("created");
  }

  private List<Long> listed(JsonNode page, String field) {
    List<Long> numbers = new ArrayList<>();
    for (JsonNode one : page.get(field)) {
      String id = one.isTextual() ? one.asText() : one.get("account").asText();
      numbers.add(Id.parse(id, Id.OPERATOR).low());
    }
    return numbers;
  }

  /** Reads a page and checks it against its schema. */
  private JsonNode page(String query) throws Exception {
    JsonNode page = ServerUnderTest.json(server.get("/v1/approvals" + query));
    JsonNode document =
        new ObjectMapper(new YAMLFactory()).readTree(server.get("/openapi.yaml").body());
    JsonNode schema = document.at("/components/schemas/WaitingAccounts");
    assertThat(new SchemaCheck(document).check(schema, page, "")).as("%s", page).isNull();
    return page;
  }

  private static List<Long> waiting(IntStream numbers) {
    return numbers.filter(number -> number % 3 != 0).asLongStream().boxed().toList();
  }

  @Test
  void everyAccountWithSomethingToShowStandsOnOnePage() throws Exception {
    open(IntStream.rangeClosed(1, ACCOUNTS));
    List<Long> seen = new ArrayList<>();
    String cursor = "";
    do {
      JsonNode page = page("?limit=7" + cursor);
      assertThat(page.get("accounts").size()).isLessThanOrEqualTo(7);
      seen.addAll(listed(page, "accounts"));
      cursor = page.get("cursor").isNull() ? null : "&cursor=" + page.get("cursor").asText();
    } while (cursor != null);
    assertThat(seen).isEqualTo(waiting(IntStream.rangeClosed(1, ACCOUNTS)));
  }

  @Test
  void aReadThatFindsNoAnswerLeavesNoOutcomeOpen() throws Exception {
    open(IntStream.rangeClosed(1, 2));
    accounts.lost = true;
    HttpResponse<String> answer = server.get("/v1/accounts/1/approvals");
    assertThat(answer.statusCode()).isEqualTo(503);
    assertThat(ServerUnderTest.json(answer).get("code").asText()).isEqualTo("read_timed_out");
  }

  @Test
  void anAccountThatDoesNotAnswerIsNamedAndHoldsUpNoOther() throws Exception {
    open(IntStream.rangeClosed(1, 20));
    accounts.silent.add(account(4));
    JsonNode page = page("");
    assertThat(listed(page, "unanswered")).containsExactly(4L);
    assertThat(listed(page, "accounts"))
        .isEqualTo(waiting(IntStream.rangeClosed(1, 20).filter(number -> number != 4)));
  }

  @Test
  void ofOthersAccountsThatDoNotAnswerNotEvenTheIdIsTold() throws Exception {
    open(IntStream.rangeClosed(1, 10));
    sender = bank(2, Roles.SUBMIT | Roles.READ | Roles.APPROVE);
    open(IntStream.rangeClosed(11, 20));
    accounts.silent.addAll(List.of(account(4), account(13)));
    JsonNode page = page("");
    assertThat(listed(page, "unanswered")).containsExactly(13L);
    assertThat(page.path("others_unanswered").asBoolean()).isTrue();
    sender = bank(2, Roles.READ);
    assertThat(page("").has("others_unanswered")).isFalse();
  }

  @Test
  void noCursorNamesOrCountsHiddenAccounts() throws Exception {
    accounts.count = 700;
    open(IntStream.rangeClosed(1, 699));
    sender = bank(2, Roles.SUBMIT | Roles.READ | Roles.APPROVE);
    open(IntStream.of(700));
    assertThat(listed(page(""), "accounts")).containsExactly(700L);
    JsonNode last = page("?limit=1&cursor=" + account(698).toHex());
    accounts.count = 710;
    assertThat(page("?limit=1&cursor=" + account(698).toHex())).isEqualTo(last);
    assertThat(last.get("cursor").asText()).isEqualTo(account(700).toHex());
  }

  @Test
  void noCursorLocatesAHiddenAccountThatDoesNotAnswer() throws Exception {
    open(IntStream.rangeClosed(1, 10));
    sender = bank(2, Roles.READ | Roles.APPROVE);
    accounts.silent.add(account(4));
    accounts.asksAlice.add(account(2));
    assertThat(page("?cursor=" + account(4).toHex()))
        .isEqualTo(page("?cursor=" + account(3).toHex()));
    assertThat(page("?cursor=" + account(2).toHex()).get("accounts")).isEmpty();
  }

  @Test
  void ofOthersAccountsAnApproverSeesWhatAsksForHisKeyAlone() throws Exception {
    open(IntStream.rangeClosed(1, 10));
    sender = bank(2, Roles.SUBMIT | Roles.READ);
    open(IntStream.rangeClosed(11, 20));
    accounts.asksAlice.addAll(List.of(account(2), account(13)));
    List<Long> own = waiting(IntStream.rangeClosed(11, 20));
    assertThat(listed(page(""), "accounts")).isEqualTo(own);
    sender = bank(2, Roles.READ | Roles.APPROVE);
    List<Long> withAsked = new ArrayList<>(List.of(2L));
    withAsked.addAll(own);
    assertThat(listed(page(""), "accounts")).isEqualTo(withAsked);
    assertThat(listed(page("?approver=" + KeyIds.text(ALICE)), "accounts"))
        .containsExactly(2L, 13L);
    assertThat(listed(page("?approver=" + "0".repeat(31) + "1"), "accounts")).containsExactly(13L);
    sender = bank(2, Roles.SUBMIT);
    assertThat(server.get("/v1/approvals").statusCode()).isEqualTo(403);
  }
}
