package io.tallystick.cli.command.log;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.CassandraOption;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.ConfigOption;
import io.tallystick.cli.command.common.DataOption;
import io.tallystick.cli.view.VerifyView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.node.NodeLauncher;
import io.tallystick.options.ExitCode;
import io.tallystick.recovery.verify.KnownBatch;
import io.tallystick.recovery.verify.VerifyOptions;
import io.tallystick.recovery.verify.VerifyReport;
import java.nio.file.Files;
import java.util.Locale;
import java.util.function.Supplier;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code verify}. */
@Command(
    description = {
      "Verify all batches of a data folder and of its Cassandra: every hash link, Merkle root"
          + " and balance, and the equality of debits and credits. If anything was changed,"
          + " dropped, reordered or cut off, exits with 1 and reports the first bad height and"
          + " byte range.",
      "Works on a copied folder and beside a running server; the server's newest batch must then"
          + " be among them. With --expect, or with --data but no --url, no server is asked. If"
          + " the server accepts only signed requests, --key is required."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick verify",
      "  ./tallystick verify --data /backup/data --without-cassandra",
      "  ./tallystick verify --archive /mnt/archive",
      "  ./tallystick verify --expect 1200:5f0c..."
    })
public final class VerifyCommand extends ClientCommand {
  @Mixin final DataOption data = new DataOption();
  @Mixin final CassandraOption cassandra = new CassandraOption();
  @Mixin final ConfigOption config = new ConfigOption();

  @Option(
      names = "--expect",
      paramLabel = "HEIGHT:HASH",
      description = "A head that you know; detects missing batches at the end.")
  String expect;

  @Option(
      names = "--archive",
      paramLabel = "DIR|URL",
      description =
          "Verify this archive instead of a data folder: a folder, or s3://BUCKET/PREFIX.")
  String archive;

  private final Supplier<NodeLauncher> launcher;

  public VerifyCommand(Supplier<NodeLauncher> launcher) {
    this.launcher = launcher;
  }

  @Override
  protected int run(LedgerClient client) {
    return archive == null ? verifyFolder(client.api()) : verifyArchive();
  }

  private int verifyArchive() {
    if (data.isNamed() || cassandra.isExternal()) {
      throw usage("--archive is verified alone: omit --data and --cassandra");
    }
    KnownBatch head = expect == null ? null : expected();
    VerifyReport report =
        VerifyView.withProgress(
            console(),
            progress -> launcher.get().verifyArchive(archive, head, config.file(), progress));
    output.print(VerifyView.toJson(report), () -> VerifyView.printArchive(report, archive, out()));
    return report.intact() ? ExitCode.DONE : ExitCode.REFUSED;
  }

  private int verifyFolder(ApiClient api) {
    if (!Files.isDirectory(data.folder())) {
      throw usage("there is no data folder " + data.folder() + "; set it with --data");
    }
    if (expect != null && server.hasUrl()) {
      throw usage("--expect and --url both supply a head: use only one of them");
    }
    StatedHead stated =
        expect == null && (server.hasUrl() || !data.isNamed())
            ? StatedHead.ask(api, server.hasUrl(), launcher.get().group(data.folder()))
            : StatedHead.NOT_ASKED;
    if (stated.head().isPresent()) {
      err()
          .println(
              "A server is running at " + api.base() + ": its newest batch must be in the data.");
    }
    KnownBatch head = expect == null ? stated.head().orElse(null) : expected();
    VerifyOptions options =
        new VerifyOptions(data.folder(), head, cassandra.choice(), config.file());
    VerifyReport report =
        VerifyView.withProgress(console(), progress -> launcher.get().verify(options, progress));
    if (output.json) {
      ObjectNode json = VerifyView.toJson(report);
      json.put("compared_with_server", stated.head().isPresent());
      output.print(json.put("warning", stated.problem().orElse(null)));
    } else {
      VerifyView.print(report, options, out());
      stated.problem().ifPresent(problem -> out().println("warning: " + problem));
    }
    if (!report.intact()) {
      return ExitCode.REFUSED;
    }
    return report.journalAway() ? ExitCode.UNREACHABLE : ExitCode.DONE;
  }

  private KnownBatch expected() {
    int colon = expect.indexOf(':');
    String height = colon < 0 ? "" : expect.substring(0, colon);
    String hash = expect.substring(colon + 1);
    if (!height.matches("[1-9][0-9]{0,17}") || !hash.matches("[0-9a-fA-F]{64}")) {
      throw usage("--expect requires HEIGHT:HASH as printed by verify and status, not " + expect);
    }
    return new KnownBatch(Long.parseLong(height), hash.toLowerCase(Locale.ROOT));
  }
}
