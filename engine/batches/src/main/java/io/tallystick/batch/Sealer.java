package io.tallystick.batch;

import io.tallystick.base.Checks;
import io.tallystick.batch.merkle.MerkleLog;
import io.tallystick.batch.merkle.SubtreeStore;
import io.tallystick.ledger.format.BatchFormat;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.Sha256;
import java.util.Optional;

/**
 * Seals batches one after the other: adds the records to the Merkle log, links the header to the
 * previous one, and hashes it. Not thread-safe; unusable after a failure.
 */
public final class Sealer {
  private final MerkleLog log;
  private final Sha256 sha = new Sha256();
  private final byte[] preamble = new byte[SealedBatch.PREAMBLE_BYTES];
  private final byte[] digest = new byte[Hash.BYTES];
  private BatchHead head;

  /**
   * Continues from a state.
   *
   * @param store contains at least the subtree roots of its records
   */
  public Sealer(SealState state, SubtreeStore store) {
    head = state.head();
    log = state.merkleLog(store);
  }

  /**
   * Seals the next batch.
   *
   * @return its header; {@link #preamble()} and {@link #head()} belong to this batch until the next
   *     call
   * @throws io.tallystick.base.TallystickException INTERNAL if the draft does not fit the history;
   *     DAMAGED {@code subtree_differs} if the store has different subtree roots for these records
   */
  public BatchHeader seal(BatchDraft draft) {
    Checks.inRange(
        draft.recordCount(),
        0,
        (long) draft.eventCount() + BatchLimits.EXPIRED_MAX,
        "records of a batch");
    Checks.that((draft.flags() & ~BatchFlags.KNOWN) == 0, "batch flags are known");
    Optional<Salt> salt = Salt.of(draft.side(), draft.sideOffset(), draft.sideBytes());
    Checks.that(
        salt.isPresent() == (draft.formatVersion() >= BatchFormat.SALTED),
        "a batch has a salt from version 6 on");
    BalanceField balances =
        BalanceField.of(draft.balanceCheckLow(), draft.balanceCheckHigh(), salt);
    Hash refusals = draft.refusalDigest();
    log.append(draft.records(), draft.recordsOffset(), draft.recordCount());
    log.root(digest, 0);
    BatchHeader header =
        new BatchHeader(
            draft.formatVersion(),
            draft.rulesVersion(),
            draft.flags(),
            head.groupId(),
            head.epoch(),
            head.height() + 1,
            draft.term(),
            head.recordCount(),
            draft.stampNs(),
            draft.recordCount(),
            draft.eventCount(),
            draft.sideBytes(),
            salt.map(present -> present.hideRefusals(refusals)).orElse(refusals),
            sideDigest(draft),
            head.hash(),
            Hash.of(digest, 0),
            balances.low(),
            balances.high());
    head.check(header)
        .ifPresent(fault -> Checks.that(false, "a draft follows its chain: " + fault));
    header.encode(preamble, 0);
    sha.update(preamble, 0, BatchHeader.BYTES);
    sha.finish(preamble, BatchHeader.BYTES);
    head = BatchHead.after(header, Hash.of(preamble, BatchHeader.BYTES));
    return header;
  }

  private Hash sideDigest(BatchDraft draft) {
    if (draft.sideBytes() == 0) {
      return Hash.OF_NOTHING;
    }
    byte[] out = new byte[Hash.BYTES];
    sha.update(draft.side(), draft.sideOffset(), draft.sideBytes());
    sha.finish(out, 0);
    return Hash.of(out, 0);
  }

  /**
   * Header and hash of the last sealed batch, the {@link SealedBatch#PREAMBLE_BYTES} bytes before
   * its records; the array is reused.
   */
  public byte[] preamble() {
    return preamble;
  }

  public BatchHead head() {
    return head;
  }

  /** The history's end with the frontier, for a checkpoint. */
  public SealState state() {
    return new SealState(head, log.frontier());
  }
}
