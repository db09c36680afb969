package io.tallystick.account.guard;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand;
import io.tallystick.account.Actors;
import io.tallystick.account.MemoryJournal;
import io.tallystick.account.TestLedger;
import io.tallystick.account.chain.Approvers;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.settlement.Body;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.awaitility.Awaitility;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Single transfers that need approvals: whose approvals count, until when, and how other requests
 * with the same id are handled.
 */
class WaitingTransferTest {
  private static final int TOO_LATE_S = 61;
  private static final int EXISTS = TransferResult.EXISTS.number();
  @RegisterExtension static final Actors ACTORS = new Actors();

  private final TestLedger ledger = new TestLedger();
  private final MemoryJournal journal = new MemoryJournal();
  private final Approvers people = new Approvers(ledger);

  private Policy approvals(int needed) {
    return people.policy(needed, 0, 1_000, 60);
  }

  /**
   * An owner whose policy requires this many approvals, with a waiting transfer of 5 under the id
   * 1.
   */
  private Owner ownerWhere(int needed) {
    return where(new Owner(ACTORS.kit(), ledger, journal), needed);
  }

  /** The same, for an owner that only acts when told to. */
  private Owner idleOwnerWhere(int needed) {
    GuardSettings settings = new GuardSettings(1_024, 256, 4, 120_000, 3_600_000);
    return where(new Owner(ACTORS.kit(), ledger, journal, settings), needed);
  }

  private Owner where(Owner owner, int needed) {
    assertThat(Owner.words(owner.policy(approvals(needed), 0, Id.ZERO))).isEqualTo("done");
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    return owner;
  }

  private static String approve(Owner owner, SigningKey key, byte[] signature) {
    return Owner.words(owner.approve(new Id(0, 1), key.id(), signature));
  }

  private static void nothingWaits(Owner owner) {
    Awaitility.await().until(() -> owner.waiting(1) == null);
  }

  private GuardEvent.End end() throws Exception {
    return ((GuardEvent.Ended) last()).how();
  }

  private GuardEvent last() throws Exception {
    List<byte[]> events =
        journal
            .open(JournalIds.of(TestLedger.VAULT))
            .toCompletableFuture()
            .get(10, TimeUnit.SECONDS)
            .events();
    return GuardEventBytes.read(events.get(events.size() - 1));
  }

