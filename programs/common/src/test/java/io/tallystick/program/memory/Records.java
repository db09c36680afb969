package io.tallystick.program.memory;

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

/** Stored records and their id index, which a node keeps in files. */
final class Records implements TransferLookup {
  private final List<byte[]> records = new ArrayList<>();
  private final Map<Id, Long> transfers = new HashMap<>();
  private final Map<Id, Long> resolutions = new HashMap<>();

  void append(ApplyOutput batch) {
    for (int position = 0; position < batch.recordCount(); position++) {
      int at = position * StoredRecord.BYTES;
      byte[] record = Arrays.copyOfRange(batch.records(), at, at + StoredRecord.BYTES);
      long number = records.size();
      records.add(record);
      int type = StoredRecord.type(record, 0);
      if (type == RecordType.TRANSFER_CREATED || type == RecordType.TRANSFER_REFUSED) {
        transfers.put(id(record, 0), number);
      }
      if (endsHold(record)) {
        resolutions.put(pendingId(record), number);
      }
    }
  }

  /** Whether a record is a post, a void or an expiry. */
  static boolean endsHold(byte[] record) {
    int type = StoredRecord.type(record, 0);
    return (type == RecordType.TRANSFER_CREATED || type == RecordType.PENDING_EXPIRED)
        && StoredRecord.related(record, 0) != StoredRecord.NONE;
  }

  static Id id(byte[] rows, int at) {
    return new Id(TransferRequest.idHigh(rows, at), TransferRequest.idLow(rows, at));
  }

  static Id pendingId(byte[] record) {
    return new Id(
        TransferRequest.pendingIdHigh(record, 0), TransferRequest.pendingIdLow(record, 0));
  }

  byte[] get(long number) {
    return records.get((int) number);
  }

  @Override
  public long find(int kind, long idHigh, long idLow) {
    return (kind == TRANSFER ? transfers : resolutions).getOrDefault(new Id(idHigh, idLow), NONE);
  }

  @Override
  public void read(long number, byte[] into, int offset) {
    System.arraycopy(get(number), 0, into, offset, StoredRecord.BYTES);
  }
}
