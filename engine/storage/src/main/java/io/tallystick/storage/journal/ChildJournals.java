package io.tallystick.storage.journal;

import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.childprocess.ChildLogin;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.storage.folder.NodeFolder;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.regex.Pattern;

/** Connection settings for a child Cassandra: a node's own, or that of {@code cluster start}. */
final class ChildJournals {
  private static final Pattern LOOPBACK = Pattern.compile("(127\\.0\\.0\\.1|localhost):[0-9]+");

  private ChildJournals() {}

  static JournalSettings own(InetSocketAddress address, NodeFolder folder) {
    return withLogin(JournalSettings.at(address, CassandraChild.DATACENTER), folder.cassandra());
  }

  /** Keeps later starts and commands from using the policies of a child that the node has left. */
  static void supersede(NodeFolder folder) {
    if (folder.hasCurrentChild()) {
      ChecksummedFile.write(FileAccess.standard(), folder.supersededChild(), new byte[0]);
    }
  }

  /** Adds the login of the cluster's child, if there is one. The operator's login overrides it. */
  static JournalSettings withSharedLogin(JournalSettings named, NodeFolder folder) {
    return shared(named, folder).map(child -> withLogin(named, child)).orElse(named);
  }

  /**
   * The folder of the cluster's child, which lies beside the nodes' folders. Empty if there is
   * none, or if the settings name another machine.
   */
  static Optional<Path> shared(JournalSettings named, NodeFolder folder) {
    return Optional.of(folder.root().toAbsolutePath().normalize().resolveSibling("cassandra"))
        .filter(child -> named.contactPoints().stream().allMatch(LOOPBACK.asMatchPredicate()))
        .filter(child -> Files.isDirectory(child.resolve("run")));
  }

  private static JournalSettings withLogin(JournalSettings settings, Path child) {
    return settings.withOverrides(
        settings.overrides().withFallback(ChildLogin.driverSettings(child)));
  }
}
