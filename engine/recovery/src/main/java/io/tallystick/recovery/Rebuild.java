package io.tallystick.recovery;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.batch.BatchHead;
import io.tallystick.config.CassandraChoice;
import io.tallystick.persistence.journal.HistoryRow;
import io.tallystick.persistence.journal.HistoryVerdict;
import io.tallystick.recovery.error.RecoveryError;
import io.tallystick.recovery.options.RebuildOptions;
import io.tallystick.recovery.options.RestoreOptions;
import io.tallystick.recovery.report.RebuildReport;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.journal.DataFolders;
import io.tallystick.storage.journal.JournalFollower;
import java.nio.file.Files;
import java.time.Instant;
import java.util.List;
import java.util.Optional;

/** {@code rebuild}: a recovery from the journal, or from a surviving folder. */
public final class Rebuild {
  private final NamedRecovery run;
  private final NodeFolder data;

  public Rebuild(NamedRecovery run) {
    this.run = run;
    this.data = run.data();
  }

  /** Fills an empty folder from the journal. */
  public RebuildReport fromJournal(RebuildOptions options) {
    Sources sources = run.sources(RestoreOptions.Until.END);
    run.lockEmpty();
    JournalSource journal =
        journal(
            sources,
            options.cassandra(),
            "there is no Cassandra in " + data.cassandra() + "; set --cassandra HOST:PORT");
    if (journal.newest().isEmpty()) {
      throw RecoveryError.HISTORY_MISSING.error(
          "Cassandra has no history of the group " + run.settings().group().name());
    }
    Examination found = run.examine(sources, RestoreOptions.Until.END, false);
    found
        .survey()
        .damage(journal)
        .ifPresent(
            damage -> {
              throw journalDamaged(damage.toString());
            });
    KeptHistory kept = NamedRecovery.keep(found, journal);
    NewEpoch epoch = run.epoch(found, kept, false, Optional.of(options.consent()));
    BatchHead head =
        epoch.begin(
            new NewEpoch.Terms(true, false, false, epoch.canKeepSegments(), false),
            kept.discards(),
            run.space());
    run.note(
        "Batches after height "
            + head.height()
            + " that had not been journalled are not in Cassandra and may be missing; ids up to that"
            + " height remain used.");
    run.note(
        "Programs pay nothing out until you confirm: docs/operate/recovery.md#resume-pay-outs.");
    return run.report(head, epoch);
  }

  /** Continues the only folder that a group has left, with its log and the journal. */
  public RebuildReport fromSurvivor(RebuildOptions options) {
    CassandraChoice cassandra = options.cassandra();
    if (!Files.exists(data.identity()) && !Files.exists(data.recoveryMark())) {
      throw RecoveryError.SURVIVOR_MISSING.error(
          data.root() + " is no data folder of a node; set --data to the folder that survived");
    }
    Sources sources = run.sources(RestoreOptions.Until.END);
    run.lock();
    Optional<GroupIdentity> old = DataFolders.survivor(data, run.settings().group().name());
    if (cassandra.mode() != CassandraChoice.Mode.NONE) {
      List<HistoryRow> rows =
          journal(
                  sources,
                  cassandra,
                  "the journal may have batches that this folder lacks: set --cassandra HOST:PORT or"
                      + " --config, or --without-cassandra if the group had none or it is lost too")
              .epochStarts()
              .stream()
              .filter(row -> row.epoch() < SetAside.unfinishedEpoch(data))
              .toList();
      old.filter(identity -> identity.epoch() < SetAside.unfinishedEpoch(data))
          .map(JournalFollower::historyOf)
          .ifPresent(own -> HistoryVerdict.of(rows, own).check(rows, own));
    }
    Examination found = run.examine(sources, RestoreOptions.Until.END, true);
    KeptHistory kept = survivingHistory(found, old);
    NewEpoch epoch = run.epoch(found, kept, false, Optional.of(options.consent()));
    boolean endsOrigin = !epoch.keepsAllSigned();
    NewEpoch.Terms terms =
        new NewEpoch.Terms(
            epoch.canContinueJournal(), false, false, epoch.canKeepSegments(), endsOrigin);
    describeSurvivor(found, kept);
    BatchHead head = epoch.begin(terms, kept.discards(), run.space());
    if (endsOrigin && !run.settings().log().publication().origin().isEmpty()) {
      run.note(
          "Lost nodes may have signed missing records: begin a new origin with log key create DIR --origin NAME.");
    }
    return run.report(head, epoch);
  }

  private KeptHistory survivingHistory(Examination found, Optional<GroupIdentity> old) {
    Survey survey = found.survey();
    for (FolderSource folder : found.sources().folders()) {
      Optional<TallystickException> damage = found.logs().damage(folder);
      if (damage.isPresent()) {
        throw TallystickException.of(
            ErrorKind.DAMAGED,
            damage.get().code(),
            damage.get().getMessage()
                + ". To continue without the transfers that only this log has, run recover",
            damage.get());
      }
    }
    found
        .sources()
        .journal()
        .flatMap(survey::damage)
        .ifPresent(
            damage -> {
              throw journalDamaged(damage.toString());
            });
    if (survey.newest().size() > 1) {
      throw journalDamaged("it has other batches than this folder");
    }
    long height = survey.newest().stream().mapToLong(line -> line.head().height()).max().orElse(0);
    if (height == 0 || height < old.map(GroupIdentity::restoredHeight).orElse(0L)) {
      throw RecoveryError.SURVIVOR_INCOMPLETE.error(
          data.root()
              + " ends at height "
              + height
              + ": this node had not received the group's history yet. Run recover with the other sources");
    }
    KeptHistory kept = new KeptHistory(found, survey.newest().get(0));
    if (!kept.cutShort().isEmpty()) {
      throw StorageError.SEGMENTS_DAMAGED.error(
          kept.warnings().get(0) + " Run recover with the other sources");
    }
    return kept;
  }

  private void describeSurvivor(Examination found, KeptHistory kept) {
    long stored = found.survey().height(found.sources().own());
    run.note("The folder's segments ended at height " + stored + ".");
    run.note(
        found.sources().journal().flatMap(JournalSource::newest).isPresent()
            ? "Batches taken from the journal: " + (kept.sealed().height() - stored) + "."
            : "No journal of this history was read: batches and policies that only a journal has are missing.");
    run.note("Batches taken from the log: " + kept.tail().kept() + ".");
    kept.logNotes().forEach(run::note);
    run.note(
        "Whatever the lost nodes settled after "
            + Instant.ofEpochSecond(0, kept.timeNs())
            + " is missing, and its ids are free: callers must resend their transfers, and operators"
            + " repeat revocations of keys.");
    run.note(
        "Programs pay nothing out until you confirm: docs/operate/recovery.md#resume-pay-outs.");
    run.note(
        "This node is the only member now. Start it, and run recover --apply on each other node before you start that one.");
  }

  private JournalSource journal(Sources sources, CassandraChoice cassandra, String ifMissing) {
    sources.addJournal(cassandra, List.of(data));
    return sources
        .journal()
        .orElseThrow(
            () ->
                NamedRecovery.problemOf(sources, JournalSource.NAME)
                    .orElse(RecoveryError.JOURNAL_MISSING.error(ifMissing)));
  }

  private static TallystickException journalDamaged(String why) {
    return RecoveryError.JOURNAL_DAMAGED.error(
        "the journal in Cassandra is damaged, and nothing was rebuilt: "
            + why
            + ". Run recover, which compares it with the other sources");
  }
}
