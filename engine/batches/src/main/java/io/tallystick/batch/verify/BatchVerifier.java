package io.tallystick.batch.verify;

import io.tallystick.base.Checks;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchFault;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.SealedBatchChecker;
import io.tallystick.batch.error.BatchError;
import io.tallystick.batch.merkle.MerkleLog;
import io.tallystick.batch.merkle.NoSubtreeStore;
import io.tallystick.batch.merkle.SubtreePositions;
import io.tallystick.batch.merkle.SubtreeStore;
import io.tallystick.protocol.hash.Hash;
import java.util.Optional;
import java.util.UUID;

/**
 * Verifies a history from its start up to the first damage. For each batch, in this order: its own
 * bytes ({@link SealedBatchChecker}), the link to the previous batch ({@link BatchHead#check}), the
 * epoch, the Merkle root recomputed from all records, an expected hash, and the replay of its
 * records. At the end it checks that the history reaches all expected heights.
 *
 * <p>The refusal digest cannot be verified, since only the entry in the ordering log contains the
 * refusals. An instance verifies a single history.
 */
public final class BatchVerifier {
  private final VerifyPlan plan;
  private final SealedBatchSource source;
  private final Optional<KeptSubtrees> keptSubtrees;
  private final byte[] root = new byte[Hash.BYTES];
  // Set by the first batch if the plan does not specify the group.
  private Optional<BatchHead> head;
  private final MerkleLog log;
  private long heights;

  public BatchVerifier(VerifyPlan plan, SealedBatchSource source) {
    this.plan = plan;
    this.source = source;
    this.keptSubtrees = plan.subtrees().map(KeptSubtrees::new);
    this.head = plan.start().map(SealState::head);
    long size = head.map(BatchHead::recordCount).orElse(0L);
    SubtreeStore store =
        keptSubtrees
            .<SubtreeStore>map(kept -> kept)
            .orElseGet(() -> new NoSubtreeStore(SubtreePositions.count(size)));
    this.log =
        plan.start().map(state -> state.merkleLog(store)).orElseGet(() -> new MerkleLog(store));
  }

  /** Verifies up to the end or the first failure. */
  public VerifyResult verify() {
    try (CheckedBatches batches = new CheckedBatches(source, plan.readsAhead())) {
      return verify(batches);
    }
  }

  private VerifyResult verify(CheckedBatches batches) {
    Optional<BatchFailure> failure = startFailure();
    while (failure.isEmpty()) {
      Optional<CheckedBatches.Checked> next;
      try {
        next = batches.next();
      } catch (TallystickException e) {
        failure = Optional.of(unreadable(e));
        break;
      }
      if (next.isEmpty()) {
        failure = endFault().map(fault -> here(dueHeight(), fault));
        break;
      }
      SourcedBatch batch = next.get().sourced();
      long due = dueHeight();
      failure =
          checkBatch(next.get())
              .map(fault -> new BatchFailure(due, fault, batch.place(), batch.placeOffset()));
    }
    return new VerifyResult(heights, state(), failure);
  }

  private long dueHeight() {
    return head.map(BatchHead::height).orElse(0L) + 1;
  }

  private SealState state() {
    BatchHead end = head.orElseGet(() -> BatchHead.genesis(new UUID(0, 0), 1));
    return new SealState(end, log.frontier());
  }

  private BatchFailure here(long height, BatchFault fault) {
    return new BatchFailure(height, fault, source.place(), source.placeOffset());
  }

  private BatchFailure unreadable(TallystickException e) {
    if (e.kind() != ErrorKind.DAMAGED) {
      throw e;
    }
    return here(dueHeight(), new BatchFault(0, 0, e.code(), "a readable batch", e.getMessage()));
  }

  /** If an expected height is the start itself, its hash must match. */
  private Optional<BatchFailure> startFailure() {
    long startHeight = dueHeight() - 1;
    for (long expected : plan.expectedHashes().keySet()) {
      Checks.that(
          expected >= Math.max(1, startHeight), "an expected height is in the verified range");
    }
    return head.flatMap(
        start ->
            expectedHashFault(start.height(), start.hash())
                .map(fault -> here(start.height(), fault)));
  }

  private Optional<BatchFault> checkBatch(CheckedBatches.Checked checked) {
    SourcedBatch sourced = checked.sourced();
    Optional<BatchFault> fault = checked.fault();
    if (fault.isPresent()) {
      return fault;
    }
    SealedBatch batch = SealedBatch.ofChecked(sourced.bytes(), sourced.offset());
    BatchHeader header = batch.header();
    BatchHead before =
        head.orElseGet(
            () -> BatchHead.genesis(plan.groupId().orElse(header.groupId()), header.epoch()));
    fault = before.check(header);
    if (fault.isEmpty()) {
      fault = epochFault(before, header);
    }
    if (fault.isEmpty()) {
      fault = merkleFault(batch, checked.blockRoots());
    }
    if (fault.isEmpty()) {
      fault = expectedHashFault(header.height(), batch.hash());
    }
    if (fault.isEmpty()) {
      fault = plan.replay().replay(batch);
    }
    if (fault.isEmpty()) {
      head = Optional.of(BatchHead.after(header, batch.hash()));
      heights++;
      plan.listener().verified(header.height(), header.recordsThrough());
    }
    return fault;
  }

  private Optional<BatchFault> epochFault(BatchHead before, BatchHeader header) {
    boolean starts = before.height() == 0 || header.epoch() > before.epoch();
    if (!starts || plan.epochStarts().isEmpty()) {
      return Optional.empty();
    }
    Long restored = plan.epochStarts().get().get(header.epoch());
    if (restored != null && restored == before.height()) {
      return Optional.empty();
    }
    String expected = restored == null ? "a known epoch" : "a start behind height " + restored;
    return Optional.of(
        header.fieldFault("epoch", expected, header.epoch() + " behind height " + before.height()));
  }

  private Optional<BatchFault> merkleFault(SealedBatch batch, byte[] blockRoots) {
    BatchHeader header = batch.header();
    try {
      log.append(batch.bytes(), batch.recordOffset(0), header.recordCount(), blockRoots);
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.DAMAGED) {
        throw e;
      }
      return Optional.of(batch.recordsFault(e.code(), "the kept subtree root", e.getMessage()));
    }
    log.root(root, 0);
    if (header.merkleRoot().matches(root, 0)) {
      return Optional.empty();
    }
    return Optional.of(
        batch.recordsFault(
            "merkle_root", header.merkleRoot().toString(), Hash.of(root, 0).toString()));
  }

  private Optional<BatchFault> expectedHashFault(long height, Hash found) {
    Hash expected = plan.expectedHashes().get(height);
    if (expected == null || expected.equals(found)) {
      return Optional.empty();
    }
    return Optional.of(
        new BatchFault(
            0, SealedBatch.PREAMBLE_BYTES, "expected_hash", expected.toString(), found.toString()));
  }

  private Optional<BatchFault> endFault() {
    long end = dueHeight() - 1;
    if (end < plan.reachesHeight()) {
      String expected = "height " + plan.reachesHeight();
      Hash hash = plan.expectedHashes().get(plan.reachesHeight());
      return Optional.of(
          new BatchFault(
              0,
              0,
              BatchError.CUT_END.code(),
              hash == null ? expected : expected + " with hash " + hash,
              "the end behind height " + end));
    }
    long wanted = SubtreePositions.count(log.size());
    return keptSubtrees
        .filter(kept -> kept.missing() > 0)
        .map(
            kept ->
                new BatchFault(
                    0, 0, "subtrees_missing", wanted + " roots", kept.keptCount() + " roots"));
  }
}
