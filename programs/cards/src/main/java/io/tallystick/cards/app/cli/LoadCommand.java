package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.annotation.JsonInclude;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.RequestedTables;
import io.tallystick.cards.scheme.table.Row;
import io.tallystick.cards.scheme.table.TableFiles;
import io.tallystick.cards.scheme.table.TableLoading;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ReadingOption;
import io.tallystick.program.approval.ApprovedChanges;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.tables.TableSummary;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code table import}. */
@Command(
    description = {
      "Load reference data: members, bins, interchange, scheme-fees, caps, days, reasons, closes,"
          + " funding, holidays, links, holds (.csv or .xlsx).",
      "Tables missing from the folder stay unchanged. Creates the members' accounts.",
      "If control has approvers, a change waits for them with exit code 4, and serve loads it once it is approved."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} tables"})
final class LoadCommand extends LedgerCommand {
  @Parameters(paramLabel = "DIR", description = "The folder with the tables.")
  Path folder;

  @Mixin final ReadingOption form = new ReadingOption();
  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(
      List<String> changed, @JsonInclude(JsonInclude.Include.NON_DEFAULT) boolean waiting) {}

  @Override
  protected int run(Ledger ledger) throws IOException {
    require(
        Files.isDirectory(folder), folder + " is not a folder: name the folder with the tables");
    Map<TableName, List<Row>> files = new EnumMap<>(TableName.class);
    List<String> others = new ArrayList<>();
    for (Path file : files()) {
      String name = file.getFileName().toString();
      Optional<TableName> table = table(name);
      if (table.isEmpty()) {
        others.add(name);
      } else if (files.put(table.get(), read(table.get(), file)) != null) {
        throw usage(table.get().wireName() + " exists as .csv and as .xlsx: keep one of them");
      }
    }
    others.forEach(name -> refuseMisnamed(name, files.keySet()));
    tell("ignored, since there is no table of this name: ", others);
    List<String> names = Arrays.stream(TableName.values()).map(TableName::fileName).toList();
    require(!files.isEmpty(), folder + " contains none of " + String.join(", ", names));
    boolean first = new Catalogue(ledger).inForce(Long.MAX_VALUE).isEmpty();
    TableLoading.Result result =
        new CardBank().load(ledger, files, who(), new ImportApprovals(ledger));
    if (!result.unswitched().isEmpty()) {
      warn(switchNotice(result, files.containsKey(TableName.MEMBERS)));
    }
    files.getOrDefault(TableName.NOSTROS, List.of()).stream()
        .flatMap(row -> BankTableRows.warnings(row::text).stream())
        .forEach(context.err()::println);
    if (!result.isWaiting()) {
      new Catalogue(ledger)
          .latest(Set.of(TableName.MEMBERS, TableName.BINS))
          .arnDigits()
          .warnings()
          .forEach(this::warn);
    }
    report(files, result);
    if (result.isWaiting()) {
      return ExitCode.WAITS;
    }
    if (first) {
      context
          .err()
          .println(
              "next, unless already done: set a policy for the approval of pay-ins and"
                  + " corrections. ./tallystick policy set control --no-approvals requires no"
                  + " approvals; for approval by a second person, see"
                  + " docs/operate/security/approvals.md#set-up-approval-for-cards-fx-and-the-queue.");
    }
    return DONE;
  }

  /** Loads the tables of an approved request, for a server. */
  static ApprovedChanges.Change approved(Ledger ledger, CardBank bank) {
    return (arguments, approvals) -> {
      RequestedTables tables = RequestedTables.read(ledger, arguments);
      bank.load(ledger, tables.rows(), tables.who(), approvals);
    };
  }

  private static String switchNotice(TableLoading.Result result, boolean hasMembers) {
    String issuers = String.join(", ", result.unswitched());
    if (!hasMembers) {
      return "not switched to forwarded messages: %s. Their requests get 91 until you import members again"
          .formatted(issuers);
    }
    return (result.isWaiting() ? "once approved, this import switches" : "switched")
        + " to forwarded messages: "
        + issuers;
  }

  private void report(Map<TableName, List<Row>> files, TableLoading.Result result) {
    List<String> names = result.changed().stream().map(TableName::wireName).toList();
    printJson(new Answer(names, result.isWaiting()));
    if (result.isWaiting()) {
      printChangeWaits("the change of tables");
      return;
    }
    for (TableName table : files.keySet()) {
      int rows = files.get(table).size();
      String state = result.changed().contains(table) ? "loaded now" : "as before";
      print(table.wireName() + ": " + rows + (rows == 1 ? " row, " : " rows, ") + state);
    }
  }

  private List<Path> files() throws IOException {
    try (Stream<Path> files = Files.list(folder)) {
      return files
          .filter(Files::isRegularFile)
          .filter(file -> !file.getFileName().toString().startsWith("."))
          .sorted()
          .toList();
    }
  }

  private static Optional<TableName> table(String file) {
    return Arrays.stream(TableName.values())
        .filter(
            table ->
                file.equalsIgnoreCase(table.wireName() + ".csv")
                    || file.equalsIgnoreCase(table.wireName() + ".xlsx"))
        .findFirst();
  }

  /** Ignoring {@code scheme_fees.csv} would leave the former fees in force, or none. */
  private void refuseMisnamed(String file, Set<TableName> found) {
    for (TableName table : TableName.values()) {
      require(
          found.contains(table) || !table.resembles(file),
          "%s is not read under this name: save it as %2$s.csv or %2$s.xlsx, or move it out of the folder"
              .formatted(TerminalText.of(file), table.wireName()));
    }
  }

  private List<Row> read(TableName table, Path file) throws IOException {
    return TableFiles.read(
        table, file, form.get(), found -> tell(file.getFileName() + ": ", found));
  }

  private void tell(String file, TableSummary found) {
    tell(file + "ignored columns: ", found.unknownColumns());
    tell(file + "ignored sheets: ", found.otherSheets());
    tell(file + "lines left out as totals: ", found.totals().names());
  }

  private void tell(String what, List<String> names) {
    if (!names.isEmpty()) {
      context.err().println(TerminalText.of(what + String.join(", ", names)));
    }
  }
}
