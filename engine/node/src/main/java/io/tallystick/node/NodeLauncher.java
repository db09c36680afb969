package io.tallystick.node;

import io.tallystick.config.NodeOptions;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.storage.lifecycle.StartProgress;
import java.nio.file.Path;
import java.util.Optional;
import java.util.UUID;

/**
 * Starts nodes in this process, and works on data folders without a running node. It is the command
 * line's only interface to nodes. All failures are {@code TallystickException}s whose message
 * contains the problem, the folder, port or host, and the remedy.
 */
public interface NodeLauncher {
  /**
   * Starts a node and returns once it accepts transfers.
   *
   * @param progress receives a description of the current step
   */
  RunningNode start(NodeOptions options, StartProgress progress);

  /**
   * Verifies the whole history of a data folder and, unless excluded, of its journal, without
   * changing anything. Also works beside a running node, up to the last batch completely on disk.
   * Damage is a result, not an exception.
   */
  VerifyReport verify(VerifyOptions options, VerifyProgress progress);

  /**
   * Verifies an archive in the same way; its results replace the local store's.
   *
   * @param archive a folder, or {@code s3://bucket/prefix}
   * @param expected a head that must be in the archive, or null
   */
  VerifyReport verifyArchive(
      String archive, KnownBatch expected, Optional<Path> config, VerifyProgress progress);

  /** Examines all sources of a node's history, and repairs or recovers it if the options say so. */
  RecoveryReport recover(RecoverOptions options, VerifyProgress progress);

  /** Begins to keep a data folder current from an archive. */
  RunningMirror mirror(MirrorOptions options, StartProgress progress);

  /** Lets a node that has had an archive begin a new one in this empty folder. */
  void allowNewArchive(Path folder);

  /** The random id of the ledger group in a data folder; empty if there is none. */
  Optional<UUID> group(Path data);
}
