package io.tallystick.load.cost;

import io.tallystick.ordering.log.DiskLogFiles;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.index.IdChecks;
import io.tallystick.persistence.index.IdIndex;
import io.tallystick.protocol.hash.Sha256;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;

/** A complete node, or a node without one part. */
enum Variant {
  /** The configuration that {@code ./tallystick start} runs. */
  EVERYTHING_ON("", "everything on"),
  /** SHA-256 is not computed; leaves are still copied and roots stored. */
  HASHING_OFF("hashing", "hashing off", Sha256.class),
  /** Uses production's own option {@code --without-cassandra}. */
  JOURNAL_OFF("journal", "journal off"),
  /** The node syncs no file or folder; its Cassandra still does. */
  FSYNC_OFF("fsync", "fsync off", DiskLogFiles.class, FileAccess.Standard.class),
  /** Ids are neither stored nor found. */
  INDEX_OFF("index", "index off", IdIndex.class, IdChecks.class);

  /** The folder of the stand-ins, with a subfolder for each part. */
  static final String FOLDER = "parts-off";

  private final String part;
  private final String title;
  private final List<Class<?>> replaced;

  Variant(String part, String title, Class<?>... replaced) {
    this.part = part;
    this.title = title;
    this.replaced = List.of(replaced);
  }

  /** The missing part as named on the command line; empty for the complete node. */
  String part() {
    return part;
  }

  String title() {
    return title;
  }

  /** Whether stand-ins replace production classes. */
  boolean hasStandIns() {
    return !replaced.isEmpty();
  }

  /**
   * The replaced production classes. In a process with stand-ins, these are the stand-ins
   * themselves.
   */
  List<Class<?>> replaced() {
    return replaced;
  }

  /** The variant without a part. */
  static Optional<Variant> without(String part) {
    return Arrays.stream(values())
        .filter(variant -> variant != EVERYTHING_ON && variant.part.equals(part))
        .findFirst();
  }
}
