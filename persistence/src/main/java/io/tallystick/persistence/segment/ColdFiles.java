package io.tallystick.persistence.segment;

import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Optional;

/**
 * Which files of a store have left its folder for an archive: the first files of each family. The
 * list is durable before a file is deleted, so a listed file may still exist, but no unlisted one
 * is missing. Thread-safe.
 *
 * <p>The {@link ChecksummedFile} {@value #FILE}, little-endian: 0 version u32 (1) | 4 families u32
 * | 8 number of cold files, u64 for each family | the archive's folder, UTF-8.
 */
public final class ColdFiles {
  private static final String FILE = "archived";
  private static final int VERSION = 1;
  private static final int HEAD_BYTES = 8;

  private final Path folder;
  private final FileAccess files;
  private final FamilyReader archive;
  private volatile Listing listing;

  /** {@code counts} is empty while nothing has left the folder. */
  private record Listing(long[] counts, String archive) {}

  /** The cold files of one family. */
  record Family(ColdFiles all, int index) {
    /** Number of cold files, which is also the number of the first local one. */
    long count() {
      long[] counts = all.listing.counts();
      return index < counts.length ? counts[index] : 0;
    }

    /** Reads the list again first: the process that owns the store may have just moved the file. */
    boolean includesByNow(long file) {
      all.reload();
      return file < count();
    }

    void read(long first, int count, byte[] into, int offset) {
      all.archive.read(index, first, count, into, offset);
    }
  }

  ColdFiles(Path folder, FileAccess files, FamilyReader archive) {
    this.folder = folder;
    this.files = files;
    this.archive = archive;
    this.listing = read(folder, files);
  }

  /** The folder of the archive that a store's old files went to; empty if all are local. */
  public static Optional<Path> archiveOf(Path folder, FileAccess files) {
    return Optional.of(read(folder, files).archive()).filter(path -> !path.isEmpty()).map(Path::of);
  }

  private static Listing read(Path folder, FileAccess files) {
    Path file = folder.resolve(FILE);
    return ChecksummedFile.read(files, file)
        .map(payload -> decode(file, payload))
        .orElse(new Listing(new long[0], ""));
  }

  private static Listing decode(Path file, byte[] payload) {
    ByteBuffer in = ByteBuffer.wrap(payload).order(ByteOrder.LITTLE_ENDIAN);
    if (payload.length < HEAD_BYTES || in.getInt() != VERSION) {
      throw PersistenceError.FILE_DAMAGED.error("The file " + file + " has an unknown format");
    }
    long[] counts = new long[in.getInt()];
    Arrays.setAll(counts, family -> in.getLong());
    return new Listing(counts, StandardCharsets.UTF_8.decode(in).toString());
  }

  private synchronized void reload() {
    listing = read(folder, files);
  }

  Family family(int index) {
    return new Family(this, index);
  }

  /** Replaces the list, unless it says the same; durable on return. */
  synchronized void record(long[] counts, Path archiveFolder) {
    String name = archiveFolder.toAbsolutePath().toString();
    if (Arrays.equals(counts, listing.counts()) && name.equals(listing.archive())) {
      return;
    }
    byte[] path = name.getBytes(StandardCharsets.UTF_8);
    ByteBuffer out =
        ByteBuffer.allocate(HEAD_BYTES + counts.length * Long.BYTES + path.length)
            .order(ByteOrder.LITTLE_ENDIAN);
    out.putInt(VERSION).putInt(counts.length);
    Arrays.stream(counts).forEach(out::putLong);
    ChecksummedFile.write(files, folder.resolve(FILE), out.put(path).array());
    listing = new Listing(counts.clone(), name);
  }
}
