package io.tallystick.batch;

import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.ledger.format.EntryLayout;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;

/**
 * Limits of entries and sealed batches. They are part of the format, see
 * docs/reference/record-layouts.md.
 */
public final class BatchLimits {
  /** Maximum number of events (request rows) in a batch. */
  public static final int EVENTS_MAX = LedgerLimits.EVENTS_MAX;

  /** Maximum number of expired pending transfers released by a batch. */
  public static final int EXPIRED_MAX = LedgerLimits.EVENTS_MAX;

  /** Maximum number of records in a batch: one per event and release. */
  public static final int RECORDS_MAX = EVENTS_MAX + EXPIRED_MAX;

  /** Bytes of a request record. */
  public static final int REQUEST_BYTES = TransferRequest.BYTES;

  /** Bytes of a stored record. */
  public static final int RECORD_BYTES = StoredRecord.BYTES;

  /** Maximum length of a side item's value. */
  public static final int SIDE_VALUE_BYTES_MAX = 1_024;

  public static final int NAME_BYTES_MAX = Id.NAME_CHARS_MAX;

  /** Maximum length of a side section without its salt. */
  public static final int SIDE_BYTES_MAX = 1 << 20;

  static final int SALTED_SIDE_BYTES_MAX = Salt.ITEM_BYTES + SIDE_BYTES_MAX;

  public static final int ENTRY_BYTES_MAX =
      EntryLayout.HEADER_BYTES
          + EVENTS_MAX * (EntryLayout.BODY_HEADER_BYTES + REQUEST_BYTES)
          + SALTED_SIDE_BYTES_MAX
          + EntryLayout.CHECKSUM_BYTES;

  public static final int SEALED_BYTES_MAX =
      SealedBatch.PREAMBLE_BYTES + RECORDS_MAX * RECORD_BYTES + SALTED_SIDE_BYTES_MAX;

  private BatchLimits() {}
}
