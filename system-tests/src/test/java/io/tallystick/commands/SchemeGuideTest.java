package io.tallystick.commands;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.system.FreePorts;
import io.tallystick.system.Launcher;
import io.tallystick.system.Running;
import java.io.IOException;
import java.nio.file.Path;
import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * Follows the guide to a scheme, on the cluster of the guide before it. Machine N has the address
 * 127.0.0.2N, and its own host name, users and mounts. Its services start from the package's units.
 */
@Tag("packages")
@Tag("elections")
final class SchemeGuideTest {
  static final String TRANSCRIPT = "scheme";

  /** Ports in places where {@link Shell} does not replace them. */
  private static final Pattern PORT = Pattern.compile("\\b(809[01]|8101|819[012])\\b");

  @Test
  void theGuideRunsAsWritten(@TempDir Path folder) throws IOException {
    assumeTrue(
        System.getProperty("user.name").equals("root") && hasNamespaces(folder),
        "skipped: requires root and mount namespaces, to give each machine its own users");
    Map<String, String> ports = new HashMap<>();
    try (SecureClusterSession session = new SecureClusterSession(folder)) {
      session.startCluster().assertAsWritten();
      session.follow(TRANSCRIPT, text -> local(text, ports)).assertAsWritten();
    }
  }

  private static boolean hasNamespaces(Path folder) {
    try (Running probe =
        Launcher.in(folder).startProgram("sh", "-c", "unshare --mount --uts true")) {
      return probe.awaitEnd().exitCode() == 0;
    }
  }

  private static String local(String text, Map<String, String> ports) {
    return PORT.matcher(text.replace("10.0.2.", "127.0.0.2"))
        .replaceAll(found -> ports.computeIfAbsent(found.group(), any -> "" + FreePorts.next()));
  }
}
