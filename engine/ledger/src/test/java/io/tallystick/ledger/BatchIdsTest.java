package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.tallystick.base.LittleEndian;
import io.tallystick.ledger.state.IdHash;
import io.tallystick.protocol.TransferRequest;
import java.util.HashMap;
import java.util.Map;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Test;

class BatchIdsTest {
  /** More than the table's range of stamps, so that it has to clear itself on the way. */
  private static final int BATCHES = 2_500;

  private static final int IDS = 400;

  private final byte[] records = new byte[ApplyOutput.RECORDS_MAX * StoredRecord.BYTES];
  private final BatchIds ids = new BatchIds(TransferRequest.ID);
  private final SplittableRandom random = new SplittableRandom(7);

  @Test
  void findsWhatItsBatchPutAndDidNotTakeBackAndNothingOfAnotherBatch() {
    for (int batch = 0; batch < BATCHES; batch++) {
      ids.begin(batch);
      Map<Long, Integer> model = new HashMap<>();
      int put = random.nextInt(40);
      for (int position = 0; position < put; position++) {
        long low = random.nextLong(IDS);
        if (!model.containsKey(low)) {
          put(low, position);
          model.put(low, position);
        }
      }
      int kept = random.nextInt(model.size() + 1);
      ids.truncate(kept);
      keepOldest(model, kept);
      assertThat(ids.count()).isEqualTo(kept);
      for (long low = 0; low < IDS; low++) {
        assertEquals(model.getOrDefault(low, BatchIds.ABSENT), find(low));
      }
    }
  }

  @Test
  void holdsAsManyIdsAsABatchCanHaveRecords() {
    ids.begin(0);
    for (int position = 0; position < ApplyOutput.RECORDS_MAX; position++) {
      put(position, position);
    }
    for (int position = 0; position < ApplyOutput.RECORDS_MAX; position++) {
      assertThat(find(position)).isEqualTo(position);
    }
    assertThat(find(ApplyOutput.RECORDS_MAX)).isEqualTo(BatchIds.ABSENT);
  }

  @Test
  void idsThatDifferInTheirHigherHalfAloneAreDifferent() {
    ids.begin(0);
    put(5, 0);
    assertThat(ids.find(records, IdHash.of(1, 5), 1, 5)).isEqualTo(BatchIds.ABSENT);
    assertThat(ids.find(records, IdHash.of(0, 5), 1, 5)).isEqualTo(BatchIds.ABSENT);
    assertThat(find(5)).isZero();
  }

  @Test
  void idsWhoseHashesShareBitsAreAllFound() {
    long[] hashes =
        random.longs(LedgerLimits.EVENTS_MAX).map(hash -> hash & ~(0x7FFFL << 20)).toArray();
    ids.begin(1);
    for (int i = 0; i < hashes.length; i++) {
      assertThat(ids.find(records, hashes[i], 0, i)).isEqualTo(BatchIds.ABSENT);
      LittleEndian.putLong(records, i * StoredRecord.BYTES + TransferRequest.ID, i);
      ids.put(hashes[i], i);
    }
    for (int i = 0; i < hashes.length; i++) {
      assertThat(ids.find(records, hashes[i], 0, i)).isEqualTo(i);
    }
  }

  private void put(long low, int position) {
    LittleEndian.putLong(records, position * StoredRecord.BYTES + TransferRequest.ID, low);
    ids.put(IdHash.of(0, low), position);
  }

  private int find(long low) {
    return ids.find(records, IdHash.of(0, low), 0, low);
  }

  private static void keepOldest(Map<Long, Integer> model, int kept) {
    model.entrySet().stream()
        .sorted(Map.Entry.comparingByValue())
        .skip(kept)
        .map(Map.Entry::getKey)
        .toList()
        .forEach(model::remove);
  }
}
