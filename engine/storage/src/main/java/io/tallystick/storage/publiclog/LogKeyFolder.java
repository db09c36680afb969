package io.tallystick.storage.publiclog;

import com.typesafe.config.Config;
import com.typesafe.config.ConfigException;
import com.typesafe.config.ConfigFactory;
import com.typesafe.config.ConfigUtil;
import io.tallystick.transparency.error.TransparencyError;
import io.tallystick.transparency.note.NoteKey;
import io.tallystick.transparency.note.VerifierKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;

/**
 * A folder with a log's keys and the settings file that names them. The file is only appended to,
 * so an operator's changes remain, and its paths are relative, so the folder can be copied.
 */
public final class LogKeyFolder {
  private static final String ORIGIN = "tallystick.log.origin";
  private static final String KEYS = "tallystick.log.keys";

  /** The limit of the setting. */
  private static final int ORIGIN_BYTES_MAX = 100;

  private static final String HEADER =
      """
      # Origin and keys of the public log (docs/build/public-log.md). Include this file in the settings of every
      # ledger node. To retire a key, delete its line and restart the nodes.
      """;

  private final Path root;

  public LogKeyFolder(Path root) {
    this.root = root;
  }

  /** The file for a node's settings to include. */
  public Path settings() {
    return root.resolve("log.conf");
  }

  /** The origin that the folder's settings name; empty for a new folder. */
  public Optional<String> origin() {
    try {
      Config config = ConfigFactory.parseFile(settings().toFile()).resolve();
      return config.hasPath(ORIGIN) ? Optional.of(config.getString(ORIGIN)) : Optional.empty();
    } catch (ConfigException malformed) {
      throw LogKeys.refused("the settings cannot be read: " + malformed.getMessage(), malformed);
    }
  }

  /**
   * Creates one key for each algorithm. They sign in addition to the origin's existing keys, and
   * instead of those of another origin.
   *
   * @return the new public keys
   */
  public List<VerifierKey> add(String origin, SecureRandom random) {
    if (origin.getBytes(StandardCharsets.UTF_8).length > ORIGIN_BYTES_MAX) {
      throw TransparencyError.KEY_NAME_MALFORMED.error(
          "the origin is longer than " + ORIGIN_BYTES_MAX + " bytes");
    }
    List<NoteKey> keys =
        LogKeys.TYPES.stream().map(type -> NoteKey.create(origin, type, random)).toList();
    try {
      StringBuilder text =
          new StringBuilder(Files.exists(settings()) ? Files.readString(settings()) : HEADER);
      text.append('\n');
      if (!origin().equals(Optional.of(origin))) {
        text.append(ORIGIN + " = " + ConfigUtil.quoteString(origin) + "\n" + KEYS + " = []\n");
      }
      Files.createDirectories(root);
      for (NoteKey key : keys) {
        String file = fileName(key.verifier());
        LogKeys.create(root.resolve(file), key);
        text.append(KEYS + " += \"" + file + "\"\n");
      }
      new DurableFile(settings().toAbsolutePath())
          .write(text.toString().getBytes(StandardCharsets.UTF_8));
    } catch (IOException e) {
      throw LogKeys.refused("keys cannot be made in " + root + ": " + e, e);
    }
    return keys.stream().map(NoteKey::verifier).toList();
  }

  private static String fileName(VerifierKey key) {
    return LogKeys.algorithm(key.type()) + '-' + HexFormat.of().toHexDigits(key.keyId()) + ".key";
  }
}
