package io.tallystick.recovery;

import io.tallystick.batch.BatchFault;
import io.tallystick.batch.SideNames;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.RecordReplay;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.ledger.guard.ClaimRequest;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.recovery.report.Discarded;
import io.tallystick.recovery.verify.OfflineVerify;
import io.tallystick.storage.folder.DiscardedPayOuts;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Lists what an operator must act on among the batches that a recovery leaves out. */
final class Discards {
  /** Limit of each list in a report. */
  private static final int LISTED_MAX = 100_000;

  private final SideNames side = new SideNames();
  private final DiscardedPayOuts forPrograms = new DiscardedPayOuts();
  private final List<Discarded.Revocation> revocations = new ArrayList<>();
  private final List<Discarded.AccountChange> changes = new ArrayList<>();
  private final List<Discarded.PayOut> payOuts = new ArrayList<>();
  private long batches;
  private long transfers;
  private long unlisted;

  Discarded report(boolean isComplete) {
    return new Discarded(
        batches,
        transfers,
        List.copyOf(revocations),
        List.copyOf(changes),
        List.copyOf(payOuts),
        unlisted,
        isComplete);
  }

  DiscardedPayOuts payOuts() {
    return forPrograms;
  }

  /** Replays a line from its first batch, and lists what follows a height. */
  RecordReplay after(long height) {
    Ledger ledger = OfflineVerify.emptyLedger();
    RecordReplay replay = new LedgerRecordReplay(ledger);
    Map<Id, Long> policyVersions = new HashMap<>();
    return batch -> {
      if (batch.header().height() == height + 1) {
        policyVersions.putAll(ledger.reads().policyVersions(0, Integer.MAX_VALUE));
      }
      Optional<BatchFault> fault = replay.replay(batch);
      if (fault.isEmpty() && batch.header().height() > height) {
        batches++;
        side.take(batch.side(), 0, batch.header().recordCount());
        for (int row = 0; row < batch.header().recordCount(); row++) {
          examine(ledger.reads(), policyVersions, batch.bytes(), batch.recordOffset(row), row);
        }
      }
      return fault;
    };
  }

  private void examine(LedgerReads reads, Map<Id, Long> policyVersions, byte[] b, int at, int row) {
    int type = StoredRecord.type(b, at);
    long timeNs = StoredRecord.timestamp(b, at);
    if (type == RecordType.TRANSFER_CREATED) {
      examineTransfer(reads, b, at, side.value(row, SideKind.NOTE));
    } else if (type == RecordType.ACTOR_CLAIMED) {
      Id account = ClaimRequest.account(b, at);
      long version = ClaimRequest.policyVersion(b, at);
      // An actor also claims its account at each start, with the same policy.
      if (version > policyVersions.getOrDefault(account, 0L)) {
        policyVersions.put(account, version);
        changed(timeNs, name(reads, account), "policy version " + version + ", with any freeze");
      }
    } else if (type == RecordType.ACCOUNT_RESTRICTED) {
      Id account = new Id(AccountRequest.idHigh(b, at), AccountRequest.idLow(b, at));
      changed(timeNs, name(reads, account), "restricted");
    } else if (type == RecordType.KEY_CHANGED) {
      endedKeys(b, at)
          .map(what -> new Discarded.Revocation(timeNs, KeyRequest.code(b, at), what))
          .ifPresent(revocation -> list(revocations, revocation));
    } else if (type == RecordType.PARTICIPANT_CHANGED
        && (ParticipantRequest.flags(b, at) & ParticipantRequest.SUSPENDED) != 0) {
      String participant = ParticipantRequest.code(b, at);
      list(revocations, new Discarded.Revocation(timeNs, participant, "suspended"));
    }
  }

  private void examineTransfer(LedgerReads reads, byte[] b, int at, byte[] note) {
    transfers++;
    forPrograms.add(reads, b, at, note);
    long timeNs = StoredRecord.timestamp(b, at);
    int code = TransferRequest.code(b, at);
    int flags = TransferRequest.flags(b, at);
    Id debit =
        new Id(TransferRequest.debitAccountIdHigh(b, at), TransferRequest.debitAccountIdLow(b, at));
    if (Restores.isPayOut(code)) {
      String amount = amount(reads, b, at);
      list(payOuts, new Discarded.PayOut(timeNs, code, name(reads, debit), amount, text(note)));
    } else if (Restores.isCardState(code)) {
      changed(timeNs, name(reads, debit), "state of a card: " + text(note));
    }
    if ((flags & TransferFlags.CLOSING_DEBIT) != 0) {
      changed(timeNs, name(reads, debit), "blocked or closed");
    }
    if ((flags & TransferFlags.CLOSING_CREDIT) != 0) {
      Id credit =
          new Id(
              TransferRequest.creditAccountIdHigh(b, at),
              TransferRequest.creditAccountIdLow(b, at));
      changed(timeNs, name(reads, credit), "blocked or closed");
    }
  }

  private void changed(long timeNs, String account, String what) {
    list(changes, new Discarded.AccountChange(timeNs, account, what));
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
      case REVOKE -> Optional.of("key " + KeyIds.text(KeyRequest.id(b, at)) + " revoked");
      case ROTATE -> Optional.of("key " + KeyIds.text(KeyRequest.replaces(b, at)) + " replaced");
      case RECOVER ->
          (KeyRequest.flags(b, at) & KeyRequest.REVOKE_OTHERS) == 0
              ? Optional.empty()
              : Optional.of("all keys but the officers' revoked by a recovery");
    };
  }

  private static String name(LedgerReads reads, Id account) {
    String name = reads.accountName(account.high(), account.low());
    if (name == null) {
      return account.toHex();
    }
    String owner = reads.members().code(reads.accountOwner(account.high(), account.low()));
    // The operator who repeats a step is seldom the account's owner.
    return name.startsWith("@") || owner.equals(Id.OPERATOR) ? name : "@" + owner + "/" + name;
  }

  private static String text(byte[] note) {
    return note == null ? "" : new String(note, StandardCharsets.UTF_8);
  }

  private static String amount(LedgerReads reads, byte[] b, int at) {
    long amount = StoredRecord.actualAmount(b, at);
    LedgerView ledger = reads.ledger(TransferRequest.ledger(b, at));
    return amount == 0 || ledger == null
        ? ""
        : BigDecimal.valueOf(amount, ledger.scale()).toPlainString() + ' ' + ledger.code();
  }
}
