package io.tallystick.cli.command.recovery;

import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.ConfigOption;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.cli.command.node.NodeOption;
import io.tallystick.cli.command.node.PlaceOption;
import io.tallystick.cli.command.node.SecurityOption;
import io.tallystick.cli.view.RecoveryView;
import io.tallystick.cli.view.VerifyView;
import io.tallystick.config.NodeConfiguration;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeSettings;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.recovery.options.EpochConsent;
import io.tallystick.recovery.options.RecoverOptions;
import io.tallystick.recovery.report.RecoveryReport;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Supplier;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code recover}. */
@Command(
    description = {
      "Recover a node or a whole ledger. Give it the options with which the node starts.",
      "It verifies the data folder, further folders, the archive, its copy in S3 and Cassandra, and"
          + " prints a plan: the history that it keeps, and what is lost. Nothing changes without"
          + " --apply, and no file is deleted. An interrupted run can be repeated.",
      "On the folder of archive mirror it reads only the remaining packs, and always begins an epoch.",
      "In a cluster, --apply alone only repairs this folder or the journal, and only while a majority answers."
          + " --new-epoch continues with this node alone; a single node needs no such option. After a new epoch"
          + " the programs pay nothing out until pay-out resume. The exit code is 1 if the plan cannot be applied."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick recover --data /var/lib/tallystick --config node.conf",
      "  ./tallystick recover --archive /mnt/archive --other-data /mnt/copy --apply",
      "  ./tallystick recover --config node.conf --drill --data scratch --apply",
      "  ./tallystick recover --config node.conf --until 2026-11-24T10:15:00Z"
    })
public final class RecoverCommand extends ResultCommand {
  private static final Set<String> CONFIGURED = Set.of("archive", "copy", "mirrored", "cassandra");

  @Mixin public final NodeOption node = new NodeOption();
  @Mixin final PlaceOption place = new PlaceOption();
  @Mixin final ConfigOption config = new ConfigOption();
  @Mixin final SecurityOption security = new SecurityOption();
  @Mixin final EpochOption epoch = new EpochOption();
  @Mixin final UntilOption until = new UntilOption();

  @Option(
      names = "--archive",
      paramLabel = "DIR|URL",
      description =
          "The archive's folder, or its copy as s3://BUCKET/PREFIX (default: settings"
              + " tallystick.archive.folder and tallystick.archive.copy). Repeat it to read other nodes' archives too; name this node's first.")
  List<String> archives = new ArrayList<>();

  @Option(
      names = "--other-data",
      paramLabel = "DIR",
      description =
          "Also read this folder of a stopped node, or copy of one. A new epoch fences another node's folder. Can be repeated.")
  List<Path> from = new ArrayList<>();

  @Option(
      names = "--keep-source",
      paramLabel = "SOURCE",
      description =
          "Begin an epoch with the history of this source, as the plan names it, whatever the"
              + " others have.")
  String keep;

  @Option(
      names = "--ignore",
      paramLabel = "SOURCE",
      description =
          "Give up archive, copy, mirrored or cassandra if it cannot be read. Can be repeated.")
  List<String> ignored = new ArrayList<>();

  @Option(
      names = "--drill",
      description =
          "Rehearse: fill the new folder --data from the sources, which are only read and may be in use. A node on that folder can never become the ledger.")
  boolean isDrill;

  @Option(names = "--apply", description = "Carry out the plan.")
  boolean apply;

  private final Supplier<NodeLauncher> launcher;

  public RecoverCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  public Integer call() throws IOException {
    RecoverOptions options = options();
    RecoveryReport report =
        VerifyView.withProgress(console(), progress -> launcher.get().recover(options, progress));
    output.print(RecoveryView.toJson(report), () -> RecoveryView.print(report, "--apply", out()));
    return report.obstacles().isEmpty() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private RecoverOptions options() throws IOException {
    NodeOptions started = security.over(node.options(place, config));
    EpochConsent consent = epoch.consent(started.place());
    if (isDrill && consent.isGiven()) {
      throw usage("a drill ends no epoch: give either --drill or --new-epoch");
    }
    for (String source : ignored) {
      if (!CONFIGURED.contains(source)) {
        throw usage(
            "--ignore takes archive, copy, mirrored or cassandra, not " + TerminalText.of(source));
      }
    }
    List<String> further = new ArrayList<>(archives.stream().map(this::address).toList());
    return new RecoverOptions(
        withOwnArchives(started, further),
        from.stream().map(folder -> folder.toAbsolutePath().normalize()).toList(),
        further,
        until.limit(),
        Optional.ofNullable(keep),
        Set.copyOf(ignored),
        consent,
        isDrill,
        apply,
        Optional.empty());
  }

  private String address(String archive) {
    return ArchiveAddress.of(archive, spec);
  }

  /**
   * Takes the node's own folder and copy out of the named archives: those of its settings, or else
   * the first of each kind.
   */
  private NodeOptions withOwnArchives(NodeOptions started, List<String> named) {
    NodeSettings.Archive configured =
        NodeConfiguration.of(started.config(), started.settings()).settings().archive();
    List<String> own =
        Stream.concat(configured.folder().map(Path::toString).stream(), configured.copy().stream())
            .map(this::address)
            .toList();
    Map<String, String> chosen = new HashMap<>();
    Stream.concat(named.stream().filter(own::contains), named.stream())
        .forEach(
            address ->
                chosen.putIfAbsent(
                    address.contains("://") ? "archive.copy" : "archive.folder", address));
    named.removeAll(chosen.values());
    Map<String, String> settings = new HashMap<>(started.settings());
    settings.putAll(chosen);
    return started.with(settings);
  }
}
