package io.tallystick.storage.publiclog;

import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.merkle.MerkleProver;
import io.tallystick.batch.merkle.SubtreePositions;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.protocol.hash.ConsistencyProof;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.transparency.log.Tile;
import io.tallystick.transparency.note.CheckpointText;
import java.nio.ByteBuffer;

/**
 * The Merkle tree over the local store. Roots, proofs and tiles are computed from it when needed.
 */
final class StoredTree {
  private final SealedBatchStore store;
  private final SegmentSubtrees subtrees;

  StoredTree(SealedBatchStore store) {
    this.store = store;
    this.subtrees = new SegmentSubtrees(store.extra(SegmentFamilies.ROOTS));
  }

  /**
   * The tree after a batch.
   *
   * @param size number of records
   */
  record Head(long size, Hash root) {}

  Head at(long height) {
    BatchHeader header = BatchHeader.decode(store.readHeader(height), 0);
    return new Head(header.recordsThrough(), header.merkleRoot());
  }

  /** Number of stored records. */
  long size() {
    return store.recordCount();
  }

  /** The root over the first {@code size} records. */
  Hash root(long size) {
    return prover().root(size);
  }

  /** Whether records of a checkpoint are missing in the store, or differ. */
  boolean differsFrom(CheckpointText signed) {
    return signed.size() > size() || !root(signed.size()).equals(signed.root());
  }

  /** Describes a checkpoint by size and root. */
  static String describe(CheckpointText tree) {
    return tree.size() + " records with root " + tree.root();
  }

  /** Describes the stored records that correspond to a checkpoint. */
  String describeInsteadOf(CheckpointText signed) {
    long size = Math.min(signed.size(), size());
    return describe(new CheckpointText(signed.origin(), size, root(size)));
  }

  ConsistencyProof consistency(long oldSize, long newSize) {
    return prover().consistency(oldSize, newSize);
  }

  private MerkleProver prover() {
    return new MerkleProver(subtrees, store.records()::read);
  }

  /** The hashes of a tile, which must be completely in the store. */
  byte[] hashes(Tile tile) {
    byte[] hashes = new byte[tile.width() * Hash.BYTES];
    if (tile.level() == 0) {
      byte[] records = records(tile.firstRecord(), tile.width());
      MerkleHasher hasher = new MerkleHasher();
      for (int at = 0; at < tile.width(); at++) {
        hasher.record(records, at * StoredRecord.BYTES, hashes, at * Hash.BYTES);
      }
      return hashes;
    }
    int level = tile.level() * SubtreePositions.BLOCK_LEVEL;
    for (int at = 0; at < tile.width(); at++) {
      long position = SubtreePositions.of(level, tile.number() * Tile.FULL + at);
      subtrees.read(position, hashes, at * Hash.BYTES);
    }
    return hashes;
  }

  /** Records with their big-endian length before each, the format of entry bundles. */
  byte[] entries(Tile tile) {
    byte[] records = records(tile.firstRecord(), tile.width());
    ByteBuffer bundle = ByteBuffer.allocate(tile.width() * (Short.BYTES + StoredRecord.BYTES));
    for (int at = 0; at < tile.width(); at++) {
      bundle.putShort((short) StoredRecord.BYTES);
      bundle.put(records, at * StoredRecord.BYTES, StoredRecord.BYTES);
    }
    return bundle.array();
  }

  private byte[] records(long from, int count) {
    byte[] records = new byte[count * StoredRecord.BYTES];
    store.records().read(from, count, records, 0);
    return records;
  }
}
