package io.tallystick.cli;

import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.NodeLauncher;
import io.tallystick.node.RunningMirror;
import io.tallystick.node.RunningNode;
import io.tallystick.recovery.options.MirrorOptions;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.recovery.verify.VerifyReport;
import io.tallystick.storage.lifecycle.StartProgress;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.UUID;

/** Launches a fake node that stops as soon as the caller waits for it. */
public final class FakeLauncher implements NodeLauncher {
  private final URI url;
  private boolean closed;
  public NodeOptions started;
  public VerifyOptions verified;
  public RecoverOptions recovered;
  public RuntimeException failure;
  public List<VerifyReport.Damage> damages = List.of();
  public Optional<UUID> group = Optional.empty();

  /**
   * Starts nothing.
   *
   * @param url the address that the node reports
   */
  public FakeLauncher(URI url) {
    this.url = url;
  }

  /** Whether the node was closed. */
  public boolean isClosed() {
    return closed;
  }

  @Override
  public RunningNode start(NodeOptions options, StartProgress progress) {
    started = options;
    progress.step("waiting for Cassandra");
    if (failure != null) {
      throw failure;
    }
    return new RunningNode() {
      @Override
      public URI url() {
        return url;
      }

      @Override
      public int awaitStop() {
        return 0;
      }

      @Override
      public void close() {
        closed = true;
      }
    };
  }

  @Override
  public VerifyReport verify(VerifyOptions options, VerifyProgress progress) {
    verified = options;
    progress.at("local store", 10, 20, 1_000);
    return new VerifyReport(
        20,
        "ef".repeat(32),
        2_000,
        352_000,
        10,
        options.cassandra().mode() == CassandraChoice.Mode.NONE
            ? VerifyReport.JOURNAL_LEFT_OUT
            : 19,
        5,
        List.of(new VerifyReport.LedgerTotals(978, "EUR", 2, "0", "12345", "0", "12345")),
        damages,
        List.of("the journal is 1 batch behind"));
  }

  @Override
  public VerifyReport verifyArchive(
      String archive, KnownBatch expected, Optional<Path> config, VerifyProgress progress) {
    throw new UnsupportedOperationException("tests of archives use real ones");
  }

  @Override
  public RecoveryReport recover(RecoverOptions options, VerifyProgress progress) {
    recovered = options;
    return new RecoveryReport(
        RecoveryReport.Action.NEW_EPOCH,
        options.applies(),
        List.of(),
        List.of(),
        Optional.empty(),
        List.of(),
        List.of("Epoch 1000 begins."),
        List.of(),
        List.of(),
        List.of());
  }

  @Override
  public RunningMirror mirror(MirrorOptions options, StartProgress progress) {
    throw new UnsupportedOperationException("tests of mirrors use real ones");
  }

  @Override
  public void allowNewArchive(Path folder) {
    throw new UnsupportedOperationException("tests of archives use real ones");
  }

  @Override
  public Optional<UUID> group(Path data) {
    return group;
  }
}
