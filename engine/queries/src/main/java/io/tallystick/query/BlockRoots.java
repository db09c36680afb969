package io.tallystick.query;

import io.tallystick.batch.merkle.MerkleLog;
import io.tallystick.batch.merkle.NoSubtreeStore;
import io.tallystick.batch.merkle.SubtreePositions;
import io.tallystick.batch.merkle.SubtreeStore;
import io.tallystick.persistence.segment.CheckedRecords;
import io.tallystick.persistence.segment.CheckedRecords.BlockProof;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.commit.SegmentFamilies;
import io.tallystick.pipeline.commit.SegmentSubtrees;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.LeafSource;

/**
 * Verifies blocks of stored records by the roots stored in the Merkle tree. So a response with
 * records from many batches reads 45 KB per record, whereas a whole batch can have 1.4 MB.
 * Thread-safe.
 */
final class BlockRoots implements BlockProof {
  private static final int LEAVES = SubtreePositions.BLOCK_LEAVES;

  private final SealedBatchStore store;
  private final SubtreeStore roots;

  private BlockRoots(SealedBatchStore store) {
    this.store = store;
    this.roots = new SegmentSubtrees(store.extra(SegmentFamilies.ROOTS));
  }

  /** The stored records, for responses to clients. */
  static CheckedRecords records(SealedBatchStore store) {
    return store.checkedRecords(new BlockRoots(store));
  }

  @Override
  public boolean holds(long first) {
    if (first + LEAVES > store.recordCount()) {
      return false;
    }
    byte[] kept = new byte[Hash.BYTES];
    long index = first / LEAVES;
    roots.read(SubtreePositions.of(SubtreePositions.BLOCK_LEVEL, index), kept, 0);
    byte[] records = new byte[LEAVES * LeafSource.LEAF_BYTES];
    store.records().read(first, LEAVES, records, 0);
    MerkleLog block = new MerkleLog(new NoSubtreeStore(0));
    block.append(records, 0, LEAVES);
    return block.root().equals(Hash.of(kept, 0));
  }
}
