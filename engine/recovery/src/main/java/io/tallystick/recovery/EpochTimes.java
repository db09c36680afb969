package io.tallystick.recovery;

import io.tallystick.batch.BatchHead;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** When the epochs of the sources began. */
final class EpochTimes {
  private record Epoch(UUID group, long number) {}

  private final Map<Epoch, Long> firstStampsNs = new HashMap<>();

  void sawBatch(BatchHead head) {
    firstStampsNs.merge(new Epoch(head.groupId(), head.epoch()), head.stampNs(), Math::min);
  }

  /**
   * The time of the recovery that began a batch's epoch. Journals, and recoveries up to 0.5.0, do
   * not record it; the epoch's first batch is then the earliest time by which it had certainly run.
   *
   * @param witnesses the sources that have this history
   * @return {@link Long#MAX_VALUE} if nothing shows it
   */
  long beganNs(BatchHead head, List<Source> witnesses) {
    return witnesses.stream()
        .filter(source -> source.epoch() == head.epoch())
        .flatMap(source -> source.recoveredNs().stream())
        .min(Long::compare)
        .orElse(
            firstStampsNs.getOrDefault(new Epoch(head.groupId(), head.epoch()), Long.MAX_VALUE));
  }
}
