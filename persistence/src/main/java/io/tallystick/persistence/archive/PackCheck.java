package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.function.LongFunction;
import java.util.function.LongSupplier;

/**
 * Rereads all packs of an archive or its copy in passes, with limited bytes and requests, so that
 * damage is repaired while there is still something to repair it from. A start begins a pass, or
 * continues an interrupted one. A pack that cannot be repaired stops the pass until it can. One
 * thread takes steps; any may read {@link #verifiedAtMs}.
 */
public final class PackCheck {
  /** A smaller pack counts as this size, which limits the reads a second. */
  private static final int PACK_BYTES_MIN = 128 << 10;

  /** The rest after a pass, as a multiple of the time that the limits allowed for it. */
  private static final int REST_FACTOR = 9;

  private static final long REST_MS_MIN = Duration.ofSeconds(10).toMillis();
  private static final long REST_MS_MAX = Duration.ofDays(7).toMillis();
  private static final long SAVE_EVERY_MS = Duration.ofMinutes(1).toMillis();
  private static final long MS_PER_SECOND = 1_000;
  private static final int FIELDS = 3;

  private final Target target;
  private final Path file;
  private final FileAccess files;
  private final long bytesPerSecond;
  private final RequestBudget.Share requests;
  private final InstantSource clock;
  private volatile Progress progress;

  /** The pack before the next one; empty if it must be read first. */
  private Optional<Pack> previous = Optional.empty();

  /** The last pack of this pass; 0 between passes. */
  private long last;

  private double passMs;
  private double dueMs;
  private long savedMs;

  /**
   * An archive's folder, or its copy.
   *
   * @param newest the number of its newest pack; 0 while that is unknown
   * @param reread verifies a pack, and repairs it if necessary
   */
  public record Target(
      PackStore packs, KnownArchive archive, LongSupplier newest, LongFunction<Reread> reread) {
    private String id() {
      return archive.id() + ' ' + packs.address();
    }
  }

  /** An intact pack. */
  public record Reread(WholePack whole, boolean wasRepaired) {}

  /** Stored one field a line; {@code verifiedAtMs} is 0 for never. */
  private record Progress(long next, long verifiedAtMs, String targetId) {}

  /**
   * @param file keeps the progress through restarts
   */
  public PackCheck(
      Target target,
      Path file,
      FileAccess files,
      long bytesPerSecond,
      RequestBudget budget,
      InstantSource clock) {
    this.target = target;
    this.file = file;
    this.files = files;
    this.bytesPerSecond = bytesPerSecond;
    this.requests = budget.newShare();
    this.clock = clock;
    this.savedMs = clock.millis();
    this.progress = read().orElse(new Progress(1, 0, ""));
  }

  private Optional<Progress> read() {
    try {
      return ChecksummedFile.read(files, file)
          .map(bytes -> new String(bytes, StandardCharsets.UTF_8).split("\n", FIELDS))
          .map(at -> new Progress(Long.parseLong(at[0]), Long.parseLong(at[1]), at[2]));
    } catch (TallystickException problem) {
      return WholePack.emptyIfDamaged(problem);
    }
  }

  /** When the last complete pass ended, since 1970; empty if none has. */
  public OptionalLong verifiedAtMs() {
    Progress now = progress;
    return now.verifiedAtMs() > 0 && now.targetId().equals(target.id())
        ? OptionalLong.of(now.verifiedAtMs())
        : OptionalLong.empty();
  }

  /**
   * Rereads one pack, if one is due.
   *
   * @return whether it did
   * @throws TallystickException if the pack cannot be read or repaired
   */
  public boolean step() {
    long nowMs = clock.millis();
    long newest = target.newest().getAsLong();
    if (newest == 0) {
      return false;
    }
    if (!progress.targetId().equals(target.id())) {
      endPass(new Progress(1, 0, target.id()), nowMs);
    }
    // The comparison with the longest rest covers a clock that was set back.
    if ((nowMs < dueMs && dueMs - nowMs <= REST_MS_MAX) || !requests.isDue()) {
      return false;
    }
    last = last == 0 ? newest : last;
    long number = Math.min(progress.next(), last);
    // Repairs are not slowed down: until they are done, nothing can be restored.
    Reread read = requests.attempt(() -> reread(number), Reread::wasRepaired);
    long bytes = Math.max(PACK_BYTES_MIN, read.whole().bytes().length);
    double costMs = (double) bytes * MS_PER_SECOND / bytesPerSecond;
    passMs += Math.max(costMs, (double) requests.lastCostMs());
    dueMs = Math.max(Math.min(dueMs, nowMs), nowMs - MS_PER_SECOND);
    dueMs += read.wasRepaired() ? 0 : costMs;
    if (number == last) {
      double restMs = Math.min(Math.max(REST_FACTOR * passMs, REST_MS_MIN), REST_MS_MAX);
      endPass(new Progress(1, nowMs, progress.targetId()), nowMs + restMs);
    } else {
      progress = new Progress(number + 1, progress.verifiedAtMs(), progress.targetId());
    }
    if (last == 0 || nowMs - savedMs >= SAVE_EVERY_MS) {
      save();
    }
    return true;
  }

  private void endPass(Progress next, double nextDueMs) {
    progress = next;
    previous = Optional.empty();
    last = 0;
    passMs = 0;
    dueMs = nextDueMs;
  }

  private Reread reread(long number) {
    Optional<Pack> before = previous;
    previous = Optional.empty();
    if (before.isEmpty() && number > 1) {
      before = Optional.of(target.reread().apply(number - 1).whole().pack());
    }
    Reread read = target.reread().apply(number);
    if (!read.whole().pack().follows(before)) {
      throw read.whole()
          .pack()
          .damaged(
              "it does not follow the previous pack. One of them belongs to another archive: move"
                  + " that one away, and the node repairs it");
    }
    previous = Optional.of(read.whole().pack());
    return read;
  }

  /** Stores the progress; durable on return. */
  public void save() {
    String text = progress.next() + "\n" + progress.verifiedAtMs() + "\n" + progress.targetId();
    ChecksummedFile.write(files, file, text.getBytes(StandardCharsets.UTF_8));
    savedMs = clock.millis();
  }
}
