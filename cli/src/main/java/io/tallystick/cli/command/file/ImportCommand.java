package io.tallystick.cli.command.file;

import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.RetryOption;
import io.tallystick.cli.command.common.SpreadsheetOption;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.error.ClientError;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.options.ReadingOption;
import io.tallystick.options.WaitingOption;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.bulk.ImportJob;
import io.tallystick.toolkit.bulk.ImportOptions;
import io.tallystick.toolkit.bulk.SameFile;
import io.tallystick.toolkit.format.Quantities;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code import}. */
@Command(
    description = {
      "Import accounts, then transfers, from CSV files or spreadsheets (.xlsx). Importing a file"
          + " again settles nothing twice.",
      "",
      "Accounts: account,currency,code; also flags, user_data_128, user_data_64, user_data_32.",
      "Transfers: id,debit_account,credit_account,amount,currency,code; also value_date, flags,"
          + " pending_id, timeout, note, user_data_128, user_data_64, user_data_32.",
      "Amounts are decimal. A header line names the columns, in any order. Separators"
          + " and formats are detected; an ambiguous row is rejected. Missing ledgers are declared"
          + " by their ISO 4217 code. Files written by export are accepted."
    },
    footer = {
      "",
      "Example:",
      "  ./tallystick import --accounts-file accounts.csv \\",
      "      --transfers-file transfers.csv"
    })
public final class ImportCommand extends ClientCommand {
  @Option(names = "--accounts-file", paramLabel = "FILE", description = "Accounts to import.")
  Path accounts;

  @Option(
      names = "--unguarded",
      description =
          "Create accounts without the flag guarded, permanently: debits of guarded accounts"
              + " cannot be imported.")
  boolean unguarded;

  @Option(names = "--transfers-file", paramLabel = "FILE", description = "Transfers to import.")
  Path transfers;

  @Option(
      names = "--rejects",
      paramLabel = "FILE",
      defaultValue = "rejects.csv",
      description = "Target file for rejected rows (default: ${DEFAULT-VALUE}).")
  Path rejects;

  @Option(
      names = "--retry-refused",
      description =
          "Resend transfers that were refused for lack of funds, each under an id derived from its"
              + " own: retry:2:ID. Posts and voids of such a hold are resent with it.")
  boolean retryRefused;

  @Mixin final SpreadsheetOption writing = new SpreadsheetOption();
  @Mixin final ReadingOption reading = new ReadingOption();
  @Mixin final RetryOption retry = new RetryOption();

  @Mixin final WaitingOption waiting = new WaitingOption();

  @Override
  public Failure explain(Throwable thrown) {
    Failure failure = super.explain(thrown);
    return failure.withExitCode(
        waiting.exitCode(failure.is(ClientError.WAITS_FOR_APPROVALS), failure.exitCode()));
  }

  @Override
  protected int run(LedgerClient client) throws IOException {
    if (accounts == null && transfers == null) {
      throw usage("give --accounts-file, --transfers-file or both");
    }
    if (unguarded && accounts == null) {
      throw usage("--unguarded requires --accounts-file");
    }
    if (SameFile.is(rejects, accounts) || SameFile.is(rejects, transfers)) {
      throw usage(
          "rejected rows would overwrite an input file: choose another file with --rejects");
    }
    ImportOptions files =
        new ImportOptions(
            Optional.ofNullable(accounts),
            unguarded,
            Optional.ofNullable(transfers),
            retryRefused,
            rejects,
            writing.spreadsheet,
            reading.get());
    ImportJob.Summary summary;
    try (ProgressLine progress = progress()) {
      summary = Toolkit.on(client).reportingTo(progress).retryFor(retry.time()).importFiles(files);
    }
    if (output.json) {
      output.print(summary.toJson());
    } else {
      summary.toTable().print(out());
      out().println("took " + Quantities.duration(summary.elapsedNanos()));
      if (summary.anyRejected()) {
        out().println("rejected rows are in " + rejects);
      }
    }
    return summary.anyRejected() ? ExitCode.REFUSED : ExitCode.DONE;
  }
}
