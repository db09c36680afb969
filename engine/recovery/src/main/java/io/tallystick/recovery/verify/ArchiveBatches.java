package io.tallystick.recovery.verify;

import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHeader;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.SourcedBatch;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.PackSequence;
import io.tallystick.persistence.archive.PackStore;
import io.tallystick.pipeline.commit.BatchLinks;
import io.tallystick.storage.archive.ArchiveSource;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/** The batches of an archive, from the next pack of a sequence on. */
public final class ArchiveBatches implements SealedBatchSource {
  private final PackSequence packs;
  private final Consumer<BatchHeader> headers;
  private final Consumer<Map<String, byte[]>> attachments;

  /** Those of the current pack. They were captured after its last batch, so they follow it. */
  private Map<String, byte[]> attached = Map.of();

  public ArchiveBatches(
      PackSequence packs,
      Consumer<BatchHeader> headers,
      Consumer<Map<String, byte[]>> attachments) {
    this.packs = packs;
    this.headers = headers;
    this.attachments = attachments;
  }

  /**
   * Opens a folder or an address in S3.
   *
   * @throws TallystickException NOT_FOUND, {@code archive_missing}
   */
  static PackStore open(String address, NodeSettings settings) {
    return ArchiveSource.open(address, settings);
  }

  /** The packs of an archive that has some. */
  static PackSequence packsOf(PackStore store) {
    PackSequence packs = new PackSequence(store, BatchLinks.settings());
    if (packs.newest() == 0) {
      throw ArchiveSource.missing(store.address());
    }
    return packs;
  }

  @Override
  public Optional<SourcedBatch> next() {
    while (!packs.hasBatch()) {
      attachments.accept(attached);
      attached = Map.of();
      Optional<Map<String, byte[]>> next = packs.nextPack();
      if (next.isEmpty()) {
        return Optional.empty();
      }
      attached = next.get();
    }
    byte[] batch = packs.nextBatch();
    headers.accept(BatchHeader.decode(batch, 0));
    return Optional.of(new SourcedBatch(batch, 0, batch.length, packs.place(), 0));
  }

  @Override
  public String place() {
    return packs.place();
  }

  /** A batch has no single place in a pack. */
  @Override
  public long placeOffset() {
    return 0;
  }

  /** A failure without byte ranges, which mean nothing in a compressed pack. */
  public static String describe(BatchFailure failure) {
    String found = failure.fault().found();
    return found.contains(failure.place())
        ? found
        : "In %s, batch %d fails the check %s: expected %s, found %s"
            .formatted(
                failure.place(),
                failure.height(),
                failure.fault().what(),
                failure.fault().expected(),
                found);
  }
}
