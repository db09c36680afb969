package io.tallystick.recovery;

import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import java.util.Optional;

/** The batches of a source that has none. */
record NoBatches(String place) implements SealedBatchSource {
  @Override
  public Optional<SourcedBatch> next() {
    return Optional.empty();
  }

  @Override
  public long placeOffset() {
    return 0;
  }
}
