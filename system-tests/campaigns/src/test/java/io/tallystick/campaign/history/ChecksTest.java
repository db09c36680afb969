package io.tallystick.campaign.history;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.LittleEndian;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.BodyKind;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Each check finds its kind of error, and nothing in a correct history. */
final class ChecksTest {
  private static final int CREATED = TransferResult.CREATED.number();
  private static final int EXISTS = TransferResult.EXISTS.number();

  private final SplittableRandom random = new SplittableRandom(1);
  private final Findings findings = new Findings();
  private final ClientMemory memory = new ClientMemory();
  private final List<byte[]> settled = new ArrayList<>();
  private Id alice;
  private Id bob;
  private Id poor;
  private long clock = 100;

  @BeforeEach
  void accounts() {
    Rows rows = new Rows();
    alice = rows.account(1, 0);
    bob = rows.account(2, 0);
    poor = rows.account(3, AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS);
    ClientBody body = new ClientBody(1, 0, BodyKind.ACCOUNTS, false, 3, rows.records());
    memory.body(body, tick(), 0);
    memory.answered(1, tick(), 200, new AnswerRows(new int[3], new long[3]));
    for (int i = 0; i < 3; i++) {
      settle(body, i, RecordType.ACCOUNT_CREATED, 0, 0);
    }
  }

