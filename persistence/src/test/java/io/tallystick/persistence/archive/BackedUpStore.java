package io.tallystick.persistence.archive;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.persistence.file.FileAccess;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** A {@link SmallStore} with the parts that keep its archive and a copy whole. */
final class BackedUpStore implements PackRepair.Owner, AutoCloseable {
  /** Each of the small packs then takes a second. */
  private static final long BYTES_PER_SECOND = 128 << 10;

  private static final FileAccess FILES = FileAccess.standard();

  final SmallStore small;
  final PackFolder bucket;
  final KnownArchive known;
  final PackRepair repair;
  final Optional<PackCopy> copy;
  final List<String> sources = new ArrayList<>();
  int losses;
  Instant now = Instant.ofEpochSecond(1_000_000);
  private final Path segments;

  BackedUpStore(Path root, boolean hasCopy) throws IOException {
    small = new SmallStore(root, FILES);
    segments = root.resolve("segments");
    bucket = new PackFolder(Files.createDirectories(root.resolve("bucket")), FILES);
    known = new KnownArchive(segments, small.folder, SmallStore.SETTINGS, FILES);
    Optional<PackStore> packs = hasCopy ? Optional.of(bucket) : Optional.empty();
    repair = new PackRepair(small.writer, packs, known, this);
    copy = repair.copy();
  }

  /** Writes packs of two batches, each with an attachment named after its number. */
  BackedUpStore write(int packs, long seed) {
    for (int written = 0; written < packs; written++) {
      small.grow(2, seed).writer.resume();
      small.writer.write(Map.of("note-" + (newest() + 1), new byte[] {7}));
      small.pack();
      known.remember(small.writer.newest().orElseThrow());
    }
    return this;
  }

  long newest() {
    return small.writer.newest().map(PackHead::number).orElse(0L);
  }

  BackedUpStore upload() {
    while (copy.isPresent() && copy.get().copyNext(newest())) {
      assertThat(copy.get().copiedHeight()).isPresent();
    }
    return this;
  }

  PackCheck check(String name, PackCheck.Target target) {
    return check(name, target, new RequestBudget(1, () -> 0, () -> now));
  }

  PackCheck check(String name, PackCheck.Target target, RequestBudget budget) {
    return new PackCheck(
        target, segments.resolve(name), FILES, BYTES_PER_SECOND, budget, () -> now);
  }

  /** One whole pass over the folder, and one over the copy. */
  void reread() {
    pass(check("folder", repair.target()));
    copy.ifPresent(packs -> pass(check("copy", packs.target())));
  }

  private void pass(PackCheck check) {
    long before = check.verifiedAtMs().orElse(0);
    // The clock of a restarted store begins again.
    now = Instant.ofEpochMilli(Math.max(before, now.toEpochMilli()));
    while (check.verifiedAtMs().orElse(0) == before) {
      now = now.plusSeconds(1);
      assertThat(check.step()).isTrue();
    }
  }

  static Path file(PackFolder folder, long number) {
    return folder.root().resolve(PackStore.name(number));
  }

  @Override
  public void lock() {}

  @Override
  public void repaired(String place, String source) {
    sources.add(source.equals(bucket.address()) ? "the copy" : source);
  }

  @Override
  public void attachmentsLost() {
    losses++;
  }

  @Override
  public void close() {
    small.close();
  }
}
