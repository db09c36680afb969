package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.TableName;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.tables.TextTable;
import java.time.temporal.ChronoUnit;
import java.util.Arrays;
import java.util.Map;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code table list} and {@code table show}. */
final class TableCommands {
  private TableCommands() {}

  @Command(
      description = "List the loaded tables of reference data.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
  static final class ListAll extends LedgerCommand {

    ListAll(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      Catalogue catalogue = new Catalogue(ledger);
      list(catalogue, catalogue.inForce(Long.MAX_VALUE));
      return DONE;
    }

    private void list(Catalogue catalogue, Map<TableName, Settled> inForce) {
      ArrayNode all = JsonNodeFactory.instance.arrayNode();
      TextTable table = new TextTable("table", "rows", "loaded at", "loaded by", "sha256");
      inForce.forEach(
          (one, change) -> {
            // TABLE VERSION loaded by WHO
            String[] words = change.note().split(" ", 5);
            // The first line contains the column names; no cell contains a line break.
            long rows = catalogue.text(change).lines().count() - 1;
            String since = change.time().truncatedTo(ChronoUnit.SECONDS).toString();
            table.row(
                one.wireName(), Long.toString(rows), since, TerminalText.of(words[4]), words[1]);
            all.addObject()
                .put("table", one.wireName())
                .put("rows", rows)
                .put("since", since)
                .put("loaded_by", words[4])
                .put("sha256", words[1]);
          });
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
        "Save it as tables/members.csv, for example, then edit and import it."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} members > tables/members.csv"})
  static final class Show extends LedgerCommand {
    @Parameters(paramLabel = "TABLE", description = "Such as members.")
    String name;

    Show(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      Catalogue catalogue = new Catalogue(ledger);
      Settled change = catalogue.inForce(Long.MAX_VALUE).get(table());
      if (change == null) {
        throw TallystickException.of(
            ErrorKind.NOT_FOUND,
            "table_not_loaded",
            "no table " + table().wireName() + " is loaded: see cards table import");
      }
      String text = catalogue.text(change);
      if (connection.isJson()) {
        print(
            JsonNodeFactory.instance
                .objectNode()
                .put("table", table().wireName())
                .put("csv", text));
      } else {
        context.out().print(text);
      }
      return DONE;
    }

    private TableName table() {
      return Arrays.stream(TableName.values())
          .filter(table -> name.equalsIgnoreCase(table.wireName()))
          .findFirst()
          .orElseThrow(
              () ->
                  usage(
                      "the tables are "
                          + Arrays.stream(TableName.values())
                              .map(TableName::wireName)
                              .collect(Collectors.joining(", "))));
    }
  }
}
