package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code table list} and {@code table show}. */
final class TableCommands {
  private TableCommands() {}

  @Command(
      description = "List the loaded tables of reference data.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class ListAll extends LedgerCommand {

    @Override
    protected int run(Ledger ledger) {
      Catalogue catalogue = new Catalogue(ledger);
      Map<TableName, Settled> inForce = catalogue.inForce(Long.MAX_VALUE);
      print(
          Listing.of(inForce.keySet())
              .column("table", TableName::wireName)
              // The first line contains the column names; no cell contains a line break.
              .column("rows", one -> catalogue.text(inForce.get(one)).lines().count() - 1)
              .text("loaded at", one -> inForce.get(one).time().truncatedTo(ChronoUnit.SECONDS))
              .field("since", one -> inForce.get(one).time().truncatedTo(ChronoUnit.SECONDS))
              .column("loaded by", one -> TableChanged.of(inForce.get(one)).who())
              .column("sha256", one -> TableChanged.of(inForce.get(one)).sha256()));
      return DONE;
    }
  }

  @Command(
      description = {
        "Print a table as CSV.",
        "Save it as tables/members.csv, for example, then edit and import it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} members > tables/members.csv"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "TABLE", description = "Such as members.")
    String name;

    @Override
    protected int run(Ledger ledger) {
      Catalogue catalogue = new Catalogue(ledger);
      Settled change = catalogue.inForce(Long.MAX_VALUE).get(table());
      if (change == null) {
        throw ProgramError.TABLE_NOT_LOADED.error(
            "no table " + table().wireName() + " is loaded: see cards table import");
      }
      printCsv(table().wireName(), catalogue.text(change));
      return DONE;
    }

    private TableName table() {
      List<String> names = Arrays.stream(TableName.values()).map(TableName::wireName).toList();
      int at = names.indexOf(name.toLowerCase(Locale.ROOT));
      require(at >= 0, "the tables are " + String.join(", ", names));
      return TableName.values()[at];
    }
  }
}
