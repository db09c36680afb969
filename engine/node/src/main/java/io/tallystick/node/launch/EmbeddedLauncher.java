package io.tallystick.node.launch;

import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.RunningMirror;
import io.tallystick.node.RunningNode;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.NewFiles;
import io.tallystick.pipeline.WallClock;
import io.tallystick.recovery.EpochSettings;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.ArchiveVerify;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.OfflineVerify;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.storage.archive.NewArchive;
import io.tallystick.storage.folder.GroupIdentity;
import io.tallystick.storage.folder.NodeFolder;
import io.tallystick.storage.lifecycle.StartProgress;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Optional;
import java.util.UUID;
import java.util.function.LongSupplier;

/** Runs nodes in this process, and works on their folders. */
public final class EmbeddedLauncher implements NodeLauncher {
  private final LongSupplier wallNanos;

  /** Uses this machine's clock for timestamps. */
  public EmbeddedLauncher() {
    this(WallClock::nowNanos);
  }

  /**
   * @param wallNanos clock for timestamps, nanoseconds since 1970
   */
  public EmbeddedLauncher(LongSupplier wallNanos) {
    this.wallNanos = wallNanos;
  }

  @Override
  public RunningNode start(NodeOptions options, StartProgress progress) {
    return new NodeStart(wallNanos).start(options, progress);
  }

  @Override
  public VerifyReport verify(VerifyOptions options, VerifyProgress progress) {
    EpochSettings epochs =
        new EpochSettings(options.data(), NodeOptions.Place.SINGLE, options.config());
    NodeConfiguration configuration = NodeConfiguration.of(options.config(), epochs.over(Map.of()));
    // It may start the child Cassandra.
    try (NewFiles created =
        NewFiles.in(options.data(), new NodeFolder(options.data()).cassandra())) {
      return new OfflineVerify(options, progress).run(configuration);
    }
  }

  @Override
  public VerifyReport verifyArchive(
      String archive, KnownBatch expected, Optional<Path> config, VerifyProgress progress) {
    return ArchiveVerify.run(archive, expected, NodeConfiguration.of(config).settings(), progress);
  }

  @Override
  public RecoveryReport recover(RecoverOptions options, VerifyProgress progress) {
    return RecoveryLaunch.run(options, wallNanos, progress);
  }

  @Override
  public RunningMirror mirror(MirrorOptions options, StartProgress progress) {
    return MirrorProcess.start(options, wallNanos, progress);
  }

  @Override
  public void allowNewArchive(Path folder) {
    Path owned = Files.exists(folder) ? folder : folder.toAbsolutePath().getParent();
    try (NewFiles created = NewFiles.in(owned, folder)) {
      NewArchive.allow(folder);
    }
  }

  @Override
  public Optional<UUID> group(Path data) {
    return GroupIdentity.read(FileAccess.standard(), new NodeFolder(data).identity())
        .map(GroupIdentity::id);
  }
}
