package io.tallystick.cli.cluster;

import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.storage.publiclog.LogKeyFolder;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.security.SecureRandom;
import java.util.HexFormat;
import java.util.regex.Pattern;

/** Writes the settings of a cluster's nodes, with an origin and keys for its public log. */
final class ClusterSettings {
  private static final String SETTINGS =
      """
      # Settings of all nodes of this cluster, over the defaults of tallystick.conf. Change them here; a node
      # takes them at its next start (./tallystick cluster rolling-restart).
      include classpath("three-local-nodes.conf")
      """;

  /** A file in JSON's form, to which no line can be appended. */
  private static final Pattern IN_BRACES = Pattern.compile("(?:\\s|#.*+|//.*+)*+\\{");

  private static final int ORIGIN_RANDOM_BYTES = 6;

  private ClusterSettings() {}

  /** Sets up the log once. An operator may name another origin, or remove the include. */
  static void prepare(ClusterFolder folder) throws IOException {
    LogKeyFolder keys = new LogKeyFolder(folder.logKeys());
    boolean hasKeys = Files.exists(keys.settings());
    if (!Files.exists(folder.settings())) {
      Files.writeString(folder.settings(), SETTINGS);
    } else if (hasKeys || !acceptsOrigin(folder.settings())) {
      return;
    }
    if (!hasKeys) {
      SecureRandom random = new SecureRandom();
      byte[] name = new byte[ORIGIN_RANDOM_BYTES];
      random.nextBytes(name);
      keys.add("tallystick/cluster-" + HexFormat.of().formatHex(name), random);
    }
    String include =
        "\n# Origin and keys of the public log (docs/build/public-log.md).\ninclude \"%s\"\n"
            .formatted(folder.root().relativize(keys.settings()));
    Files.writeString(folder.settings(), include, StandardOpenOption.APPEND);
  }

  private static boolean acceptsOrigin(Path settings) throws IOException {
    try {
      return NodeConfiguration.ofFile(settings).settings().log().publication().origin().isEmpty()
          && !IN_BRACES.matcher(Files.readString(settings)).lookingAt();
    } catch (TallystickException invalid) {
      // The nodes report what is wrong when they start.
      return false;
    }
  }
}
