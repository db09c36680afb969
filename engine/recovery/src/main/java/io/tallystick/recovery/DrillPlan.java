package io.tallystick.recovery;

import io.tallystick.config.NodeSettings;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import io.tallystick.storage.archive.RestoreSpace;
import io.tallystick.storage.folder.NodeFolder;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/**
 * What {@code recover --drill} does: it writes the kept history into its folder, and nothing else.
 */
record DrillPlan(RecoverOptions options, Examination found, KeptHistory kept) {
  /** The live certificate does not name the loopback address, and the live node has the port. */
  private static final List<String> BESIDE_LIVE_NODE =
      List.of(
          NewSettings.line("http.tls.enabled", false),
          NewSettings.line("security.client-certificates", false),
          NewSettings.line("http.health-port", 0));

  RecoveryReport run(List<String> obstacles) {
    NodeFolder data = found.data();
    NodeSettings settings = Drill.configuration(options.node()).settings();
    long number = NewEpoch.numberAfter(found.sources().epoch(), kept);
    NewSettings chosen =
        new NewSettings(
            NewSettings.folder(data, number),
            options.node().config(),
            List.of(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            BESIDE_LIVE_NODE);
    Discards discards = kept.discards();
    List<String> warnings = found.warnings(kept);
    List<RecoveryReport.Examined> rows = found.rows();
    List<String> changes = new ArrayList<>();
    changes.add(
        data.root() + " gets this history, and is marked as a drill. The sources are only read.");
    boolean applies = options.applies() && obstacles.isEmpty();
    if (applies) {
      Drill.mark(data);
      NewEpoch epoch = new NewEpoch(found, kept, settings, number);
      try (RestoreSpace space = RestoreSpace.of(data, settings, changes)) {
        epoch.begin(epoch.drillTerms(), discards, space, chosen::write, () -> {});
      }
      warnings.addAll(epoch.notes());
    }
    return new RecoveryReport(
        RecoveryReport.Action.DRILL,
        applies,
        rows,
        List.of(),
        Optional.of(kept.report(number, discards)),
        warnings,
        changes,
        List.of(),
        List.of(
            "Run ./tallystick verify --without-cassandra --data " + data.root() + '.',
            "Start a node with that --data, --config "
                + NewSettings.nodeFile(chosen.folder())
                + " and a free --port, and compare balances with the live ledger.",
            "Stop the node, and delete the folder."),
        obstacles);
  }
}
