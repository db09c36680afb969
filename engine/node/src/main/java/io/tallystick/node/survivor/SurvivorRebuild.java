package io.tallystick.node.survivor;

import com.datastax.oss.driver.api.core.CqlSession;
import com.datastax.oss.driver.api.core.DriverException;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.batch.SealState;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.node.CassandraChoice;
import io.tallystick.node.RebuildOptions;
import io.tallystick.node.RebuildReport;
import io.tallystick.node.VerifyProgress;
import io.tallystick.node.journal.DataFolders;
import io.tallystick.node.journal.JournalFollower;
import io.tallystick.node.journal.VerifyJournal;
import io.tallystick.node.publiclog.PublicLogTerms;
import io.tallystick.node.publiclog.RetiredOrigin;
import io.tallystick.node.store.Checkpoints;
import io.tallystick.node.store.EpochFiles;
import io.tallystick.node.store.GroupIdentity;
import io.tallystick.node.store.LocalStore;
import io.tallystick.node.store.LogFolders;
import io.tallystick.node.store.NodeFolder;
import io.tallystick.persistence.file.DataFolderLock;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryTable;
import io.tallystick.persistence.journal.HistoryVerdict;
import io.tallystick.persistence.journal.JournalPosition;
import io.tallystick.persistence.journal.JournalReader;
import io.tallystick.persistence.journal.JournalSessions;
import io.tallystick.pipeline.EntryReplay;
import io.tallystick.pipeline.RecoveredLedger;
import io.tallystick.protocol.Restores;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;
import java.util.concurrent.TimeUnit;

/**
 * Starts a new epoch in a folder whose group has lost its majority. The history is everything that
 * the segments, the journal and the log still have, in that order of authority.
 *
 * <p>Every step can be repeated after a crash. The folder remains an ordinary replica until its log
 * is moved aside; from then on it does not start until the identity, written last, has the new
 * epoch.
 */
public final class SurvivorRebuild {
  private final NodeFolder folder;
  private final RebuildOptions options;
  private final NodeConfiguration configuration;
  private final VerifyProgress progress;
  private final EpochFiles files;

  public SurvivorRebuild(
      RebuildOptions options, NodeConfiguration configuration, VerifyProgress progress) {
    this.folder = new NodeFolder(options.data());
    this.options = options;
    this.configuration = configuration;
    this.progress = progress;
    this.files = new EpochFiles(folder);
  }

