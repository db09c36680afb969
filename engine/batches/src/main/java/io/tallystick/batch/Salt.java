package io.tallystick.batch;

import static io.tallystick.base.LittleEndian.getInt;
import static io.tallystick.base.LittleEndian.getLong;
import static io.tallystick.base.LittleEndian.getShort;
import static io.tallystick.base.LittleEndian.putInt;
import static io.tallystick.base.LittleEndian.putLong;
import static io.tallystick.base.LittleEndian.putShort;

import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;
import java.util.Optional;
import java.util.random.RandomGenerator;

/**
 * The 128 random bits that the leader adds to each entry from {@link BatchFormat#SALTED} on. They
 * are the first item of the side section, in the entry and in its sealed batch.
 *
 * <p>Every participant reads headers, but only operators and auditors read side sections. So a
 * header field that is hashed with the salt confirms no guess, while replicas can still compare it.
 */
public record Salt(long low, long high) {
  public static final int BYTES = 2 * Long.BYTES;

  /** Length of its side item. */
  public static final int ITEM_BYTES = SideLayout.HEADER_BYTES + BYTES;

  // The first byte hashed. The side digest's is SideKind.SALT, so no two fields share an input.
  private static final byte REFUSALS = 1;
  private static final byte BALANCES = 2;

  /**
   * @param random must be unpredictable, except in tests
   */
  public static Salt draw(RandomGenerator random) {
    byte[] bytes = new byte[BYTES];
    random.nextBytes(bytes);
    return at(bytes, 0);
  }

  /** The salt of a checked side section; empty before {@link BatchFormat#SALTED}. */
  static Optional<Salt> of(byte[] section, int offset, int length) {
    return begins(section, offset, length)
        ? Optional.of(at(section, offset + SideLayout.HEADER_BYTES))
        : Optional.empty();
  }

  private static Salt at(byte[] bytes, int offset) {
    return new Salt(getLong(bytes, offset), getLong(bytes, offset + Long.BYTES));
  }

  /** Whether a side section begins with a salt. */
  static boolean begins(byte[] section, int offset, int length) {
    return length >= ITEM_BYTES
        && section[offset + SideLayout.KIND] == SideKind.SALT
        && getInt(section, offset + SideLayout.INDEX) == 0
        && getShort(section, offset + SideLayout.VALUE_BYTES) == BYTES;
  }

  /** Writes its {@value #ITEM_BYTES} bytes as a side item. */
  void writeItem(byte[] out, int offset) {
    out[offset + SideLayout.KIND] = SideKind.SALT;
    putInt(out, offset + SideLayout.INDEX, 0);
    putShort(out, offset + SideLayout.VALUE_BYTES, BYTES);
    putLong(out, offset + SideLayout.HEADER_BYTES, low);
    putLong(out, offset + SideLayout.HEADER_BYTES + Long.BYTES, high);
  }

  /** The header's form of a {@link RefusalDigest}. */
  Hash hideRefusals(Hash digest) {
    return hash(REFUSALS, digest.toBytes());
  }

  /** The header's form of the ledger's balance check. */
  BalanceField hideBalances(BalanceField sum) {
    byte[] bytes = new byte[2 * Long.BYTES];
    putLong(bytes, 0, sum.low());
    putLong(bytes, Long.BYTES, sum.high());
    byte[] hash = hash(BALANCES, bytes).toBytes();
    return new BalanceField(getLong(hash, 0), getLong(hash, Long.BYTES));
  }

  private Hash hash(byte field, byte[] value) {
    byte[] input = new byte[1 + BYTES + value.length];
    input[0] = field;
    putLong(input, 1, low);
    putLong(input, 1 + Long.BYTES, high);
    System.arraycopy(value, 0, input, 1 + BYTES, value.length);
    return Sha256.of(input, 0, input.length);
  }

  /** Omits the bits, so that they reach no log. */
  @Override
  public String toString() {
    return "Salt";
  }
}
