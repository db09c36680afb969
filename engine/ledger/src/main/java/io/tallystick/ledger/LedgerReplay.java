package io.tallystick.ledger;

import static io.tallystick.protocol.TransferFlags.PENDING;
import static io.tallystick.protocol.TransferFlags.POST_PENDING_TRANSFER;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;

import io.tallystick.ledger.error.LedgerError;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.ledger.guard.ClaimResult;
import io.tallystick.ledger.guard.ClaimRules;
import io.tallystick.ledger.member.Authority;
import io.tallystick.ledger.state.ExpiryHeap;
import io.tallystick.ledger.state.IdMap;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.LedgerResult;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.RestrictionResult;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import io.tallystick.protocol.member.Roles;
import java.util.Arrays;

/**
 * Applies sealed batches. Each record is produced again from its request and the state, and must
 * match the stored one byte for byte.
 */
final class LedgerReplay {
  private final LedgerState state;
  private final PastTransfers past;
  private final TransferEffects effects;
  private final TransferRules transferRules;
  private final AccountRules accountRules;
  private final LedgerRules ledgerRules;
  private final MemberReplay members;
  private final ClaimRules claimRules;
  private final RestrictionRows restrictions;
  private final Authority authority;
  private final TransferEvent t = new TransferEvent();

  LedgerReplay(
      LedgerState state,
      PastTransfers past,
      TransferEffects effects,
      TransferRules transferRules,
      AccountRules accountRules,
      LedgerRules ledgerRules,
      MemberReplay members,
      ClaimRules claimRules,
      RestrictionRows restrictions,
      Authority authority) {
    this.state = state;
    this.past = past;
    this.effects = effects;
    this.transferRules = transferRules;
    this.accountRules = accountRules;
    this.ledgerRules = ledgerRules;
    this.members = members;
    this.claimRules = claimRules;
    this.restrictions = restrictions;
    this.authority = authority;
  }

  void batch(
      long timestampT,
      long firstNumber,
      byte[] records,
      int offset,
      int count,
      Names names,
      ApplyOutput out) {
    require(firstNumber == state.nextNumber(), firstNumber, "record numbers have a gap");
    require(count <= ApplyOutput.RECORDS_MAX, firstNumber, "a batch has too many records");
    require(timestampT > state.lastTimestamp(), firstNumber, "time runs backwards");
    t.endChain();
    long before = state.lastTimestamp();
    int expired = expiries(records, offset, count, timestampT, out);
    out.endOfExpiries();
    if (expired > 0) {
      before = StoredRecord.timestamp(records, offset + (expired - 1) * StoredRecord.BYTES);
    }
    for (int i = expired; i < count; i++) {
      int at = offset + i * StoredRecord.BYTES;
      long number = firstNumber + i;
      long timestamp = StoredRecord.timestamp(records, at);
      require(timestamp > before && timestamp <= timestampT, number, "timestamps are out of order");
      before = timestamp;
      record(records, at, number, timestamp, names, i, out);
      same(records, at, out, i, number);
    }
    require(state.ledgers().conserved(), firstNumber, "debits and credits differ");
    state.endBatch(timestampT, out.nextNumber());
  }

  private int expiries(byte[] records, int offset, int count, long timestampT, ApplyOutput out) {
    ExpiryHeap expiries = state.pendings().expiries();
    long released = 0;
    int i = 0;
    while (i < count
        && StoredRecord.type(records, offset + i * StoredRecord.BYTES)
            == RecordType.PENDING_EXPIRED) {
      int at = offset + i * StoredRecord.BYTES;
      long number = out.nextNumber();
      long timestamp = StoredRecord.timestamp(records, at);
      if (i == 0) {
        released = timestamp - 1;
      }
      require(
          released >= state.lastTimestamp()
              && timestamp == released + 1 + i
              && timestamp <= timestampT,
          number,
          "expired transfers are released out of order");
      require(
          i < LedgerLimits.EVENTS_MAX && expiries.size() > 0 && expiries.soonest() <= released,
          number,
          "no pending transfer had expired");
      effects.expire(expiries.first(), timestamp);
      same(records, at, out, i, number);
      i++;
    }
    boolean more = expiries.size() > 0 && expiries.soonest() <= released;
    require(
        !more || i == LedgerLimits.EVENTS_MAX,
        out.nextNumber(),
        "an expired pending transfer was not released");
    return i;
  }

