package io.tallystick.storage.folder;

import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/** Names for what a new epoch must not share with the ended one. They replace an earlier suffix. */
public final class EpochNames {
  /** Cassandra's limit. */
  private static final int KEYSPACE_LENGTH_MAX = 48;

  /** The limit of {@code log.origin}. */
  private static final int ORIGIN_BYTES_MAX = 100;

  private EpochNames() {}

  public static String of(long epoch) {
    return "epoch-" + epoch;
  }

  public static String keyspace(String former, long epoch) {
    String suffix = "_e" + epoch;
    String base = former.replaceFirst("_e[0-9]+000$", "");
    int room = KEYSPACE_LENGTH_MAX - suffix.length();
    if (base.length() <= room) {
      return base + suffix;
    }
    // Two long names may differ only at their ends.
    String hash = HexFormat.of().toHexDigits(base.hashCode());
    return base.substring(0, room - hash.length()) + hash + suffix;
  }

  public static String origin(String former, long epoch) {
    String suffix = '/' + of(epoch);
    String base = former.replaceFirst("/epoch-[0-9]+$", "");
    while ((base + suffix).getBytes(StandardCharsets.UTF_8).length > ORIGIN_BYTES_MAX) {
      base = base.substring(0, base.offsetByCodePoints(base.length(), -1));
    }
    return base + suffix;
  }
}
