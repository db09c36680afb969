package io.tallystick.account.chain;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.FutureReply;
import io.tallystick.account.MemberBodies;
import io.tallystick.account.TestLedger;
import io.tallystick.participant.Submitter;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import io.tallystick.settlement.Body;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** Three people who approve requests, with their keys on the ledger. */
public final class Approvers {
  private static final ObjectMapper JSON = new ObjectMapper();

  private static final String BANK = "bank-a";
  private static final int KEY_ROLES = Roles.SUBMIT | Roles.APPROVE;
  private static final long OVERLAP_NANOS = TimeUnit.DAYS.toNanos(365);

  public final SigningKey alice = SigningKey.generate();
  public final SigningKey bob = SigningKey.generate();
  public final SigningKey carol = SigningKey.generate();
  private final TestLedger ledger;
  private final List<Id> listed = new ArrayList<>();

  public Approvers(TestLedger ledger) {
    this.ledger = ledger;
    listed.addAll(List.of(alice.id(), bob.id(), carol.id()));
    // The accounts are the operator's, so only an operator's people can debit them. No key has that
    // role: the ledger would then refuse bodies without a key.
    apply(MemberBodies.participant(BANK, KEY_ROLES | Roles.OPERATOR));
    Stream.of(alice, bob, carol).forEach(key -> apply(MemberBodies.addKey(BANK, key, KEY_ROLES)));
  }

  /** Adds another bank with one approver, who is not listed in {@link #policy}. */
  public SigningKey ofOtherBank() {
    SigningKey key = SigningKey.generate();
    apply(MemberBodies.participant("bank-b", KEY_ROLES));
    apply(MemberBodies.addKey("bank-b", key, KEY_ROLES));
    return key;
  }

  /** Adds a key of the same bank with a limit such as {@code hold:7:100:200:any}. */
  public Submitter limitedTo(String limit) {
    SigningKey key = SigningKey.generate();
    apply(MemberBodies.addLimitedKey(BANK, key, KeyLimit.parse(limit)));
    return ledger.members().key(key.id()).orElseThrow().submitter();
  }

  /** Revokes alice's key. */
  public void revokeAlice() {
    apply(MemberBodies.revokeKey(BANK, alice.id()));
  }

  /**
   * Adds alice's next key to the approvers, beside the one that it replaces. Both are valid for
   * now.
   *
   * @param number that the ledger is expected to give the key, from 4 on
   */
  public SigningKey rotate(int number, SigningKey replaced) {
    SigningKey next = SigningKey.generate();
    apply(
        MemberBodies.rotateKey(BANK, next, KEY_ROLES, replaced.id(), ledger.now() + OVERLAP_NANOS));
    assertThat(ledger.members().key(next.id()).orElseThrow().key().number()).isEqualTo(number);
    listed.add(next.id());
    return next;
  }

  private void apply(Body body) {
    assertThat(ledger.apply(body).results()).containsExactly(0);
  }

  /** The same body, submitted by alice. */
  public Body byAlice(Body body) {
    return by(ledger.members().key(alice.id()).orElseThrow().submitter(), body);
  }

  /** The same body, submitted by someone else. */
  public static Body by(Submitter submitter, Body body) {
    return new Body(
        body.kind(),
        body.rows(),
        body.records(),
        body.names(),
        body.balances(),
        body.values(),
        submitter);
  }

  /**
   * A policy that requires a number of approvals above an amount, within a time limit in seconds.
   */
  public Policy policy(int approvals, long above, long aDay, long seconds) {
    return new Policy(
        false,
        Policy.NO_LIMIT,
        List.of(new WindowLimit(86_400, aDay, Policy.NO_LIMIT)),
        List.of(),
        listed,
        approvals,
        above,
        seconds,
        0,
        false,
        Map.of());
  }

  /** Requests waiting at an account. */
  static List<JsonNode> waiting(ChainNode node, Id account) {
    return waiting(node.waitingNow(account).join());
  }

  /** Waiting requests, from the response of an account's actor. */
  static List<JsonNode> waiting(AccountAnswer shown) {
    List<JsonNode> all = new ArrayList<>();
    json(CompletableFuture.completedFuture(shown)).get("waiting").forEach(all::add);
    return all;
  }

  static JsonNode json(CompletableFuture<AccountAnswer> answer) {
    try {
      return JSON.readTree(answer.get(20, TimeUnit.SECONDS).document());
    } catch (Exception e) {
      throw new AssertionError(e);
    }
  }

  /** Approves the only waiting request of an account. */
  static String approve(ChainNode node, Id account, SigningKey key) {
    List<JsonNode> waiting = waiting(node, account);
    assertThat(waiting).hasSize(1);
    return ChainNode.words(approve(node, account, waiting.get(0), key));
  }

  static CompletableFuture<AccountAnswer> approve(
      ChainNode node, Id account, JsonNode waiting, SigningKey key) {
    byte[] statement = Base64.getDecoder().decode(waiting.get("statement").asText());
    return approve(node, account, id(waiting), key, key.sign(statement));
  }

  static CompletableFuture<AccountAnswer> approve(
      ChainNode node, Id account, Id what, SigningKey key, byte[] signature) {
    FutureReply reply = new FutureReply();
    node.actors.get(account).tell(new AccountCommand.Approve(what, key.id(), signature, reply));
    return reply.answer();
  }

  static Id id(JsonNode waiting) {
    return Id.parse(waiting.get("id").asText(), Id.OPERATOR);
  }
}
