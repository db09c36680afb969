package io.tallystick.cards.app.cli;

import io.tallystick.cards.app.mailbox.AuthorisationFiles;
import io.tallystick.cards.app.mailbox.ReportPage;
import io.tallystick.cards.app.mailbox.Statements;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.app.mailbox.TableNotices;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code window report}. */
@Command(
    description = {
      "Write members' statements of a window: camt.053.001.08, and CSV with every record;",
      "and index.html with charts of it. Running it again writes the same files."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 1"})
final class ReportCommand extends LedgerCommand {
  @Parameters(paramLabel = "K", description = "The window's number.")
  int window;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = "data/cards/out",
      description = "Folder for members' statements (default: ${DEFAULT-VALUE}).")
  Path out;

  @Option(
      names = "--report",
      paramLabel = "DIR",
      defaultValue = "data/cards/reports",
      description = "Folder for the page (default: ${DEFAULT-VALUE}).")
  Path reports;

  @Option(
      names = "--spreadsheet",
      description = "Write CSV for a spreadsheet: texts that look like formulas remain texts.")
  boolean spreadsheet;

  private record Answer(Path page, List<Path> files) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    List<Written> statements = new Statements(ledger, out, spreadsheet).write(window);
    Path page = new ReportPage(ledger, out).write(window, statements, reports);
    List<Path> files = new ArrayList<>();
    statements.forEach(one -> files.addAll(one.files()));
    files.addAll(new AuthorisationFiles(ledger, out, spreadsheet).write(window, any -> true));
    new TableNotices(ledger, out).write(window);
    printJson(new Answer(page, files));
    print(files.size() + " files in " + out + ", charts in " + page);
    return DONE;
  }
}