  private void record(
      byte[] records,
      int at,
      long number,
      long timestamp,
      Names names,
      int position,
      ApplyOutput out) {
    authority.ofParticipant(StoredRecord.submitter(records, at));
    switch (StoredRecord.type(records, at)) {
      case RecordType.TRANSFER_CREATED -> {
        t.fulfilment = names.value(position, SideKind.FULFILMENT);
        created(records, at, number, timestamp, out);
      }
      case RecordType.TRANSFER_REFUSED -> refused(records, at, number, timestamp, out);
      case RecordType.ACCOUNT_CREATED -> {
        require(
            authority.may(Roles.SUBMIT | Roles.ADMIN), number, "its submitter lacks permission");
        AccountResult result = accountRules.judgeStamped(records, at);
        require(result == AccountResult.CREATED, number, result.wireName());
        AccountRows.create(state, out, records, at, timestamp, names, position, authority);
      }
      case RecordType.ACCOUNT_RESTRICTED -> {
        require(
            authority.may(Roles.SUBMIT | Roles.ADMIN), number, "its submitter lacks permission");
        RestrictionResult result = restrictions.judgeStamped(records, at);
        require(result == RestrictionResult.CREATED, number, result.wireName());
        restrictions.create(out, records, at, position, timestamp);
      }
      case RecordType.LEDGER_DECLARED -> {
        require(authority.may(Roles.OPERATOR), number, "its submitter lacks permission");
        LedgerResult result = ledgerRules.judgeStamped(records, at);
        require(result == LedgerResult.CREATED, number, result.wireName());
        LedgerRows.create(state, out, records, at, timestamp, authority);
      }
      case RecordType.PARTICIPANT_CHANGED, RecordType.KEY_CHANGED -> {
        String wrong = members.record(records, at, timestamp, names, position, out);
        require(wrong == null, number, wrong);
      }
      case RecordType.ACTOR_CLAIMED -> {
        ClaimResult result = claimRules.judgeStamped(records, at);
        require(result == ClaimResult.CREATED, number, result.wireName());
        ClaimRows.create(state, out, records, at, timestamp);
      }
      default -> require(false, number, "its type is unknown or not allowed here");
    }
  }

  private void created(byte[] records, int at, long number, long timestamp, ApplyOutput out) {
    load(records, at, number, timestamp, out);
    if (t.has(POST_PENDING_TRANSFER | VOID_PENDING_TRANSFER)) {
      boolean open = state.pendings().find(t.pendingHigh, t.pendingLow) != IdMap.ABSENT;
      require(open, number, "its pending transfer is not open");
    } else if (t.has(PENDING)) {
      boolean open = state.pendings().find(t.idHigh, t.idLow) != IdMap.ABSENT;
      require(!open, number, "it is already open");
    }
    TransferResult result = transferRules.judgeNew(t);
    require(result == TransferResult.CREATED, number, result.wireName());
    effects.create(t);
    transferRules.created(t);
  }

  private void refused(byte[] records, int at, long number, long timestamp, ApplyOutput out) {
    load(records, at, number, timestamp, out);
    TransferResult result = TransferResult.of(StoredRecord.result(records, at));
    require(result.transientResult(), number, "its result does not use up the id");
    effects.refuse(t, result);
    t.endChain();
  }

  private void load(byte[] records, int at, long number, long timestamp, ApplyOutput out) {
    int debit =
        state
            .accounts()
            .find(
                TransferRequest.debitAccountIdHigh(records, at),
                TransferRequest.debitAccountIdLow(records, at));
    int credit =
        state
            .accounts()
            .find(
                TransferRequest.creditAccountIdHigh(records, at),
                TransferRequest.creditAccountIdLow(records, at));
    t.load(records, at, timestamp, StoredRecord.incarnation(records, at), debit, credit, false);
    require(authority.may(Roles.SUBMIT), number, "its submitter lacks permission");
    t.submittedBy(authority);
    // Like the grant itself, the way in which it was judged is only in the entry.
    t.grantedAsDecision = true;
    require(
        TransferRules.id(t, TransferFlags.RESERVED) == null, number, "its flags or id are invalid");
    boolean twice = past.ids().find(out.records(), t.idHash, t.idHigh, t.idLow) != BatchIds.ABSENT;
    require(!twice, number, "its id is used twice in the batch");
  }

  private static void same(byte[] records, int at, ApplyOutput out, int position, long number) {
    int made = position * StoredRecord.BYTES;
    require(
        Arrays.equals(
            records, at, at + StoredRecord.BYTES, out.records(), made, made + StoredRecord.BYTES),
        number,
        "its bytes differ from those produced by its request and the previous state");
  }

  private static void require(boolean condition, long number, String why) {
    if (!condition) {
      throw LedgerError.RECORD_DAMAGED.error("record " + number + " is invalid: " + why);
    }
  }
}
