package io.tallystick.recovery;

import com.datastax.oss.driver.api.core.CqlSession;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.batch.verify.SealedBatchSource;
import io.tallystick.ledger.guard.GuardView;
import io.tallystick.persistence.entity.EntityHost;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryTable;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalSchema;
import io.tallystick.persistence.journal.JournalSettings;
import io.tallystick.persistence.journal.JournalUnit;
import io.tallystick.persistence.journal.UnitRewriter;
import io.tallystick.persistence.journal.UnitSource;
import io.tallystick.persistence.journal.WriterLease;
import io.tallystick.protocol.Id;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.journal.JournalBatchSource;
import io.tallystick.storage.journal.JournalFollower;
import io.tallystick.storage.journal.PolicyJournal;
import java.util.List;
import java.util.Optional;

/** A group's journal in one keyspace of Cassandra, with the policies beside it. */
final class JournalSource implements Source {
  static final String NAME = "cassandra";

  private final String name;
  private final JournalSettings settings;
  private final CqlSession session;
  private final List<HistoryRow> rows;
  private final long statedHeight;
  private Optional<EntityHost> entities = Optional.empty();

  /**
   * @param session stays open
   */
  JournalSource(String name, CqlSession session, JournalSettings settings, String groupName) {
    this.name = name;
    this.settings = settings;
    this.session = session;
    this.rows =
        JournalSchema.hasSettlement(session, settings) ? histories().rows(groupName) : List.of();
    this.statedHeight = newest().map(this::lastHeight).orElse(0L);
  }

  private long lastHeight(HistoryRow epoch) {
    // Not the epoch's start: a new Cassandra gets the earlier batches only afterwards.
    return FolderSource.unlessDamaged(() -> reader().last(epoch))
        .map(JournalUnit::lastHeight)
        .orElse(0L);
  }

  private HistoryTable histories() {
    return new HistoryTable(session, settings.keyspace());
  }

  private JournalReader reader() {
    return new JournalReader(session, settings.keyspace());
  }

  JournalSettings settings() {
    return settings;
  }

  Optional<HistoryRow> newest() {
    return rows.isEmpty() ? Optional.empty() : Optional.of(rows.get(rows.size() - 1));
  }

  /** Whether a node renews its lease on the journal. Takes a few seconds. */
  boolean isWritten() {
    return newest().filter(epoch -> WriterLease.isRenewed(session, settings, epoch)).isPresent();
  }

  /** Records a new epoch, which stops every node of an earlier one. */
  void begin(GroupIdentity identity) {
    if (!histories().insertIfAbsent(JournalFollower.historyOf(identity))) {
      throw RecoveryError.REBUILD_OVERTAKEN.error(
          "another recovery of the group started epoch "
              + identity.epoch()
              + " meanwhile; use its folder");
    }
  }

  UnitRewriter rewriter(UnitSource local) {
    return new UnitRewriter(session, settings.keyspace(), rows, local);
  }

  @Override
  public String name() {
    return name;
  }

  @Override
  public String place() {
    return "keyspace " + settings.keyspace();
  }

  @Override
  public Optional<String> groupName() {
    return newest().map(HistoryRow::groupName);
  }

  @Override
  public long epoch() {
    return newest().map(HistoryRow::epoch).orElse(0L);
  }

  @Override
  public List<HistoryRow> epochStarts() {
    return rows;
  }

  @Override
  public boolean isOfCluster() {
    return !rows.isEmpty() && WriterLease.wasInCluster(session, settings, rows);
  }

  @Override
  public long statedHeight() {
    return statedHeight;
  }

  @Override
  public SealedBatchSource from(long height) {
    return rows.isEmpty() ? new NoBatches(place()) : new JournalBatchSource(reader(), rows, height);
  }

  @Override
  public List<byte[]> policy(Id account, GuardView claim, long untilNs) {
    if (rows.isEmpty()) {
      return List.of();
    }
    if (entities.isEmpty()) {
      entities = Optional.of(new EntityHost(() -> settings));
    }
    HistoryRow group = rows.get(0);
    EntityJournal journal =
        PolicyJournal.shared(entities.get(), group.groupName(), group.groupId());
    return Policies.in(journal, account, claim, untilNs);
  }

  void close() {
    entities.ifPresent(EntityHost::close);
  }
}
