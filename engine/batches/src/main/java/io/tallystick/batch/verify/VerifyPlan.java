package io.tallystick.batch.verify;

import io.tallystick.base.Checks;
import io.tallystick.batch.SealState;
import io.tallystick.batch.merkle.SubtreeStore;
import io.tallystick.protocol.hash.Hash;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.UUID;

/** The start of a verification, and the expected values. */
public final class VerifyPlan {
  private final Map<Long, Hash> expectedHashes = new TreeMap<>();
  private Optional<SealState> start = Optional.empty();
  private Optional<UUID> groupId = Optional.empty();
  private Optional<Map<Long, Long>> epochStarts = Optional.empty();
  private Optional<SubtreeStore> subtrees = Optional.empty();
  private long reachesHeight;
  private boolean readsAhead;
  private RecordReplay replay = RecordReplay.NONE;
  private VerifyListener listener = VerifyListener.NONE;

  private VerifyPlan() {}

  /** Starts at height 1, with any group. */
  public static VerifyPlan fromGenesis() {
    return new VerifyPlan();
  }

  /** Starts after a state known to be valid. */
  public static VerifyPlan from(SealState state) {
    VerifyPlan plan = new VerifyPlan();
    plan.start = Optional.of(state);
    return plan;
  }

  /** Expects this group. */
  public VerifyPlan group(UUID id) {
    groupId = Optional.of(id);
    return this;
  }

  /**
   * The existing epochs, each with the height at which it was restored (0 for the first): an epoch
   * may only start directly after that height. By default an epoch can start anywhere.
   */
  public VerifyPlan epochs(Map<Long, Long> restoredHeights) {
    epochStarts = Optional.of(Map.copyOf(restoredHeights));
    return this;
  }

  /** Expects this hash at this height. May be called for several heights. */
  public VerifyPlan expect(long height, Hash hash) {
    Checks.that(height >= 1, "an expected height is 1 or more");
    expectedHashes.put(height, hash);
    return reaches(height);
  }

  /** Expects the history to reach this height; a shorter one has been cut. */
  public VerifyPlan reaches(long height) {
    reachesHeight = Math.max(reachesHeight, height);
    return this;
  }

  /** Expects these subtree roots to match the records. Read-only. */
  public VerifyPlan subtrees(SubtreeStore store) {
    subtrees = Optional.of(store);
    return this;
  }

  /** Replays the records to balances. */
  public VerifyPlan replay(RecordReplay recordReplay) {
    replay = recordReplay;
    return this;
  }

  /** Reports the progress. */
  public VerifyPlan listener(VerifyListener verifyListener) {
    listener = verifyListener;
    return this;
  }

  Optional<SealState> start() {
    return start;
  }

  Optional<UUID> groupId() {
    return groupId;
  }

  Optional<Map<Long, Long>> epochStarts() {
    return epochStarts;
  }

  Optional<SubtreeStore> subtrees() {
    return subtrees;
  }

  Map<Long, Hash> expectedHashes() {
    return expectedHashes;
  }

  long reachesHeight() {
    return reachesHeight;
  }

  RecordReplay replay() {
    return replay;
  }

  VerifyListener listener() {
    return listener;
  }

  /**
   * Reads the next batch on another thread. The source must return new bytes for each batch, and
   * reading must have no effect.
   */
  public VerifyPlan readAhead() {
    readsAhead = true;
    return this;
  }

  boolean readsAhead() {
    return readsAhead;
  }
}
