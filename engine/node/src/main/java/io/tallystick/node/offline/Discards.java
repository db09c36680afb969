package io.tallystick.node.offline;

import io.tallystick.batch.BatchFault;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.SideKind;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.node.RestoreReport;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.ParticipantRequest;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** Replays the batches that a restore leaves out, and lists what an operator must act on. */
final class Discards implements RecordReplay {
  /** Limit of revocations and pay-outs in a report. */
  static final int LISTED_MAX = 100_000;

  private final LedgerReads reads;
  private final RecordReplay replay;
  private final SideNames side = new SideNames();
  private final List<RestoreReport.Revocation> revocations = new ArrayList<>();
  private final List<RestoreReport.PayOut> payOuts = new ArrayList<>();
  private long batches;
  private long transfers;
  private long unlisted;

  /**
   * @param ledger at the restored height
   */
  Discards(Ledger ledger) {
    this.reads = ledger.reads();
    this.replay = new LedgerRecordReplay(ledger);
  }

  RestoreReport.Discarded report(boolean isComplete) {
    return new RestoreReport.Discarded(
        batches, transfers, List.copyOf(revocations), List.copyOf(payOuts), unlisted, isComplete);
  }

  @Override
  public Optional<BatchFault> replay(SealedBatch batch) {
    Optional<BatchFault> fault = replay.replay(batch);
    if (fault.isEmpty()) {
      batches++;
      side.take(batch.side(), 0, batch.header().recordCount());
      for (int row = 0; row < batch.header().recordCount(); row++) {
        examine(batch.bytes(), batch.recordOffset(row), row);
      }
    }
    return fault;
  }

  private void examine(byte[] b, int at, int row) {
    int type = StoredRecord.type(b, at);
    long timeNs = StoredRecord.timestamp(b, at);
    if (type == RecordType.TRANSFER_CREATED) {
      transfers++;
      if (Restores.isPayOut(TransferRequest.code(b, at))) {
        list(payOuts, payOut(b, at, row));
      }
    } else if (type == RecordType.KEY_CHANGED) {
      endedKeys(b, at)
          .map(what -> new RestoreReport.Revocation(timeNs, KeyRequest.code(b, at), what))
          .ifPresent(revocation -> list(revocations, revocation));
    } else if (type == RecordType.PARTICIPANT_CHANGED
        && (ParticipantRequest.flags(b, at) & ParticipantRequest.SUSPENDED) != 0) {
      String participant = ParticipantRequest.code(b, at);
      list(revocations, new RestoreReport.Revocation(timeNs, participant, "suspended"));
    }
  }

  private <T> void list(List<T> list, T item) {
    if (list.size() < LISTED_MAX) {
      list.add(item);
    } else {
      unlisted++;
    }
  }

  private static Optional<String> endedKeys(byte[] b, int at) {
    return switch (KeyAction.of(KeyRequest.action(b, at)).orElseThrow()) {
      case ADD -> Optional.empty();
      case REVOKE -> Optional.of("key " + KeyRequest.id(b, at).toHex() + " revoked");
      case ROTATE -> Optional.of("key " + KeyRequest.replaces(b, at).toHex() + " replaced");
      case RECOVER ->
          (KeyRequest.flags(b, at) & KeyRequest.REVOKE_OTHERS) == 0
              ? Optional.empty()
              : Optional.of("all keys but the officers' revoked by a recovery");
    };
  }

  private RestoreReport.PayOut payOut(byte[] b, int at, int row) {
    Id account =
        new Id(TransferRequest.debitAccountIdHigh(b, at), TransferRequest.debitAccountIdLow(b, at));
    String name = reads.accountName(account.high(), account.low());
    long amount = StoredRecord.actualAmount(b, at);
    LedgerView ledger = reads.ledger(TransferRequest.ledger(b, at));
    byte[] note = side.value(row, SideKind.NOTE);
    return new RestoreReport.PayOut(
        StoredRecord.timestamp(b, at),
        TransferRequest.code(b, at),
        name == null ? account.toHex() : name,
        amount == 0 || ledger == null
            ? ""
            : BigDecimal.valueOf(amount, ledger.scale()).toPlainString() + ' ' + ledger.code(),
        note == null ? "" : new String(note, StandardCharsets.UTF_8));
  }
}
