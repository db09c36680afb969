package io.tallystick.simulation.node;

import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ordering.OrderingSettings;
import io.tallystick.ordering.log.LogOwner;
import io.tallystick.ordering.log.LogSettings;
import io.tallystick.ordering.raft.Membership;
import io.tallystick.ordering.raft.RaftSettings;
import io.tallystick.ordering.raft.ReplicaId;
import io.tallystick.pipeline.StageSettings;
import io.tallystick.pipeline.SteppedSettings;
import java.util.OptionalInt;

/**
 * Sizes and times of a simulated node. They are so small that windows, groups, segments,
 * checkpoints and rings constantly fill up.
 */
public final class Bounds {
  /** Maximum number of rows in a body. */
  public static final int BODY_ROWS_MAX = 24;

  /**
   * The ledger's limits, also used by the model. There may be more open pending transfers, since
   * every leader sets its own limit.
   */
  public static final LedgerLimits LEDGER = new LedgerLimits(60, 1, 4);

  /** Number of batches between the log and the seal; a lump takes half of them. */
  public static final int COMMIT_SLOTS = 6;

  static final int TICK_MS = 20;

  private static final int BODIES_PER_BATCH_MAX = 8;
  private static final int ENTRY_BYTES_MAX = 32 << 10;
  static final long CLOCK_JUMP_MAX_MS = 3_600_000;
  private static final int PENDINGS_MAX_LEAST = 30;
  private static final int PENDINGS_MAX_STEP = 30;

  static final LogSettings LOG = new LogSettings(128 << 10, ENTRY_BYTES_MAX, 48 << 10, 24 << 10);

  private Bounds() {}

  /**
   * Settings for one start of a process; the limit on pending transfers depends on the node and the
   * start.
   */
  static SteppedSettings pipelines(int node, int life) {
    int pendingsMax = PENDINGS_MAX_LEAST + (node + life) % 4 * PENDINGS_MAX_STEP;
    StageSettings stages =
        new StageSettings(
            1, 1, 3, 4 << 10, 400, 48 << 10, 6, OptionalInt.of(pendingsMax), Long.MAX_VALUE);
    return new SteppedSettings(stages, 32, BODIES_PER_BATCH_MAX);
  }

  /**
   * Settings of the order for one replica.
   *
   * @param appendBytesMax payload bytes of one append message
   */
  static OrderingSettings ordering(ReplicaId self, Membership members, int appendBytesMax) {
    RaftSettings raft =
        new RaftSettings(
            50, 250, 500, ENTRY_BYTES_MAX, appendBytesMax, 2 * ENTRY_BYTES_MAX, 6, 64, 1_000);
    return new OrderingSettings(
        new LogOwner("sim", self), members, raft, LOG, 16L * ENTRY_BYTES_MAX, 1_000, 2_000);
  }
}
