package io.tallystick.query;

import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.member.Authority;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.TransferFilter;
import java.util.function.LongToIntFunction;

/**
 * Tests records, with their inherited fields, against a filter's values; not against its times or
 * its visibility.
 *
 * @param keyOf finds the submitting key's number by record number
 */
record TransferMatch(TransferFilter filter, LongToIntFunction keyOf) {
  /** Whether it is a created transfer that meets the conditions for which columns exist. */
  boolean inColumns(byte[] bytes, int at) {
    long[] wide = filter.userData128();
    return StoredRecord.type(bytes, at) == RecordType.TRANSFER_CREATED
        && (filter.ledger() == null || filter.ledger() == TransferRequest.ledger(bytes, at))
        && (filter.code() == null || filter.code() == TransferRequest.code(bytes, at))
        && (filter.submitter() == null || filter.submitter() == StoredRecord.submitter(bytes, at))
        && (filter.userData32() == null
            || filter.userData32() == TransferRequest.userData32(bytes, at))
        && (filter.userData64() == null
            || filter.userData64() == TransferRequest.userData64(bytes, at))
        && (wide == null
            || (wide[0] == TransferRequest.userData128High(bytes, at)
                && wide[1] == TransferRequest.userData128Low(bytes, at)));
  }

  /** Whether amount and key match. As in {@link KeySearch}, a transfer without a key does. */
  boolean beyondColumns(long number, byte[] bytes, int at) {
    if (!filter.amounts().contains(StoredRecord.actualAmount(bytes, at))) {
      return false;
    }
    if (filter.key() == null) {
      return true;
    }
    int key = keyOf.applyAsInt(number);
    return key == filter.key() || key == Authority.NO_KEY;
  }
}
