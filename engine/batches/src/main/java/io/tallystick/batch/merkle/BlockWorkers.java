package io.tallystick.batch.merkle;

import io.tallystick.base.DaemonThreads;
import io.tallystick.protocol.hash.LeafSource;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.protocol.hash.Sha256;
import java.util.Arrays;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;

/**
 * Hashes the blocks of a large batch on several cores. A block's root depends on its own records
 * alone, so the result is that of a single thread. All logs of a process share the workers.
 */
final class BlockWorkers {
  /** Fewer blocks take about as long as waking the workers. */
  static final int BLOCKS_MIN = 4;

  /** A full batch has 32 blocks, and eight cores hash it faster than the ledger applies it. */
  private static final int WORKERS = Math.min(8, Runtime.getRuntime().availableProcessors());

  private static final int BLOCK_BYTES = SubtreePositions.BLOCK_LEAVES * LeafSource.LEAF_BYTES;
  private static final long IDLE_S_MAX = 60;

  /** Each caller waits for its tasks, which bounds the queue. */
  private static final Executor POOL = DaemonThreads.pool("merkle", WORKERS, IDLE_S_MAX);

  private BlockWorkers() {}

  /** The roots of consecutive blocks of records, 32 bytes each. Ignores interrupts. */
  static byte[] roots(byte[] records, int offset, int blocks) {
    byte[] roots = new byte[blocks * Sha256.BYTES];
    // Workers draw the blocks, so that one that waits for a core holds up only a single block.
    AtomicInteger next = new AtomicInteger();
    Runnable work =
        () -> {
          MerkleHasher hasher = new MerkleHasher();
          byte[] hashes = new byte[SubtreePositions.BLOCK_LEAVES * Sha256.BYTES];
          for (int block = next.getAndIncrement(); block < blocks; block = next.getAndIncrement()) {
            hashBlock(hasher, records, offset + block * BLOCK_BYTES, hashes);
            System.arraycopy(hashes, 0, roots, block * Sha256.BYTES, Sha256.BYTES);
          }
        };
    CompletableFuture<?>[] parts = new CompletableFuture<?>[Math.min(WORKERS, blocks)];
    Arrays.setAll(parts, part -> CompletableFuture.runAsync(work, POOL));
    CompletableFuture.allOf(parts).join();
    return roots;
  }

  /** Leaves the block's root at the start of {@code hashes}. */
  private static void hashBlock(MerkleHasher hasher, byte[] records, int offset, byte[] hashes) {
    for (int leaf = 0; leaf < SubtreePositions.BLOCK_LEAVES; leaf++) {
      hasher.record(records, offset + leaf * LeafSource.LEAF_BYTES, hashes, leaf * Sha256.BYTES);
    }
    for (int nodes = SubtreePositions.BLOCK_LEAVES / 2; nodes > 0; nodes /= 2) {
      for (int node = 0; node < nodes; node++) {
        hasher.node(hashes, 2 * node * Sha256.BYTES, hashes, node * Sha256.BYTES);
      }
    }
  }
}
