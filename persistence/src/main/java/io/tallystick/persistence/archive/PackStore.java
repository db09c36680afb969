package io.tallystick.persistence.archive;

import io.tallystick.base.TallystickException;
import io.tallystick.persistence.error.PersistenceError;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.regex.Pattern;

/**
 * A place with packs: an archive's folder, or its copy. A pack's name is {@code
 * packs/GGGGGGGG/NNNNNNNNNNNN.pack}, where N is its number and G that number without its last four
 * digits, so that no folder has more than 10,000. Methods fail with UNAVAILABLE ({@code
 * archive_unavailable}) if the place cannot be reached.
 */
public interface PackStore extends AutoCloseable {

  /** The folder of all packs. */
  String PACKS = "packs";

  /** The folder or URL, for messages. */
  String address();

  /** Names of the files and folders directly in a folder; none if it does not exist. */
  List<String> list(String folder);

  /** A pack's bytes; empty if it is missing. */
  default Optional<byte[]> read(long number) {
    return read(number, Pack.FILE_BYTES_MAX);
  }

  /** The same, cut after {@code bytesMax}. */
  Optional<byte[]> read(long number, int bytesMax);

  /** How many packs a reader of the whole archive should ask for at a time. */
  default int parallelReads() {
    return 1;
  }

  /**
   * Adds a pack, durably. Never replaces one.
   *
   * @return false if a pack of this number exists
   */
  boolean add(long number, byte[] bytes);

  /** Replaces a damaged pack, atomically and durably. */
  void replace(long number, byte[] bytes);

  @Override
  default void close() {}

  /** The highest number of a pack; 0 if there is none. */
  default long newest() {
    List<String> groups =
        list(PACKS).stream()
            .filter(name -> name.matches("[0-9]{8}"))
            .sorted(Comparator.reverseOrder())
            .toList();
    for (String group : groups) {
      Pattern names = Pattern.compile(group + "[0-9]{4}\\.pack");
      OptionalLong highest =
          list(PACKS + '/' + group).stream()
              .filter(names.asMatchPredicate())
              .mapToLong(name -> Long.parseLong(name.substring(0, name.indexOf('.'))))
              .max();
      if (highest.isPresent()) {
        return highest.getAsLong();
      }
    }
    return 0;
  }

  /** A pack's path or URL, for messages. */
  default String place(long number) {
    return address() + '/' + name(number);
  }

  static String name(long number) {
    return String.format(Locale.ROOT, "%s/%08d/%012d.pack", PACKS, number / 10_000, number);
  }

  static TallystickException unavailable(String address, String why) {
    return PersistenceError.ARCHIVE_UNAVAILABLE.retry(
        "The archive " + address + " is unavailable: " + why, 5_000);
  }

  /** The error if an archive and its writer have different histories. */
  static TallystickException differs(String address, String how) {
    return PersistenceError.ARCHIVE_DIFFERS.error(
        "The archive "
            + address
            + " has another history: "
            + how
            + ". Keep it, and give this node an empty one: ./tallystick archive create DIR");
  }
}
