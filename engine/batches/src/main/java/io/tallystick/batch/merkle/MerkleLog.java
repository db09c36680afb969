package io.tallystick.batch.merkle;

import io.tallystick.base.Checks;
import io.tallystick.batch.error.BatchError;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.LeafSource;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.protocol.hash.Sha256;
import java.util.Arrays;

/**
 * The growing Merkle tree of RFC 6962 over all records. It stores only the roots of the full
 * subtrees that make up the log (the frontier: one hash for each bit set in the size, largest
 * first). Appending takes two hashes per record. {@link BlockWorkers} computes those of a large
 * batch.
 *
 * <p>Roots of {@link SubtreePositions#BLOCK_LEAVES} leaves or more are written to the {@link
 * SubtreeStore}. If the store already has one, because records are applied again after a restart,
 * the two are compared: a difference is DAMAGED {@code subtree_differs}. Not thread-safe.
 */
public final class MerkleLog {
  /** Maximum number of hashes in a frontier, since a size has 63 bits. */
  public static final int FRONTIER_HASHES_MAX = 63;

  private static final int HASH = Sha256.BYTES;
  private static final byte[] NO_ROOTS = {};

  private final MerkleHasher hasher = new MerkleHasher();
  private final SubtreeStore store;
  // One more than the frontier, for the leaf being added.
  private final byte[] stack = new byte[(FRONTIER_HASHES_MAX + 1) * HASH];
  private final byte[] stored = new byte[HASH];
  private int depth;
  private long size;
  private long nextPosition;

  /** An empty log. */
  public MerkleLog(SubtreeStore store) {
    this.store = store;
  }

  /**
   * A log of {@code size} records.
   *
   * @param frontier result of {@link #frontier()} at that size
   */
  public MerkleLog(long size, byte[] frontier, SubtreeStore store) {
    this(store);
    Checks.inRange(size, 0, Long.MAX_VALUE, "log size");
    Checks.equal(frontier.length, (long) Long.bitCount(size) * HASH, "frontier bytes");
    System.arraycopy(frontier, 0, stack, 0, frontier.length);
    this.size = size;
    this.depth = Long.bitCount(size);
    this.nextPosition = SubtreePositions.count(size);
  }

  /** Adds {@code count} records of {@link LeafSource#LEAF_BYTES} bytes each. */
  public void append(byte[] records, int offset, int count) {
    append(records, offset, count, blockRoots(size, records, offset, count));
  }

  /**
   * Hashes the whole blocks among records that will be appended at this size. Any thread may call
   * it.
   *
   * @return no roots for a small batch
   */
  public static byte[] blockRoots(long size, byte[] records, int offset, int count) {
    int beforeBlock = recordsBeforeBlock(size);
    int blocks = (count - beforeBlock) / SubtreePositions.BLOCK_LEAVES;
    return blocks < BlockWorkers.BLOCKS_MIN
        ? NO_ROOTS
        : BlockWorkers.roots(records, offset + beforeBlock * LeafSource.LEAF_BYTES, blocks);
  }

  private static int recordsBeforeBlock(long size) {
    return (int) (-size & (SubtreePositions.BLOCK_LEAVES - 1));
  }

  /** Adds records whose {@link #blockRoots} were computed for the current size. */
  public void append(byte[] records, int offset, int count, byte[] roots) {
    int blocks = roots.length / HASH;
    int beforeBlock = blocks == 0 ? 0 : recordsBeforeBlock(size);
    appendEach(records, offset, beforeBlock);
    for (int block = 0; block < blocks; block++) {
      System.arraycopy(roots, block * HASH, stack, depth * HASH, HASH);
      keep(depth * HASH);
      added(SubtreePositions.BLOCK_LEVEL);
    }
    int done = beforeBlock + blocks * SubtreePositions.BLOCK_LEAVES;
    appendEach(records, offset + done * LeafSource.LEAF_BYTES, count - done);
  }

  private void appendEach(byte[] records, int offset, int count) {
    int at = offset;
    for (int i = 0; i < count; i++) {
      hasher.record(records, at, stack, depth * HASH);
      at += LeafSource.LEAF_BYTES;
      added(0);
    }
  }

  /** Adds one leaf by its hash. */
  public void appendLeafHash(Hash leaf) {
    leaf.copyTo(stack, depth * HASH);
    added(0);
  }

  /** Joins the subtree above the frontier to it. The size is a multiple of that subtree's. */
  private void added(int subtreeLevel) {
    depth++;
    int level = subtreeLevel;
    for (long rest = size >>> subtreeLevel; (rest & 1) != 0; rest >>>= 1) {
      int left = (depth - 2) * HASH;
      hasher.node(stack, left, stack, left);
      depth--;
      level++;
      if (level >= SubtreePositions.BLOCK_LEVEL) {
        keep(left);
      }
    }
    size += 1L << subtreeLevel;
  }

  private void keep(int offset) {
    long position = nextPosition++;
    long kept = store.count();
    if (position == kept) {
      store.append(stack, offset);
      return;
    }
    Checks.that(position < kept, "the subtree store lacks roots of records before these");
    store.read(position, stored, 0);
    if (!Arrays.equals(stored, 0, HASH, stack, offset, offset + HASH)) {
      throw BatchError.SUBTREE_DIFFERS.error(
          "subtree root "
              + position
              + ": stored "
              + Hash.of(stored, 0)
              + ", computed "
              + Hash.of(stack, offset));
    }
  }

  public long size() {
    return size;
  }

  /** Writes the root at the current size, 32 bytes; SHA-256 of no data if the log is empty. */
  public void root(byte[] out, int offset) {
    if (depth == 0) {
      Hash.OF_NOTHING.copyTo(out, offset);
      return;
    }
    System.arraycopy(stack, (depth - 1) * HASH, out, offset, HASH);
    for (int i = depth - 2; i >= 0; i--) {
      hasher.node(stack, i * HASH, out, offset, out, offset);
    }
  }

  public Hash root() {
    byte[] out = new byte[HASH];
    root(out, 0);
    return Hash.of(out, 0);
  }

  /** The roots of the full subtrees, oldest (largest) first, 32 bytes each, in a new array. */
  public byte[] frontier() {
    return Arrays.copyOf(stack, depth * HASH);
  }
}