  @Test
  void aRightHistoryHasNoFindings() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    ClientBody refused = body(3, poor, bob, 50, 0);
    sendAndAnswer(refused, TransferResult.EXCEEDS_CREDITS.number());
    settle(refused, 0, RecordType.TRANSFER_REFUSED, TransferResult.EXCEEDS_CREDITS.number(), 0);
    ClientBody again = new ClientBody(4, 0, BodyKind.TRANSFERS, true, 1, one.records());
    sendAndAnswer(again, EXISTS);
    assertThat(check()).isEmpty();
  }

  @Test
  void anAnsweredTransferThatIsNotThereIsFound() {
    sendAndAnswer(body(2, alice, bob, 50, 0), CREATED);
    assertThat(check()).singleElement().asString().contains("it does not exist");
  }

  @Test
  void aTransferSettledTwiceIsFound() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    assertThat(check()).anyMatch(finding -> finding.contains("settled twice"));
  }

  @Test
  void aTransferThatTwoBodiesWereToldTheyCreatedIsFound() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    sendAndAnswer(new ClientBody(3, 0, BodyKind.TRANSFERS, true, 1, one.records()), CREATED);
    assertThat(check()).singleElement().asString().contains("body 2 received the same result");
  }

  @Test
  void aTransferSettledWithAnotherAmountIsFound() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    TransferRequest.amount(settled.get(3), 0, 51);
    assertThat(check()).anyMatch(finding -> finding.contains("no client sent with this content"));
  }

  @Test
  void aResultThatTheRulesDoNotGiveIsFound() {
    ClientBody one = body(2, poor, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    assertThat(check())
        .singleElement()
        .asString()
        .contains("is created, expected by the rules: exceeds_credits");
  }

  @Test
  void whatTookEffectUnseenIsFoundUnlessAnAttemptGotNoAnswer() {
    ClientBody told = body(2, alice, bob, 50, 0);
    sendAndAnswer(told, EXISTS);
    settle(told, 0, RecordType.TRANSFER_CREATED, 0, 50);
    ClientBody lost = body(3, alice, bob, 60, 0);
    memory.body(lost, tick(), 0);
    memory.lost(3, tick());
    memory.answered(3, tick(), 200, answer(EXISTS));
    settle(lost, 0, RecordType.TRANSFER_CREATED, 0, 60);
    assertThat(check())
        .singleElement()
        .asString()
        .contains("body 2")
        .contains("without an acknowledgement");
  }

  @Test
  void anOrderAgainstTheClientsClockIsFound() {
    ClientBody first = body(2, alice, bob, 50, 0);
    ClientBody second = body(3, alice, bob, 60, 0);
    sendAndAnswer(first, CREATED);
    sendAndAnswer(second, CREATED);
    settle(second, 0, RecordType.TRANSFER_CREATED, 0, 60);
    settle(first, 0, RecordType.TRANSFER_CREATED, 0, 50);
    assertThat(check())
        .containsExactly("body 3 was sent after the response to body 2 but was settled before it");
  }

  @Test
  void aBodyInTwoBatchesIsFound() {
    Rows rows = new Rows();
    rows.transfer(random, alice, bob, 1, 0);
    rows.transfer(random, alice, bob, 2, 0);
    ClientBody two = new ClientBody(2, 0, BodyKind.TRANSFERS, true, 2, rows.records());
    memory.body(two, tick(), 0);
    memory.answered(2, tick(), 200, new AnswerRows(new int[2], new long[2]));
    settle(two, 0, RecordType.TRANSFER_CREATED, 0, 1);
    settle(two, 1, RecordType.TRANSFER_CREATED, 0, 2);
    // Here every settled record is in its own batch.
    assertThat(check()).singleElement().asString().contains("a different batch");
  }

  @Test
  void aRowThatBrokeItsChainIsJudgedAfterTheRowsBeforeIt() {
    Rows rows = new Rows();
    rows.transfer(random, alice, poor, 40, TransferFlags.LINKED);
    rows.transfer(random, poor, bob, 41, 0);
    ClientBody chain = new ClientBody(2, 0, BodyKind.TRANSFERS, true, 2, rows.records());
    memory.body(chain, tick(), 0);
    memory.answered(
        2,
        tick(),
        200,
        new AnswerRows(
            new int[] {
              TransferResult.LINKED_EVENT_FAILED.number(), TransferResult.EXCEEDS_CREDITS.number()
            },
            new long[2]));
    settle(chain, 1, RecordType.TRANSFER_REFUSED, TransferResult.EXCEEDS_CREDITS.number(), 0);
    ClientBody solvent = body(3, poor, bob, 1, 0);
    sendAndAnswer(solvent, TransferResult.EXCEEDS_CREDITS.number());
    settle(solvent, 0, RecordType.TRANSFER_REFUSED, TransferResult.EXCEEDS_CREDITS.number(), 0);
    assertThat(check()).isEmpty();
  }

  @Test
  void aHoldIsPostedOnceAndReleasedOnlyWhenDue() {
    ClientBody hold = body(2, alice, bob, 50, TransferFlags.PENDING);
    TransferRequest.timeout(hold.records(), 0, 1);
    sendAndAnswer(hold, CREATED);
    settle(hold, 0, RecordType.TRANSFER_CREATED, 0, 50);
    byte[] expiry = new byte[StoredRecord.BYTES];
    TransferRequest.pendingId(
        expiry,
        0,
        TransferRequest.idHigh(hold.records(), 0),
        TransferRequest.idLow(hold.records(), 0));
    TransferRequest.timestamp(expiry, 0, 10_000);
    StoredRecord.tail(expiry, 0, RecordType.PENDING_EXPIRED, 0, 50, -1, -1, 0, 3);
    settled.add(expiry);
    assertThat(check()).singleElement().asString().contains("expected by the rules: -1");
  }

  @Test
  void aHoldThatIsNeverReleasedIsFound() {
    ClientBody hold = body(2, alice, bob, 50, TransferFlags.PENDING);
    TransferRequest.timeout(hold.records(), 0, 1);
    sendAndAnswer(hold, CREATED);
    settle(hold, 0, RecordType.TRANSFER_CREATED, 0, 50);
    for (int number = 3; number <= 4; number++) {
      ClientBody later = body(number, alice, bob, 60, 0);
      sendAndAnswer(later, CREATED);
      settle(later, 0, RecordType.TRANSFER_CREATED, 0, 60);
      TransferRequest.timestamp(settled.get(settled.size() - 1), 0, number * 1_000_000_000L);
    }
    assertThat(check()).containsExactly("record 4 precedes the release of 1 expired holds");
  }

  @Test
  void anAccountThatLostItsLimitIsFound() {
    byte[] account = settled.get(2);
    LittleEndian.putShort(account, AccountRequest.FLAGS, (short) 0);
    assertThat(check())
        .singleElement()
        .asString()
        .contains("which was requested with different content");
  }

  @Test
  void aGroupsNodeMayFindByLookingUpWhatALostLeaderSettledButNotWhatItRefused() {
    ClientBody found = body(2, alice, bob, 50, 0);
    sendAndAnswer(found, EXISTS);
    settle(found, 0, RecordType.TRANSFER_CREATED, 0, 50);
    ClientBody refused = body(3, alice, bob, 60, 0);
    sendAndAnswer(refused, TransferResult.DEBIT_ACCOUNT_NOT_FOUND.number());
    settle(refused, 0, RecordType.TRANSFER_CREATED, 0, 60);
    assertThat(check(true))
        .allSatisfy(finding -> assertThat(finding).contains("body 3"))
        .isNotEmpty();
  }

  @Test
  void aTransferThatMovedAnotherAmountThanItsRowIsFound() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 49);
    assertThat(check()).containsExactly("record 3 moved 49, expected by the rules: 50");
  }

  @Test
  void aBodyThatTookEffectInPartIsFound() {
    Rows rows = new Rows();
    rows.transfer(random, alice, bob, 1, 0);
    rows.transfer(random, alice, bob, 2, 0);
    ClientBody two = new ClientBody(2, 0, BodyKind.TRANSFERS, true, 2, rows.records());
    memory.body(two, tick(), 0);
    memory.lost(2, tick());
    memory.answered(2, tick(), 200, new AnswerRows(new int[] {EXISTS, EXISTS}, new long[2]));
    settle(two, 0, RecordType.TRANSFER_CREATED, 0, 1);
    assertThat(check()).singleElement().asString().contains("row 1 of body 2", "it does not exist");
  }

  @ParameterizedTest
  @CsvSource({"422,1", "429,1", "503,1", "504,0"})
  void aBodyThatWasSentOnceTakesEffectOnlyIfItsOutcomeWasUnknown(int status, int found) {
    ClientBody one = body(2, alice, bob, 50, 0);
    memory.body(one, tick(), 0);
    memory.answered(2, tick(), status, new AnswerRows(new int[0], new long[0]));
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    replay();
    new AnswerCheck(memory, findings, true, true).check();
    assertThat(findings.kept())
        .hasSize(found)
        .allMatch(finding -> finding.contains("without an acknowledgement"));
  }

  @Test
  void aDebitOfAGuardedAccountWithoutAGrantIsFound() {
    Rows rows = new Rows();
    Id guarded = rows.account(4, AccountFlags.GUARDED);
    ClientBody account = new ClientBody(2, 0, BodyKind.ACCOUNTS, false, 1, rows.records());
    sendAndAnswer(account, CREATED);
    settle(account, 0, RecordType.ACCOUNT_CREATED, 0, 0);
    for (int incarnation = 0; incarnation <= 1; incarnation++) {
      ClientBody debit = body(3 + incarnation, guarded, bob, 1, 0);
      sendAndAnswer(debit, CREATED);
      settle(debit, 0, RecordType.TRANSFER_CREATED, 0, 1);
      StoredRecord.tail(
          settled.get(4 + incarnation),
          0,
          RecordType.TRANSFER_CREATED,
          0,
          1,
          -1,
          -1,
          incarnation,
          -1);
    }
    assertThat(check()).containsExactly("record 4 debits a guarded account without a grant");
  }

  @Test
  void aForgottenTransferThatIsSettledAgainIsFound() {
    ClientBody one = body(2, alice, bob, 50, 0);
    sendAndAnswer(one, CREATED);
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    ReplayCheck replay = replay();
    memory.forgetTransfers();
    replay.model().forgetTransfers();
    settle(one, 0, RecordType.TRANSFER_CREATED, 0, 50);
    replay.record(settled.get(4), 0, 4, 5);
    assertThat(findings.kept()).singleElement().asString().contains("which no client sent");
  }

  private ReplayCheck replay() {
    ReplayCheck replay = new ReplayCheck(memory, findings);
    for (int i = 0; i < settled.size(); i++) {
      replay.record(settled.get(i), 0, i, 1 + i);
    }
    return replay;
  }

  private List<String> check() {
    return check(false);
  }

  private List<String> check(boolean lookUpsAllowed) {
    replay();
    new AnswerCheck(memory, findings, false, lookUpsAllowed).check();
    new OrderCheck(memory, findings).check();
    return findings.kept();
  }

  private ClientBody body(long number, Id debit, Id credit, long amount, int flags) {
    Rows rows = new Rows();
    rows.transfer(random, debit, credit, amount, flags);
    return new ClientBody(number, 0, BodyKind.TRANSFERS, true, 1, rows.records());
  }

  private void sendAndAnswer(ClientBody body, int result) {
    memory.body(body, tick(), 0);
    memory.answered(body.number(), tick(), 200, answer(result));
  }

  private static AnswerRows answer(int result) {
    return new AnswerRows(new int[] {result}, new long[1]);
  }

  private void settle(ClientBody body, int row, int type, int result, long actualAmount) {
    byte[] record = new byte[StoredRecord.BYTES];
    System.arraycopy(body.records(), row * ClientBody.ROW_BYTES, record, 0, AccountRequest.BYTES);
    TransferRequest.timestamp(record, 0, 1 + settled.size());
    StoredRecord.tail(record, 0, type, result, actualAmount, -1, -1, 0, -1);
    settled.add(record);
  }

  private long tick() {
    return clock++;
  }
}
