package io.tallystick.cli.command.recovery;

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
import java.util.List;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code restore}. */
@Command(
    description = {
      "Shorthand for recover --archive ARCHIVE --apply on a new folder. The archive is only read,"
          + " unless the settings name it as the node's own.",
      "With --until the ledger goes back: later transfers are undone and their ids are free"
          + " again. The command then only prints the plan, unless you add --discard-later.",
      "Stop all nodes first. A cluster's history requires --node, --peers and --new-epoch."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick restore --archive /mnt/archive --data new-data",
      "  ./tallystick restore --archive s3://bucket/ledger --data new-data \\",
      "      --until 2026-11-24T10:15:00Z --discard-later"
    })
public final class RestoreCommand extends ResultCommand {
  @Mixin final DataOption data = new DataOption();
  @Mixin final ConfigOption config = new ConfigOption();
  @Mixin final UntilOption until = new UntilOption();
  @Mixin final PlaceOption place = new PlaceOption();
  @Mixin final EpochOption epoch = new EpochOption();

  @Option(
      names = "--archive",
      paramLabel = "DIR|URL",
      description = "The archive's folder, or its copy as s3://BUCKET/PREFIX. Required.")
  String archive;

  @Option(
      names = "--discard-later",
      description = "Confirm that everything after --until or --through is discarded.")
  boolean discardLater;

  private final Supplier<NodeLauncher> launcher;

  public RestoreCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() {
    if (archive == null || archive.isEmpty()) {
      throw usage("missing --archive: the archive's folder, or s3://BUCKET/PREFIX");
    }
    if (discardLater && !until.limit().goesBack()) {
      throw usage("--discard-later requires --until or --through");
    }
    EpochConsent consent = epoch.consent(place.place());
    NodeOptions node =
        new NodeOptions(
            data.folder(),
            NodeOptions.DEFAULT_HOST,
            NodeOptions.DEFAULT_PORT,
            CassandraChoice.child(),
            consent.place(),
            config.file());
    List<String> archives = List.of(ArchiveAddress.of(archive, spec));
    boolean applies = discardLater || !until.limit().goesBack();
    Shorthands.recover(
        launcher.get(),
        RecoverOptions.of(Shorthand.FROM_ARCHIVE, node, archives, until.limit(), consent, applies),
        console(),
        output);
    return applies ? ExitCode.DONE : ExitCode.REFUSED;
  }
}
