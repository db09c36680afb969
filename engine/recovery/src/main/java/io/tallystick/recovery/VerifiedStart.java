package io.tallystick.recovery;

import io.tallystick.batch.BatchHead;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.SealState;
import io.tallystick.batch.SealedBatch;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.protocol.hash.Hash;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * The history that a mirror has verified, so that a {@link Survey} can begin at its end. Batches
 * are linked by hashes, so one equal hash shows that a source has the same history up to there.
 *
 * @param places of the sources that have batches
 */
record VerifiedStart(FolderSource mirror, SealState end, Map<Source, VerifiedStart.Place> places) {
  /**
   * A source's last batch within the verified history.
   *
   * @param rest its further batches
   */
  record Place(BatchHead head, SealedBatchSource rest) {}

  /** Empty unless the data folder is a mirror, and all sources are of its history and epoch. */
  static Optional<VerifiedStart> of(Sources sources) {
    FolderSource own = sources.own();
    return own.mirror()
        .filter(state -> state.end().head().height() > 0 && sources.epoch() <= state.epoch())
        .filter(state -> own.statedHeight() >= state.end().head().height())
        .flatMap(state -> FolderSource.unlessDamaged(() -> join(sources, state.end())));
  }

  private static Optional<VerifiedStart> join(Sources sources, SealState end) {
    SealedBatchStore segments = sources.own().store().orElseThrow();
    long last = end.head().height();
    if (!end.head().hash().matches(segments.readHash(last), 0)) {
      return Optional.empty();
    }
    Map<Source, Place> places = new HashMap<>();
    for (Source source : sources.all()) {
      long height = Math.min(last, source.heightAtMost());
      if (height == 0) {
        continue;
      }
      Hash hash = Hash.of(segments.readHash(height), 0);
      SealedBatchSource batches = source.from(height);
      if (batches.next().filter(batch -> hasHash(batch, hash)).isEmpty()) {
        return Optional.empty();
      }
      BatchHeader header = BatchHeader.decode(segments.readHeader(height), 0);
      places.put(source, new Place(BatchHead.after(header, hash), batches));
    }
    return Optional.of(new VerifiedStart(sources.own(), end, places));
  }

  private static boolean hasHash(SourcedBatch batch, Hash hash) {
    return batch.length() >= SealedBatch.PREAMBLE_BYTES
        && hash.matches(batch.bytes(), batch.offset() + BatchHeader.BYTES);
  }
}