  @Test
  void anApprovalOfAKeyThatIsRevokedBeforeTheLastOneCountsNoMore() throws Exception {
    Owner owner = ownerWhere(2);
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    people.revokeAlice();
    assertThat(owner.approve(1, people.bob)).isEqualTo("waits");
    assertThat(ledger.debited()).isZero();
    assertThat(owner.waiting(1).get("approved")).hasSize(2);
    assertThat(owner.waiting(1).get("approvals_counted").asInt()).isEqualTo(1);
    assertThat(owner.approve(1, people.carol)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void noApprovalCountsOnceItsTimeIsOverAlsoWhereThePolicyAskedForMoreMeanwhile() throws Exception {
    Owner owner = idleOwnerWhere(2);
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    assertThat(Owner.words(owner.policy(approvals(3), 1, Id.ZERO))).isEqualTo("done");
    assertThat(owner.approve(1, people.bob)).isEqualTo("waits");
    byte[] last = people.carol.sign(owner.statement(1));
    ledger.pass(TOO_LATE_S);
    assertThat(approve(owner, people.carol, last)).isEqualTo("approval_expired");
    assertThat(owner.waiting(1)).isNull();
    assertThat(end()).isEqualTo(GuardEvent.End.EXPIRED);
    assertThat(ledger.debited()).isZero();
  }

  @Test
  void whatHadExpiredDoesNotSettleWhenThePolicyAsksForLessAgain() throws Exception {
    Owner owner = ownerWhere(2);
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    assertThat(Owner.words(owner.policy(approvals(3), 1, Id.ZERO))).isEqualTo("done");
    assertThat(owner.approve(1, people.bob)).isEqualTo("waits");
    ledger.pass(TOO_LATE_S);
    assertThat(Owner.words(owner.policy(approvals(2), 2, Id.ZERO))).isEqualTo("done");
    nothingWaits(owner);
    assertThat(ledger.debited()).isZero();
  }

  @Test
  void whatNeedsNoApprovalsAnyMoreSettlesWhenItIsSentAgainAndNotBefore() throws Exception {
    Owner owner = ownerWhere(2);
    assertThat(Owner.words(owner.policy(approvals(0), 1, Id.ZERO))).isEqualTo("done");
    assertThat(owner.waiting(1).get("approvals_needed").asInt()).isZero();
    assertThat(ledger.debited()).isZero();
    assertThat(owner.result(1, 6)).isEqualTo("exists_with_different_amount");
    assertThat(owner.result(1, 5)).isEqualTo("created");
    assertThat(owner.waiting(1)).isNull();
    assertThat(owner.result(1, 5)).isEqualTo("exists");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void whatHasAllApprovalsThatANewPolicyAsksForSettles() throws Exception {
    Owner owner = ownerWhere(3);
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    assertThat(Owner.words(owner.policy(approvals(2), 1, Id.ZERO))).isEqualTo("done");
    assertThat(owner.waiting(1).get("approvals_needed").asInt()).isEqualTo(2);
    assertThat(owner.approve(1, people.bob)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void whatIsSentAgainAfterItsTimeIsAskedForAnew() throws Exception {
    Owner owner = idleOwnerWhere(2);
    assertThat(owner.approve(1, people.alice)).isEqualTo("waits");
    ledger.pass(TOO_LATE_S);
    assertThat(owner.result(1, 6)).isEqualTo("waits");
    assertThat(owner.waiting(1).get("amount").asText()).isEqualTo("6");
    assertThat(owner.waiting(1).get("approved")).isEmpty();
  }

  @Test
  void anOwnerThatMovesTellsTheLastApproverWhatBecameOfTheTransfer() throws Exception {
    Owner owner = idleOwnerWhere(1);
    byte[] signature = people.alice.sign(owner.statement(1));
    owner.node.pause();
    var approver = owner.approve(new Id(0, 1), people.alice.id(), signature);
    Awaitility.await().until(() -> owner.node.held() == 1);
    // The actor asks the ledger whether the transfer exists, and all other requests wait for the
    // response.
    var forbidden = owner.submit(2, 1_001);
    Awaitility.await().until(() -> owner.node.held() == 2);
    owner.actor.tell(new AccountCommand.Stop());
    owner.node.resume();
    assertThat(Owner.words(forbidden)).isEqualTo("policy_refused window_amount");
    assertThat(Owner.words(approver)).isEqualTo("done");
    assertThat(end()).isEqualTo(GuardEvent.End.SETTLED);
  }

  @Test
  void anActorThatAnotherHasFollowedWritesNothing() {
    Owner old = idleOwnerWhere(2);
    Owner next = new Owner(ACTORS.kit(), ledger, journal);
    assertThat(next.result(2, 5)).isEqualTo("waits");
    int events = journal.size();
    assertThat(old.result(3, 5)).as("would wait").isEqualTo("policy_unavailable");
    assertThat(journal.size()).isEqualTo(events);
    assertThat(old.result(3, 5)).as("the journal was read again").isEqualTo("waits");
    assertThat(journal.size()).isEqualTo(events + 1);
  }

  @Test
  void anActorThatAnotherHasFollowedEndsNoWait() {
    Owner old = idleOwnerWhere(2);
    GuardSettings idle = new GuardSettings(1_024, 256, 4, 120_000, 3_600_000);
    assertThat(new Owner(ACTORS.kit(), ledger, journal, idle).result(2, 5)).isEqualTo("waits");
    int events = journal.size();
    ledger.pass(TOO_LATE_S);
    assertThat(old.result(1, 5)).as("has expired").isEqualTo("policy_unavailable");
    assertThat(journal.size()).isEqualTo(events);
  }

  @Test
  void anActorThatNeverClaimedDoesNotTakeOverFromOneThatWroteSince() throws Exception {
    Owner first = idleOwnerWhere(2);
    Owner reader = new Owner(ACTORS.kit(), ledger, journal);
    assertThat(reader.waiting(1)).isNotNull();
    assertThat(first.result(2, 5)).isEqualTo("waits");
    Owner next = new Owner(ACTORS.kit(), ledger, journal);
    assertThat(next.result(3, 5)).isEqualTo("waits");
    assertThat(reader.result(4, 5)).isEqualTo("policy_unavailable");
    assertThat(reader.result(4, 5)).isEqualTo("waits");
    assertThat(reader.waiting(3)).isNotNull();
  }

  @Test
  void whatIsBeingSettledWhenItsTimeIsOverIsNotSaidToHaveExpired() throws Exception {
    Owner owner = ownerWhere(1);
    byte[] late = people.bob.sign(owner.statement(1));
    byte[] inTime = people.alice.sign(owner.statement(1));
    owner.node.pause();
    CompletableFuture<AccountAnswer> first = owner.approve(new Id(0, 1), people.alice.id(), inTime);
    Awaitility.await().until(() -> owner.node.held() == 1);
    ledger.pass(TOO_LATE_S);
    assertThat(approve(owner, people.bob, late)).isEqualTo("policy_unavailable");
    assertThat(owner.result(1, 5)).isEqualTo("waits");
    owner.node.resume();
    assertThat(Owner.words(first)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
    assertThat(end()).isEqualTo(GuardEvent.End.SETTLED);
  }

  @Test
  void whatSettledInTimeWithoutAnybodyKnowingEndsAsSettled() throws Exception {
    Owner owner = ownerWhere(1);
    owner.node.loseAnswers(true);
    assertThat(owner.approve(1, people.alice)).isEqualTo("outcome_unknown");
    ledger.pass(TOO_LATE_S);
    owner.node.loseAnswers(false);
    nothingWaits(owner);
    assertThat(end()).isEqualTo(GuardEvent.End.SETTLED);
    assertThat(ledger.created(1)).isEqualTo(1);
  }

  @Test
  void whatSettledIsKnownAsSettledThoughItsSubmitterIsRevokedSince() throws Exception {
    Owner owner = ownerWhere(1);
    Body own = people.byAlice(TestLedger.transfer(2, 7));
    assertThat(Owner.words(owner.submit(own))).isEqualTo("waits");
    owner.node.loseAnswers(true);
    assertThat(owner.approve(2, people.bob)).isEqualTo("outcome_unknown");
    people.revokeAlice();
    owner.node.loseAnswers(false);
    Awaitility.await().until(() -> owner.waiting(2) == null);
    assertThat(ledger.debited()).isEqualTo(7);
    assertThat(last())
        .isEqualTo(new GuardEvent.Ended(new Id(0, 2), GuardEvent.End.SETTLED, EXISTS));
  }

  @Test
  void whatSettledWaitsNoMoreThoughItsApproverIsRevokedSince() throws Exception {
    Owner owner = ownerWhere(1);
    owner.node.loseAnswers(true);
    assertThat(owner.approve(1, people.alice)).isEqualTo("outcome_unknown");
    people.revokeAlice();
    owner.node.loseAnswers(false);
    nothingWaits(owner);
    assertThat(end()).isEqualTo(GuardEvent.End.SETTLED);
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @ParameterizedTest
  @CsvSource({
    "nothing,            waits",
    "flags,              exists_with_different_flags",
    "timeout,            exists_with_different_timeout",
    "credit_account_id,  exists_with_different_credit_account_id",
    "amount,             exists_with_different_amount",
    "user_data_128,      exists_with_different_user_data_128",
    "user_data_64,       exists_with_different_user_data_64",
    "user_data_32,       exists_with_different_user_data_32",
    "ledger,             exists_with_different_ledger",
    "code,               exists_with_different_code",
    "code and amount,    exists_with_different_amount",
    "timestamp,          timestamp_must_be_zero",
  })
  void anotherTransferUnderItsIdIsToldWhatDiffersAsByTheLedger(String what, String result)
      throws Exception {
    Owner owner = ownerWhere(1);
    Body other = TestLedger.transfer(1, what.endsWith("amount") ? 6 : 5);
    byte[] row = other.records();
    switch (what) {
      case "flags" -> TransferRequest.flags(row, 0, TransferFlags.PENDING);
      case "timeout" -> TransferRequest.timeout(row, 0, 9);
      case "credit_account_id" -> TransferRequest.creditAccountId(row, 0, 0, 9);
      case "user_data_128" -> TransferRequest.userData128(row, 0, 1, 0);
      case "user_data_64" -> TransferRequest.userData64(row, 0, 1);
      case "user_data_32" -> TransferRequest.userData32(row, 0, 20_261_220);
      case "ledger" -> TransferRequest.ledger(row, 0, 840);
      case "code", "code and amount" -> TransferRequest.code(row, 0, 2);
      case "timestamp" -> TransferRequest.timestamp(row, 0, 1);
      default -> {}
    }
    assertThat(Owner.words(owner.submit(other))).isEqualTo(result);
    assertThat(owner.approve(1, people.alice)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(5);
  }

  @Test
  void aTransferThatNeedsItsSubmittersApprovalIsRefused() {
    Owner owner = ownerWhere(3);
    Body own = people.byAlice(TestLedger.transfer(2, 7));
    assertThat(Owner.words(owner.submit(own))).as("two are left").isEqualTo("approvers_gone");
    assertThat(owner.result(3, 7)).as("submitted by another").isEqualTo("waits");
  }

  @Test
  void whoeverSubmitsATransferDoesNotApproveIt() throws Exception {
    Owner owner = ownerWhere(1);
    Body own = people.byAlice(TestLedger.transfer(2, 7));
    assertThat(Owner.words(owner.submit(own))).isEqualTo("waits");
    assertThat(owner.approve(2, people.alice)).isEqualTo("approver_is_maker");
    assertThat(ledger.debited()).isZero();
    assertThat(owner.approve(2, people.bob)).isEqualTo("done");
    assertThat(owner.approve(1, people.alice)).isEqualTo("done");
    assertThat(ledger.debited()).isEqualTo(12);
  }

  @Test
  void closingTheAccountNeedsApprovalsThoughNothingIsDebited() {
    Owner owner = ownerWhere(1);
    assertThat(owner.result(2, 0)).isEqualTo("created");
    Body closing = TestLedger.transfer(3, 0);
    TransferRequest.flags(
        closing.records(), 0, TransferFlags.PENDING | TransferFlags.CLOSING_DEBIT);
    assertThat(Owner.words(owner.submit(closing))).isEqualTo("waits");
    assertThat(owner.result(4, 0)).isEqualTo("created");
  }
}
