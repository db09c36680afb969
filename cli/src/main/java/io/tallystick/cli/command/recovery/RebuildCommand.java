package io.tallystick.cli.command.recovery;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.CassandraOption;
import io.tallystick.cli.command.common.ConfigOption;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.cli.command.common.OutputOption;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.cli.command.node.PlaceOption;
import io.tallystick.cli.view.VerifyView;
import io.tallystick.config.CassandraChoice;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.Console;
import io.tallystick.options.ExitCode;
import io.tallystick.recovery.options.RebuildOptions;
import io.tallystick.recovery.report.RebuildReport;
import io.tallystick.recovery.verify.VerifyProgress;
import io.tallystick.toolkit.format.Quantities;
import java.util.function.BiFunction;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rebuild}. */
@Command(
    description = {
      "Rebuild a data folder from the journal in Cassandra, verifying every link. Starts a new"
          + " epoch and reports what may be missing: transfers that settled but were not"
          + " journalled.",
      "With --from-survivor, continue from the one folder that a group has left after most of its"
          + " disks were lost.",
      "Stop all nodes first. A cluster's history requires --node, --peers and --new-epoch.",
      "Programs then pay nothing out until pay-out resume. Prefer recover, which also uses the"
          + " other sources."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick rebuild --from-cassandra",
      "  ./tallystick rebuild --from-cassandra --cassandra 10.0.0.5:9042 \\",
      "      --data new-data",
      "  ./tallystick rebuild --from-survivor --data node-3 --config node.conf \\",
      "      --node 3 --peers 1=10.0.0.1:25520,2=10.0.0.2:25520,3=10.0.0.3:25520 \\",
      "      --new-epoch --give-up 1,2"
    })
public final class RebuildCommand extends ResultCommand {
  private static final long NANOS_PER_MS = 1_000_000L;

  @Mixin final DataOption data = new DataOption();
  @Mixin public final CassandraOption cassandra = new CassandraOption();
  @Mixin final ConfigOption config = new ConfigOption();
  @Mixin final PlaceOption place = new PlaceOption();
  @Mixin final EpochOption epoch = new EpochOption();

  @Option(
      names = "--from-cassandra",
      description = "Read the journal in Cassandra into an empty folder.")
  boolean fromCassandra;

  @Option(
      names = "--from-survivor",
      description =
          "Keep the folder's history, add what its log and the journal have beyond it, and make its node the only member.")
  boolean fromSurvivor;

  private final Supplier<NodeLauncher> launcher;

  public RebuildCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    CassandraChoice choice = cassandra.choice();
    if (fromCassandra == fromSurvivor) {
      throw usage("give either --from-cassandra or --from-survivor");
    }
    if (fromCassandra && choice.mode() == CassandraChoice.Mode.NONE) {
      throw usage("--without-cassandra leaves nothing to rebuild from");
    }
    NodeLauncher nodes = launcher.get();
    run(
        console(),
        output,
        fromSurvivor ? nodes::rebuildSurvivor : nodes::rebuild,
        new RebuildOptions(data.folder(), choice, config.file(), epoch.consent(place.place())));
    return ExitCode.DONE;
  }

  /** Rebuilds a folder and prints its content. */
  public static void run(
      Console console,
      OutputOption output,
      BiFunction<RebuildOptions, VerifyProgress, RebuildReport> rebuild,
      RebuildOptions options) {
    RebuildReport report =
        VerifyView.withProgress(console, progress -> rebuild.apply(options, progress));
    if (output.json) {
      output.print(json(report));
    } else {
      console
          .out()
          .printf(
              "rebuilt %s up to height %s (%s records) in %s, epoch %d%nhead %d:%s%n",
              options.data(),
              Quantities.count(report.height()),
              Quantities.count(report.records()),
              Quantities.duration(report.elapsedMs() * NANOS_PER_MS),
              report.epoch(),
              report.height(),
              report.hash());
      report.notes().forEach(note -> console.out().println("note: " + note));
    }
    warn(console, report);
  }

  /** On the error stream, so that they are seen whatever reads the output. */
  static void warn(Console console, RebuildReport report) {
    console.out().flush();
    report.warnings().forEach(one -> console.err().println("WARNING: " + TerminalText.of(one)));
  }

  private static ObjectNode json(RebuildReport report) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("height", report.height()).put("hash", report.hash());
    json.put("records", report.records()).put("epoch", report.epoch());
    json.put("elapsed_ms", report.elapsedMs());
    report.notes().forEach(json.withArray("notes")::add);
    report.warnings().forEach(json.withArray("warnings")::add);
    return json;
  }
}