  public RebuildReport run() {
    long start = System.nanoTime();
    if (!Files.exists(folder.identity())) {
      throw TallystickException.of(
          ErrorKind.NOT_FOUND,
          "survivor_missing",
          folder.root() + " is no data folder of a node; set --data to the folder that survived");
    }
    try (DataFolderLock lock = DataFolderLock.take(folder.root());
        VerifyJournal journal =
            VerifyJournal.open(options.cassandra(), configuration, folder, new ArrayList<>())) {
      GroupIdentity old = DataFolders.survivor(folder, configuration.settings().group().name());
      if (options.cassandra().mode() == CassandraChoice.Mode.NONE) {
        return rebuild(old, Optional.empty(), start);
      }
      if (!journal.isThere()) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND,
            "journal_missing",
            "the journal may have batches that this folder lacks: set --cassandra HOST:PORT or --config, or"
                + " --without-cassandra if the group had none or it is lost too");
      }
      try (CqlSession session = JournalSessions.open(journal.settings())) {
        String keyspace = journal.settings().keyspace();
        return rebuild(
            old,
            Optional.of(
                new Journal(
                    new HistoryTable(session, keyspace), new JournalReader(session, keyspace))),
            start);
      } catch (DriverException problem) {
        throw TallystickException.of(
            ErrorKind.UNAVAILABLE,
            "journal_unreadable",
            "the journal cannot be read: "
                + problem.getMessage()
                + ". Check the keyspace in --config and run the command again, or use --without-cassandra if the journal is lost",
            problem);
      }
    }
  }

  private record Journal(HistoryTable histories, JournalReader reader) {}

  private RebuildReport rebuild(GroupIdentity old, Optional<Journal> journal, long startNanos) {
    // As after a restore: programs hold their pay-outs, since answered transfers may be missing.
    long epoch = Restores.nextEpoch(old.epoch());
    Optional<JournalReader> reader =
        journal.filter(found -> hasHistory(found, old, epoch)).map(Journal::reader);
    SurvivorNotes notes;
    GroupIdentity next;
    // A failed index fails the next insert too, and is rebuilt from the segments at the start.
    try (LocalStore store = LocalStore.open(folder, configuration.settings(), old, problem -> {})) {
      requireOwnEpoch(store, old);
      store.replayStored(0);
      long stored = store.store().lastHeight();
      RecoveredLedger ledger =
          reader
              .map(
                  found ->
                      JournalTail.take(
                          found, JournalFollower.historyOf(old), store, store.newest(), progress))
              .orElseGet(store::newest);
      OptionalLong journalled =
          reader.isPresent() ? OptionalLong.of(store.store().lastHeight()) : OptionalLong.empty();
      EntryReplay replay =
          new EntryReplay(ledger, old.termBase(), store.past(), store.store(), store.checkpoints());
      Optional<SurvivingLog.Taken> taken = applyLog(old, store, replay);
      replay.closeUnit();
      store.store().forceAll();

      BatchHead head = replay.chain().head();
      next =
          new GroupIdentity(
              old.name(),
              old.id(),
              epoch,
              head.height(),
              head.hash().toBytes(),
              Math.max(head.term(), old.termBase()));
      journal.ifPresent(found -> found.histories().claim(JournalFollower.historyOf(next)));
      long noted =
          JournalPosition.noted(folder.journalPosition()).map(JournalPosition::height).orElse(0L);
      // A group with a journal signs only what the journal has.
      Optional<String> retired =
          reader.isPresent() && noted <= head.height()
              ? Optional.empty()
              : retireOrigin(old, epoch);
      notes =
          new SurvivorNotes(
              stored, journalled, noted, taken, head, replay.anyGuardedAccount(), retired);
      // They refer to positions in the old log.
      DataFolders.remove(folder.checkpoints());
      Checkpoints.open(folder.checkpoints())
          .write(
              ledger.ledger(),
              new SealState(head.inEpoch(epoch), replay.chain().frontier()),
              0,
              false);
    }
    List.of(folder.formats(), folder.departures(), folder.journalPosition(), folder.replica())
        .forEach(DataFolders::remove);
    next.write(FileAccess.standard(), folder.identity());
    BatchHead head = notes.head();
    return new RebuildReport(
        head.height(),
        head.hash().toString(),
        head.recordCount(),
        epoch,
        TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - startNanos),
        notes.lines());
  }

  /** Fails if Cassandra has another history, or a later one. */
  private boolean hasHistory(Journal journal, GroupIdentity old, long epoch) {
    // An interrupted run may have inserted the new epoch's row; the claim compares it.
    List<HistoryRow> rows =
        journal.histories().rows(old.name()).stream()
            .filter(row -> row.epoch() != epoch || !files.isLogRetired(old))
            .toList();
    HistoryRow own = JournalFollower.historyOf(old);
    HistoryVerdict verdict = HistoryVerdict.of(rows, own);
    verdict.check(rows, own);
    return verdict == HistoryVerdict.OURS;
  }

  private void requireOwnEpoch(LocalStore store, GroupIdentity old) {
    long height = store.store().lastHeight();
    if (height == 0 || height < old.restoredHeight()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "survivor_incomplete",
          folder.root()
              + " ends at height "
              + height
              + ": this node had not received the group's history yet."
              + " Use another node's folder, rebuild --from-cassandra, or restore");
    }
  }

  private Optional<SurvivingLog.Taken> applyLog(
      GroupIdentity old, LocalStore store, EntryReplay replay) {
    if (replay.chain().head().epoch() > old.epoch()) {
      // An interrupted run has applied the log and written the new epoch's checkpoint.
      return Optional.of(new SurvivingLog.Taken(0, 0, 0));
    }
    new LogFolders(folder).finishInterrupted();
    if (!files.isLogRetired(old) && LogFolders.hasFiles(folder.log())) {
      // A damaged log is refused while the folder is still unchanged.
      SurvivingLog.open(folder.log(), folder, configuration.settings(), store).close();
    }
    Path retired = files.retireLog(old);
    if (!LogFolders.hasFiles(retired)) {
      return Optional.empty();
    }
    try (SurvivingLog log = SurvivingLog.open(retired, folder, configuration.settings(), store)) {
      return Optional.of(log.applyTo(replay, old.termBase()));
    }
  }

  private Optional<String> retireOrigin(GroupIdentity old, long epoch) {
    boolean alone = !Files.exists(folder.replica());
    String configured =
        PublicLogTerms.origin(configuration.settings().log().publication(), folder, old, alone);
    return RetiredOrigin.record(folder.publicLog(), configured, epoch);
  }
}
