package io.tallystick.recovery;

import io.tallystick.batch.BatchHead;
import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.recovery.options.RestoreOptions;
import io.tallystick.recovery.report.RestoreReport;
import io.tallystick.recovery.verify.ArchiveBatches;
import io.tallystick.storage.archive.ArchiveSource;
import io.tallystick.storage.error.StorageError;
import io.tallystick.storage.folder.NodeFolder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;

/** {@code restore}: a recovery from one archive. */
public final class ArchiveRestore {
  private final NamedRecovery run;
  private final NodeFolder data;

  public ArchiveRestore(NamedRecovery run) {
    this.run = run;
    this.data = run.data();
  }

  /** Fills a new folder from an archive, or only reports what going back would discard. */
  public RestoreReport restore(RestoreOptions options) {
    Sources sources = run.sources(options.until());
    requireUnused();
    boolean writes = !options.until().goesBack() || options.discardsLater();
    sources.addArchive(
        PackSource.ARCHIVE,
        options.archive(),
        store -> {
          if (!writes) {
            return store;
          }
          run.lockEmpty();
          return run.space().reading(store, !options.until().goesBack());
        });
    Source archive =
        sources
            .named(PackSource.ARCHIVE)
            .orElseThrow(
                () ->
                    NamedRecovery.problemOf(sources, PackSource.ARCHIVE)
                        .orElse(ArchiveSource.missing(options.archive())));

    Examination found = run.examine(sources, options.until(), false);
    requireIntact(found, archive);
    KeptHistory kept = NamedRecovery.keep(found, archive);
    kept.warnings().forEach(run::note);
    NewEpoch epoch =
        run.epoch(found, kept, true, writes ? Optional.of(options.consent()) : Optional.empty());
    Discards discards = kept.discards();
    BatchHead head = kept.sealed();
    if (writes) {
      head = epoch.begin(epoch.restoreTerms(), discards, run.space());
    }
    return new RestoreReport(
        writes,
        run.report(head, epoch),
        head.stampNs(),
        discards.report(kept.isDiscardListComplete()));
  }

  /** Unlike a rebuild, a restore can use nothing that the lost history has left. */
  private void requireUnused() {
    for (Path part :
        List.of(data.identity(), data.cassandra(), data.policies(), data.publicLog())) {
      if (Files.exists(part) && !Files.exists(data.recoveryMark())) {
        throw StorageError.DATA_FOLDER_NOT_EMPTY.error(
            "A restore requires a new or empty folder, but "
                + part
                + " exists. Use recover instead");
      }
    }
  }

  private static void requireIntact(Examination found, Source archive) {
    Optional<BatchFailure> damage = found.survey().damage(archive);
    boolean stopsBefore =
        found
            .survey()
            .tip(archive)
            .map(Survey.Tip::head)
            .filter(
                head ->
                    head.height() >= found.until().height()
                        || head.stampNs() > found.until().timeNs())
            .isPresent();
    if (damage.isPresent() && !stopsBefore) {
      long good = damage.get().height() - 1;
      throw PersistenceError.ARCHIVE_DAMAGED.error(
          ArchiveBatches.describe(damage.get())
              + ". The last good height is "
              + good
              + ", and nothing was restored. Run recover, which takes that pack from another source"
              + (good == 0 ? "" : ", or restore with --until " + good));
    }
  }
}
