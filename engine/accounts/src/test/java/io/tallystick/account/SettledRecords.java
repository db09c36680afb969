package io.tallystick.account;

import io.tallystick.account.policy.WindowUse;
import io.tallystick.ledger.ApplyOutput;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.TransferLookup;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The settled records of a {@link TestLedger}, in memory. Not thread-safe. */
final class SettledRecords implements TransferLookup {
  private final List<byte[]> records = new ArrayList<>();
  private final Map<List<Long>, Long> ids = new HashMap<>();

  void add(ApplyOutput out) {
    for (int i = 0; i < out.recordCount(); i++) {
      int at = i * StoredRecord.BYTES;
      byte[] record = Arrays.copyOfRange(out.records(), at, at + StoredRecord.BYTES);
      int type = StoredRecord.type(record, 0);
      if (type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED) {
        long high = TransferRequest.idHigh(record, 0);
        ids.put(
            List.of((long) TRANSFER, high, TransferRequest.idLow(record, 0)),
            (long) records.size());
      }
      records.add(record);
    }
  }

  @Override
  public long find(int kind, long idHigh, long idLow) {
    return ids.getOrDefault(List.of((long) kind, idHigh, idLow), NONE);
  }

  @Override
  public void read(long number, byte[] into, int offset) {
    System.arraycopy(records.get((int) number), 0, into, offset, StoredRecord.BYTES);
  }

  /** Number of times a transfer was created. */
  int created(long id) {
    return (int)
        records.stream()
            .filter(record -> StoredRecord.type(record, 0) == RecordType.TRANSFER_CREATED)
            .filter(record -> TransferRequest.idLow(record, 0) == id)
            .count();
  }

  /** The latest granted debits of an account, newest first, since a time. */
  AccountEngine.Recent recent(Id account, long from, int most) {
    List<WindowUse.Debits> found = new ArrayList<>();
    for (int i = records.size() - 1; i >= 0 && found.size() < most; i--) {
      byte[] r = records.get(i);
      boolean granted =
          StoredRecord.type(r, 0) == RecordType.TRANSFER_CREATED
              && StoredRecord.incarnation(r, 0) != 0
              && TransferRequest.debitAccountIdLow(r, 0) == account.low();
      if (granted && StoredRecord.timestamp(r, 0) >= from) {
        found.add(
            new WindowUse.Debits(StoredRecord.timestamp(r, 0), StoredRecord.actualAmount(r, 0), 1));
      }
    }
    boolean all = found.size() < most;
    return new AccountEngine.Recent(found, all ? from : found.get(found.size() - 1).timestamp());
  }

  Optional<byte[]> transfer(Id transfer) {
    long number = find(TRANSFER, transfer.high(), transfer.low());
    return number == NONE ? Optional.empty() : Optional.of(records.get((int) number));
  }
}
