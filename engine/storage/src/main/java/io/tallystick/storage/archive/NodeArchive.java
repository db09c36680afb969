package io.tallystick.storage.archive;

import io.micrometer.core.instrument.MeterRegistry;
import io.tallystick.account.journal.EntityJournal;
import io.tallystick.api.endpoint.batch.PublicLog;
import io.tallystick.base.TallystickException;
import io.tallystick.config.NodeSettings;
import io.tallystick.persistence.archive.KnownArchive;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.segment.ColdFiles;
import io.tallystick.persistence.segment.SealedBatchStore;
import io.tallystick.pipeline.Pipelines;
import io.tallystick.settlement.RecoveryState;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.lifecycle.Chore;
import io.tallystick.storage.lifecycle.Teardown;
import java.nio.file.Path;
import java.time.InstantSource;
import java.util.List;
import java.util.Optional;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/** A node's backup. Without the setting {@code archive.folder} it only reports lost policies. */
public final class NodeArchive {
  /** Name of the attachment with the newest signed checkpoint. */
  public static final String CHECKPOINT = "checkpoint";

  private static final Logger LOG = LoggerFactory.getLogger(NodeArchive.class);
  private static final Chore.Pauses RECOVERY = new Chore.Pauses(200, 5_000);

  private final Optional<RunningArchive> archive;
  private final Teardown teardown;
  private volatile Optional<PolicyRecovery> recovery = Optional.empty();

  private NodeArchive(Optional<RunningArchive> archive, Teardown teardown) {
    this.archive = archive;
    this.teardown = teardown;
  }

  /**
   * Checks the settings and locks the archive's folder, before the node creates anything. A folder
   * that is missing, read-only or another archive is reported later, as a failure.
   *
   * @throws TallystickException {@code archive_required}, {@code archive_in_use}; {@code
   *     archive_unavailable} or {@code archive_differs} if old batches are only in the archive
   */
  public static NodeArchive lock(NodeSettings settings, NodeFolder data, Teardown teardown) {
    FileAccess files = FileAccess.standard();
    Optional<Path> cold = ColdFiles.archiveOf(data.segments(), files);
    if (settings.archive().folder().isEmpty()) {
      requireNone(settings.store().hotBytes() > 0, "tallystick.store.hot-bytes is set");
      requireNone(settings.archive().copy().isPresent(), "tallystick.archive.copy is set");
      requireNone(
          cold.isPresent(), "Old batches of " + data.root() + " are only in " + cold.orElse(null));
      KnownArchive.addressOf(data.segments(), files)
          .ifPresent(was -> LOG.warn("nothing is backed up; this node's archive was {}", was));
      return new NodeArchive(Optional.empty(), teardown);
    }
    RunningArchive archive = new RunningArchive(settings, data, teardown);
    archive.lock(cold);
    return new NodeArchive(Optional.of(archive), teardown);
  }

  private static void requireNone(boolean needsArchive, String why) {
    if (needsArchive) {
      throw PersistenceError.ARCHIVE_REQUIRED.error(
          why
              + ", so this node requires an archive: set --archive DIR or tallystick.archive.folder");
    }
  }

  /**
   * Starts writing packs, also while a replica fetches its history.
   *
   * @throws TallystickException {@code archive_differs} if the archive shows that the data folder
   *     is not the group's current one
   */
  public void start(SealedBatchStore store, GroupIdentity identity, boolean isAlone) {
    archive.ifPresent(running -> running.start(store, identity, isAlone));
  }

  /** The journal for the accounts' actors: it gets lost policies back from the archive. */
  public EntityJournal recovering(EntityJournal policies, Pipelines pipelines) {
    PolicyRecovery recovering =
        new PolicyRecovery(
            policies,
            new LedgerClaims(pipelines),
            archive.map(running -> running::findPolicies),
            InstantSource.system());
    recovery = Optional.of(recovering);
    teardown.add(
        "policy-recovery",
        new Chore(
            "policy-recovery",
            RECOVERY,
            isEnding -> !isEnding.getAsBoolean() && recovering.step()));
    return recovering.journal();
  }

  /** Adds what is not in the segments to later packs, and shows the archive's state. */
  public void attach(
      Pipelines pipelines, EntityJournal policies, PublicLog log, MeterRegistry registry) {
    archive.ifPresent(running -> running.attach(new LedgerClaims(pipelines), policies, log));
    new ArchiveMeters(registry, this::status, InstantSource.system())
        .bind(
            () -> archive.map(RunningArchive::repairs).orElse(0L),
            () -> archive.map(RunningArchive::copyPassMs).orElse(0L),
            () -> archive.flatMap(RunningArchive::inodes),
            () -> archive.filter(RunningArchive::sharesFileSystem).isPresent());
  }

  /** Never waits for the archive. Requires {@link #start}. */
  public RecoveryState.Backup status() {
    return new RecoveryState.Backup(
        archive.map(RunningArchive::folderStatus),
        archive.flatMap(RunningArchive::copyStatus),
        recovery.map(PolicyRecovery::lostNames).orElse(List.of()));
  }
}
