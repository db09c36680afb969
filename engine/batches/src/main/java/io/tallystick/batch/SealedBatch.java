package io.tallystick.batch;

import io.tallystick.base.Checks;
import io.tallystick.base.LittleEndian;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.hash.Hash;
import java.util.Optional;

/**
 * A sealed batch: header, its hash, stored records and side section, in this order
 * (docs/reference/record-layouts.md#sealed-batch). A view of the given bytes, which must not
 * change.
 */
public final class SealedBatch {

  /** Bytes before the records: the header and its hash. */
  public static final int PREAMBLE_BYTES = BatchHeader.BYTES + Hash.BYTES;

  private final BatchHeader header;
  private final Hash hash;
  private final byte[] bytes;
  private final int offset;

  private SealedBatch(byte[] bytes, int offset) {
    this.header = BatchHeader.decode(bytes, offset);
    this.hash = Hash.of(bytes, offset + BatchHeader.BYTES);
    this.bytes = bytes;
    this.offset = offset;
  }

  /**
   * Checks all fields and returns a view.
   *
   * @param length of exactly one sealed batch
   * @throws io.tallystick.base.TallystickException DAMAGED {@code sealed_batch_damaged}
   */
  public static SealedBatch decode(byte[] bytes, int offset, int length) {
    Optional<BatchFault> fault = new SealedBatchChecker().check(bytes, offset, length);
    if (fault.isPresent()) {
      throw fault.get().damaged(ProtocolError.SEALED_BATCH_DAMAGED);
    }
    return new SealedBatch(bytes, offset);
  }

  /** A view of bytes that {@link SealedBatchChecker} has checked. */
  public static SealedBatch ofChecked(byte[] bytes, int offset) {
    return new SealedBatch(bytes, offset);
  }

  /**
   * Length of the sealed batch at {@code offset} according to its own counts, which are not checked
   * against its hash. Requires {@link #PREAMBLE_BYTES} bytes.
   *
   * @return 0 if the counts exceed the limits
   */
  public static int lengthAt(byte[] bytes, int offset) {
    long records = LittleEndian.getUnsignedInt(bytes, offset + BatchHeader.RECORD_COUNT);
    long sideBytes = LittleEndian.getUnsignedInt(bytes, offset + BatchHeader.SIDE_BYTES);
    if (records > BatchLimits.RECORDS_MAX || sideBytes > BatchLimits.SALTED_SIDE_BYTES_MAX) {
      return 0;
    }
    return (int) (PREAMBLE_BYTES + records * BatchLimits.RECORD_BYTES + sideBytes);
  }

  /** Length of a sealed batch with this number of records and this side section. */
  public static int lengthOf(int recordCount, int sideBytes) {
    return PREAMBLE_BYTES + recordCount * BatchLimits.RECORD_BYTES + sideBytes;
  }

  /**
   * Builds a sealed batch in a new array.
   *
   * @param preamble header and hash from {@link Sealer#preamble()}
   */
  public static byte[] encode(byte[] preamble, BatchDraft draft) {
    Checks.equal(preamble.length, PREAMBLE_BYTES, "preamble bytes");
    int recordBytes = draft.recordCount() * BatchLimits.RECORD_BYTES;
    byte[] out = new byte[PREAMBLE_BYTES + recordBytes + draft.sideBytes()];
    System.arraycopy(preamble, 0, out, 0, PREAMBLE_BYTES);
    System.arraycopy(draft.records(), draft.recordsOffset(), out, PREAMBLE_BYTES, recordBytes);
    System.arraycopy(
        draft.side(), draft.sideOffset(), out, PREAMBLE_BYTES + recordBytes, draft.sideBytes());
    return out;
  }

  /** The decoded header. */
  public BatchHeader header() {
    return header;
  }

  /** The header's hash. */
  public Hash hash() {
    return hash;
  }

  /** The array that contains the batch at {@link #offset()}; must not be changed. */
  public byte[] bytes() {
    return bytes;
  }

  public int offset() {
    return offset;
  }

  public int length() {
    return lengthOf(header.recordCount(), header.sideBytes());
  }

  /** Offset of a record in {@link #bytes()}; {@code position} counts from 0 within the batch. */
  public int recordOffset(int position) {
    return offset + PREAMBLE_BYTES + position * BatchLimits.RECORD_BYTES;
  }

  public int sideOffset() {
    return recordOffset(header.recordCount());
  }

  /** A reader of the side section, at its start. */
  public SideReader side() {
    SideReader side = new SideReader();
    side.wrap(bytes, sideOffset(), header.sideBytes());
    return side;
  }

  /** Empty before format 6. */
  public Optional<Salt> salt() {
    return Salt.of(bytes, sideOffset(), header.sideBytes());
  }

  /** A fault of all records together; of the header's root if there are none. */
  public BatchFault recordsFault(String what, String expected, String found) {
    if (header.recordCount() == 0) {
      int from = BatchHeader.MERKLE_ROOT;
      return new BatchFault(from, from + Hash.BYTES, what, expected, found);
    }
    return new BatchFault(PREAMBLE_BYTES, lengthOf(header.recordCount(), 0), what, expected, found);
  }

  /** A fault of a header field found by a replay. */
  public BatchFault headerFault(String what, String expected, String found) {
    return header.fieldFault(what, expected, found);
  }

  /** A fault of one record found by a replay. */
  public BatchFault recordFault(int position, String what, String expected, String found) {
    long from = (long) recordOffset(position) - offset;
    return new BatchFault(from, from + BatchLimits.RECORD_BYTES, what, expected, found);
  }
}
