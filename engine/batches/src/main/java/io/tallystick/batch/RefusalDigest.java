package io.tallystick.batch;

import static io.tallystick.base.LittleEndian.putInt;
import static io.tallystick.base.LittleEndian.putShort;

import io.tallystick.base.Checks;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;

/**
 * Computes the digest of a batch's refusals that have no record number, in the order of events:
 * SHA-256 over one item of {@value #ITEM_BYTES} bytes for each. Without refusals it is {@link
 * Hash#OF_NOTHING}. Not thread-safe.
 *
 * <pre>
 *  0  event    u32  index in the batch
 *  4  kind     u16  of its body, then a zero u16
 *  8  result   u32  then a zero u32
 * 16  request  128 bytes, as in the entry
 * </pre>
 *
 * <p>Numbers are little-endian, and {@code exists} counts as a refusal. A replay of entries
 * computes the digest; a replay of sealed batches uses the stored one. From format 6 on, the header
 * has its hash with the {@link Salt}.
 */
public final class RefusalDigest {
  public static final int ITEM_BYTES = 16 + BatchLimits.REQUEST_BYTES;

  private static final int EVENT = 0;
  private static final int KIND = 4;
  private static final int RESULT = 8;
  private static final int REQUEST = 16;

  private final Sha256 sha = new Sha256();
  private final byte[] item = new byte[ITEM_BYTES];
  private int lastEvent = -1;

  /**
   * Adds a refusal.
   *
   * @param event number of the event in its batch, ascending
   * @param kind wire number of its body's kind
   * @param result number of its result
   * @param request contains its request record at {@code offset}, as in the entry
   */
  public void add(int event, int kind, int result, byte[] request, int offset) {
    Checks.inRange(event, lastEvent + 1L, BatchLimits.EVENTS_MAX - 1L, "event of a refusal");
    lastEvent = event;
    putInt(item, EVENT, event);
    putShort(item, KIND, kind);
    putInt(item, RESULT, result);
    System.arraycopy(request, offset, item, REQUEST, BatchLimits.REQUEST_BYTES);
    sha.update(item, 0, ITEM_BYTES);
  }

  /** The digest of everything added since the last call; resets the state. */
  public Hash finish() {
    if (lastEvent < 0) {
      return Hash.OF_NOTHING;
    }
    lastEvent = -1;
    byte[] out = new byte[Hash.BYTES];
    sha.finish(out, 0);
    return Hash.of(out, 0);
  }
}
