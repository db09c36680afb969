package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.persistence.segment.BatchStoreSettings;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HexFormat;
import java.util.Optional;

/**
 * What a store remembers of its archive, so that neither the mount point of an absent disk nor
 * another archive is taken for it. The archive is recognised by its packs, not by its path: it may
 * be moved, or downloaded from its copy. Thread-safe.
 *
 * <p>The {@link ChecksummedFile} {@value #FILE} has the fields of {@link Mark}, one a line. It is
 * written after the pack that it names, so the archive is never behind it.
 */
public final class KnownArchive {
  private static final String FILE = "known-archive";
  private static final int FIELDS = 5;
  private static final String REMEDY =
      ". Mount its disk, or begin a new archive: ./tallystick archive create ";

  private final Path file;
  private final PackFolder folder;
  private final BatchStoreSettings settings;
  private final FileAccess files;
  private volatile boolean exists;

  /** Empty if there is no file, or a damaged one. */
  private volatile Optional<Mark> mark;

  /**
   * The archive's newest pack.
   *
   * @param link its {@link Pack#link}, in hex
   * @param firstLink that of pack 1; empty if it was never readable
   */
  record Mark(long number, long lastHeight, String link, String firstLink, String address) {}

  /**
   * @param segments the store's folder
   * @param folder where the archive is expected
   */
  public KnownArchive(
      Path segments, PackFolder folder, BatchStoreSettings settings, FileAccess files) {
    this.file = segments.resolve(FILE);
    this.folder = folder;
    this.settings = settings;
    this.files = files;
    this.exists = files.exists(file);
    this.mark = read(file, files);
  }

  /** Where a store's archive was last; empty if it had none. */
  public static Optional<String> addressOf(Path segments, FileAccess files) {
    return read(segments.resolve(FILE), files).map(Mark::address);
  }

  private static Optional<Mark> read(Path file, FileAccess files) {
    try {
      return ChecksummedFile.read(files, file)
          .map(bytes -> new String(bytes, StandardCharsets.UTF_8).split("\n", FIELDS))
          .map(at -> new Mark(Long.parseLong(at[0]), Long.parseLong(at[1]), at[2], at[3], at[4]));
    } catch (TallystickException problem) {
      return WholePack.emptyIfDamaged(problem);
    }
  }

  /** Whether the store has had an archive. If not, any folder may become its first. */
  public boolean exists() {
    return exists;
  }

  Optional<Mark> mark() {
    return mark;
  }

  /** Changes when the store begins a new archive. */
  String id() {
    return mark.map(Mark::firstLink).orElse("");
  }

  boolean isFirstPack(Pack pack) {
    return hex(pack).equals(id());
  }

  /**
   * Checks that the folder has this archive, although perhaps damaged.
   *
   * @throws TallystickException {@code archive_unavailable}, {@code archive_differs}
   */
  public void requirePresent() {
    if (!exists) {
      return;
    }
    Optional<Boolean> isSame =
        mark.flatMap(
            known -> has(known.number(), known.link()).or(() -> has(1, known.firstLink())));
    String where = mark.map(known -> " in " + known.address()).orElse("");
    if (isSame.isEmpty() && !folder.hasPacks()) {
      throw PackStore.unavailable(
          folder.address(),
          "it has no packs, but this node had an archive" + where + REMEDY + folder.address());
    }
    if (!isSame.orElse(true)) {
      throw PersistenceError.ARCHIVE_DIFFERS.error(
          folder.address() + " is not the archive that this node had" + where + REMEDY + "DIR");
    }
  }

  /** Empty if the pack cannot tell. */
  private Optional<Boolean> has(long number, String link) {
    if (link.isEmpty()) {
      return Optional.empty();
    }
    // Only the digest shows whether another link is damage.
    return linkOf(number)
        .map(link::equals)
        .filter(isSame -> isSame || WholePack.read(folder, settings, number).isPresent());
  }

  private Optional<String> linkOf(long number) {
    return folder.find(settings, number).map(KnownArchive::hex);
  }

  private static String hex(Pack pack) {
    return HexFormat.of().formatHex(pack.link());
  }

  /** Whether the newest pack is missing or damaged, so that no further one may be written. */
  public boolean lacksNewest() {
    return mark.filter(known -> has(known.number(), known.link()).isEmpty()).isPresent();
  }

  /** Records the archive's newest pack, unless that is done; durable on return. */
  public synchronized void remember(PackHead newest) {
    long number = newest.number();
    String address = folder.address();
    if (mark.filter(known -> known.number() == number && known.address().equals(address))
        .isPresent()) {
      return;
    }
    String link = hex(folder.open(settings, number));
    String first = linkOf(1).orElse(id());
    String text = number + "\n" + newest.lastHeight() + "\n" + link + "\n" + first + "\n" + address;
    ChecksummedFile.write(files, file, text.getBytes(StandardCharsets.UTF_8));
    mark = Optional.of(new Mark(number, newest.lastHeight(), link, first, address));
    exists = true;
  }

  /** Lets the store begin a new archive; durable on return. */
  synchronized void forget() {
    try {
      files.delete(file);
      files.forceFolder(file.getParent());
    } catch (IOException e) {
      throw StorageFailure.writing(file, e);
    }
    mark = Optional.empty();
    exists = false;
  }
}
