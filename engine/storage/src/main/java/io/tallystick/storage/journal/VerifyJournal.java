package io.tallystick.storage.journal;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.persistence.childprocess.CassandraChild;
import io.tallystick.persistence.childprocess.CassandraChildSettings;
import io.tallystick.persistence.childprocess.RunningChild;
import io.tallystick.persistence.childprocess.StartProgress;
import io.tallystick.persistence.journal.JournalPosition;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.storage.folder.NodeFolder;
import java.net.InetSocketAddress;
import java.nio.file.Files;
import java.util.List;
import java.util.Optional;

/**
 * The journal for a command: in an external Cassandra, a running child, or a child started
 * temporarily.
 */
public final class VerifyJournal implements AutoCloseable {
  private final JournalSettings settings;
  private final CassandraChild started;

  private VerifyJournal(JournalSettings settings, CassandraChild started) {
    this.settings = settings;
    this.started = started;
  }

  public static VerifyJournal open(
      CassandraChoice choice,
      NodeConfiguration configuration,
      NodeFolder folder,
      List<String> notes) {
    Optional<JournalSettings> external = ExternalCassandra.settings(choice, configuration);
    if (external.isPresent()) {
      return new VerifyJournal(ChildJournals.withSharedLogin(external.get(), folder), null);
    }
    return choice.mode() == CassandraChoice.Mode.CHILD
        ? ofChild(folder, notes)
        : new VerifyJournal(null, null);
  }

  /** Whether the folder's node has written batches to a journal, wherever that is. */
  public static boolean wasWrittenBy(NodeFolder folder) {
    return JournalPosition.noted(folder.journalPosition())
        .filter(at -> at.height() > 0)
        .isPresent();
  }

  /** Whether {@link #open} would find no journal, although the folder's node has written one. */
  public static boolean isUnnamed(
      CassandraChoice choice, NodeConfiguration configuration, NodeFolder folder) {
    return choice.mode() == CassandraChoice.Mode.CHILD
        && ExternalCassandra.settings(choice, configuration).isEmpty()
        && !folder.hasCurrentChild()
        && (wasWrittenBy(folder) || Files.exists(folder.supersededChild()));
  }

  private static VerifyJournal ofChild(NodeFolder folder, List<String> notes) {
    if (!folder.hasCurrentChild()) {
      notes.add("The folder contains no Cassandra: only the local store was verified.");
      return new VerifyJournal(null, null);
    }
    Optional<InetSocketAddress> running = RunningChild.contactPoint(folder.cassandra());
    if (running.isPresent()) {
      return new VerifyJournal(ChildJournals.own(running.get(), folder), null);
    }
    CassandraChild child =
        CassandraChild.start(
            CassandraChildSettings.in(folder.cassandra()).withRestartOnExit(false),
            StartProgress.SILENT);
    return new VerifyJournal(ChildJournals.own(child.contactPoint(), folder), child);
  }

  public boolean isThere() {
    return settings != null;
  }

  public JournalSettings settings() {
    return settings;
  }

  @Override
  public void close() {
    if (started != null) {
      started.close();
    }
  }
}
