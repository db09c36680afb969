package io.tallystick.recovery;

import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;

/** A place that may hold a ledger's history, or a part of it. It is only read. */
interface Source {
  /** What an operator calls it in {@code --keep-source} and {@code --ignore}. */
  String name();

  /** Its folder, address or keyspace. */
  String place();

  /** Empty if it does not record one. */
  Optional<String> groupName();

  /** The newest epoch that it names, even without a batch of it; 0 if none. */
  long epoch();

  /** The epochs of which it records where they began. */
  List<HistoryRow> epochStarts();

  /** When the recovery that began {@link #epoch} ran, if the source records that. */
  default Optional<Long> recoveredNs() {
    return Optional.empty();
  }

  /** Whether it shows that its last writer was a node of a cluster. */
  boolean isOfCluster();

  /** The height that it must reach if it is intact; unverified. */
  long statedHeight();

  /** The height of its last batch, which may be an interrupted write; unverified. */
  default long heightAtMost() {
    return statedHeight();
  }

  /** Whether unreadable data beyond the stated height is an interrupted write, and no damage. */
  default boolean mayEndTorn() {
    return false;
  }

  /**
   * Its batches from a height on. Ends an earlier reading.
   *
   * @throws TallystickException DAMAGED, here or from the result
   */
  SealedBatchSource from(long height);

  /**
   * The events of a guarded account's journal; empty if this source lacks the claimed policy.
   *
   * @param untilNs see {@link ArchivedGuard#eventsAt}
   */
  List<byte[]> policy(Id account, GuardView claim, long untilNs);

  /** The newest signed checkpoint of the public log that it has. */
  default Optional<byte[]> checkpoint() {
    return Optional.empty();
  }
}
