package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.load.TableFiles;
import io.tallystick.fx.tables.SharedTables;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TextTable;
import java.io.IOException;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Map;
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

    ListAll(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) throws IOException {
      DeskRules rules = place.rules(ledger);
      list(place.copies(rules.versions()), rules, new SharedTables(ledger).since());
      return DONE;
    }

    private void list(TableFiles files, DeskRules rules, Map<String, Instant> inForceSince)
        throws IOException {
      ArrayNode all = JsonNodeFactory.instance.arrayNode();
      TextTable table = new TextTable("table", "rows", "loaded at");
      for (String one : TableFiles.NAMES) {
        if (files.names().contains(one)) {
          // The first line is the header.
          long rows = files.text(one, rules.scales()).lines().count() - 1;
          Instant time = inForceSince.get(one);
          String since = time == null ? "" : time.truncatedTo(ChronoUnit.SECONDS).toString();
          table.row(one, Long.toString(rows), since);
          all.addObject().put("table", one).put("rows", rows).put("since", since);
        }
      }
      if (connection.isJson()) {
        print(all);
      } else {
        table.print(context.out());
      }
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

    Show(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) throws IOException {
      if (!TableFiles.NAMES.contains(name)) {
        throw usage("the tables are " + String.join(", ", TableFiles.NAMES));
      }
      DeskRules rules = place.rules(ledger);
      TableFiles files = place.copies(rules.versions());
      if (!files.names().contains(name)) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND,
            "table_not_loaded",
            "no table " + name + " is loaded: see fx table import");
      }
      show(files.text(name, rules.scales()));
      return DONE;
    }

    private void show(String text) {
      if (connection.isJson()) {
        print(JsonNodeFactory.instance.objectNode().put("table", name).put("csv", text));
      } else {
        context.out().print(text);
      }
    }
  }
}
