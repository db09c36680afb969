package io.tallystick.node.offline;

import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.SealState;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.ledger.Ledger;
import io.tallystick.node.RebuildOptions;
import io.tallystick.node.RebuildReport;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.journal.JournalBatchSource;
import io.tallystick.node.journal.JournalFollower;
import io.tallystick.node.journal.VerifyJournal;
import io.tallystick.node.store.GroupIdentity;
import io.tallystick.node.store.NodeFolder;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryTable;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalSessions;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.UUID;

/** The history in Cassandra. Transfers that had settled but were not journalled are lost. */
public final class JournalHistory implements HistorySource {
  private final HistoryTable table;
  private final JournalReader reader;
  private final String groupName;
  private final List<HistoryRow> histories;
  private final List<String> notes;

  private JournalHistory(
      CqlSession session, String keyspace, String groupName, List<String> notes) {
    this.table = new HistoryTable(session, keyspace);
    this.reader = new JournalReader(session, keyspace);
    this.groupName = groupName;
    this.histories = table.rows(groupName);
    this.notes = notes;
    if (histories.isEmpty()) {
      throw TallystickException.of(
          ErrorKind.NOT_FOUND,
          "history_missing",
          "Cassandra has no history of the group " + groupName);
    }
  }

  /** Rebuilds a data folder from the journal. */
  public static RebuildReport rebuild(
      RebuildOptions options, NodeConfiguration configuration, VerifyProgress progress) {
    NodeFolder folder = new NodeFolder(options.data());
    List<String> notes = new ArrayList<>();
    try (Rebuild rebuild = Rebuild.into(folder, progress, notes);
        VerifyJournal journal =
            VerifyJournal.open(options.cassandra(), configuration, folder, notes)) {
      if (!journal.isThere()) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND,
            "journal_missing",
            "there is no Cassandra in " + folder.cassandra() + "; set --cassandra HOST:PORT");
      }
      try (CqlSession session = JournalSessions.open(journal.settings())) {
        String name = configuration.settings().group().name();
        return rebuild.from(
            new JournalHistory(session, journal.settings().keyspace(), name, notes));
      }
    }
  }

  @Override
  public String name() {
    return "Cassandra";
  }

  @Override
  public String groupName() {
    return groupName;
  }

  @Override
  public VerifyPlan plan() {
    Map<Long, Long> epochs = new HashMap<>();
    histories.forEach(row -> epochs.put(row.epoch(), row.restoredHeight()));
    return VerifyPlan.fromGenesis().group(histories.get(0).groupId()).epochs(epochs);
  }

  @Override
  public UUID groupId() {
    return histories.get(0).groupId();
  }

  @Override
  public SealedBatchSource batches() {
    return new JournalBatchSource(reader, histories);
  }

  @Override
  public TallystickException damaged(BatchFailure failure) {
    return TallystickException.of(
        ErrorKind.DAMAGED,
        "journal_damaged",
        "the journal in Cassandra is damaged, and nothing was rebuilt: " + failure);
  }

  @Override
  public long nextEpoch() {
    return histories.get(histories.size() - 1).epoch() + 1;
  }

  @Override
  public void finish(GroupIdentity identity, Ledger ledger, SealState end) {
    if (!table.insertIfAbsent(JournalFollower.historyOf(identity))) {
      throw TallystickException.of(
          ErrorKind.UNAVAILABLE,
          "rebuild_overtaken",
          "another rebuild of the group started epoch "
              + identity.epoch()
              + " meanwhile; use its folder");
    }
    notes.add(
        "Batches after height "
            + identity.restoredHeight()
            + " that had not been journalled are not in Cassandra and may be missing; ids up to that"
            + " height remain used.");
  }
}
