package io.tallystick.cli.command.recovery;

import io.tallystick.cli.command.common.CassandraOption;
import io.tallystick.cli.command.common.ConfigOption;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.cli.command.node.PlaceOption;
import io.tallystick.config.CassandraChoice;
import io.tallystick.config.NodeOptions;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.options.Shorthand;
import io.tallystick.recovery.options.Until;
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code rebuild}. */
@Command(
    description = {
      "Shorthand for recover --apply that always begins a new epoch, on an empty folder or on the"
          + " one that survived. Transfers that no source has are lost.",
      "Stop all nodes first. A cluster's history requires --node, --peers and --new-epoch."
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
    EpochConsent consent = epoch.consent(place.place());
    NodeOptions node =
        new NodeOptions(
            data.folder(),
            NodeOptions.DEFAULT_HOST,
            NodeOptions.DEFAULT_PORT,
            choice,
            consent.place(),
            config.file());
    Shorthand shorthand = fromSurvivor ? Shorthand.FROM_SURVIVOR : Shorthand.FROM_JOURNAL;
    Shorthands.recover(
        launcher.get(),
        RecoverOptions.of(shorthand, node, List.of(), Until.END, consent, true),
        console(),
        output);
    return ExitCode.DONE;
  }
}
