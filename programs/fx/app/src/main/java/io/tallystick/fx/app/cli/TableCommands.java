package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.TableFiles;
import io.tallystick.fx.trades.tables.SharedTables;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Function;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code table list} and {@code table show}. */
final class TableCommands {
  private TableCommands() {}

  @Command(
      description = "List the loaded tables of reference data.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class ListAll extends LedgerCommand {
    @Mixin final DeskFolder place = new DeskFolder();

    @Override
    protected int run(Ledger ledger) throws IOException {
      DeskRules rules = place.rules(ledger);
      TableFiles files = place.copies(rules.versions());
      Map<String, Long> rows = new LinkedHashMap<>();
      for (String name : TableFiles.NAMES) {
        if (files.names().contains(name)) {
          // The first line is the header.
          rows.put(name, files.text(name, rules.scales()).lines().count() - 1);
        }
      }
      Map<String, Instant> since = new SharedTables(ledger).since();
      Function<String, ?> loaded =
          name -> since.containsKey(name) ? since.get(name).truncatedTo(ChronoUnit.SECONDS) : "";
      print(
          Listing.of(rows.keySet())
              .column("table", name -> name)
              .column("rows", rows::get)
              .text("loaded at", loaded)
              .field("since", loaded));
      return DONE;
    }
  }

  @Command(
      description = {
        "Print a table as CSV.",
        "Save it as tables/rates.csv, for example, then edit and import it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} rates > tables/rates.csv"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "TABLE", description = "Such as rates.")
    String name;

    @Mixin final DeskFolder place = new DeskFolder();

    @Override
    protected int run(Ledger ledger) throws IOException {
      require(
          TableFiles.NAMES.contains(name), "the tables are " + String.join(", ", TableFiles.NAMES));
      DeskRules rules = place.rules(ledger);
      TableFiles files = place.copies(rules.versions());
      if (!files.names().contains(name)) {
        throw ProgramError.TABLE_NOT_LOADED.error(
            "no table " + name + " is loaded: see fx table import");
      }
      printCsv(name, files.text(name, rules.scales()));
      return DONE;
    }
  }
}
