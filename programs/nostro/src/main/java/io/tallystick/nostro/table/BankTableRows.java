package io.tallystick.nostro.table;

import io.tallystick.nostro.table.BankRow.Fields;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.tables.Column;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.ToIntFunction;
import java.util.function.UnaryOperator;

/** Rows of the settlement banks' tables, each checked against the previous ones. */
public final class BankTableRows {
  private final Set<Use> uses;
  private final Set<String> nostros = new HashSet<>();
  private final Set<String> accounts = new HashSet<>();
  private final Set<String> members = new HashSet<>();

  /**
   * Rows of one program's tables.
   *
   * @param uses of nostro accounts that the program has
   */
  public BankTableRows(Set<Use> uses) {
    this.uses = Set.copyOf(uses);
  }

  /**
   * The columns of {@code nostros}.
   *
   * @param scaleOf decimal places of a currency
   */
  public static List<Column> nostroColumns(ToIntFunction<String> scaleOf) {
    return BankRow.NOSTRO_COLUMNS.stream()
        .map(
            name ->
                name.equals("opening_balance")
                    ? Column.amount(name, "currency", scaleOf).optional()
                    : column(name))
        .toList();
  }

  private static Column column(String name) {
    return switch (name) {
      case "currency" -> Column.currency(name);
      case "from" -> Column.date(name);
      case "account" -> Column.name(name);
      case BankRow.SWEEP_ACCOUNT -> Column.name(name).optional();
      case "service", "zone", "agent", "intermediary", HabitColumns.STATEMENTS, HabitColumns.DUE ->
          Column.text(name).optional();
      default -> Column.text(name);
    };
  }

  /**
   * The warnings about a row of {@code nostros} that relies on a default.
   *
   * @param cell the text of a column; empty if the file lacks it
   */
  public static List<String> warnings(UnaryOperator<String> cell) {
    String row = "nostros: " + cell.apply("nostro");
    List<String> warnings = new ArrayList<>();
    if (cell.apply("opening_balance").isEmpty()) {
      warnings.add(
          row
              + " has no opening_balance, so it is taken as 0. State the bank's balance at the start of"
              + " the day in the column from");
    }
    if (cell.apply("service").isEmpty()) {
      warnings.add(
          "%s has no service, so its orders name %s. Ask the bank which service it expects, and state it"
              .formatted(row, Nostro.USUAL_SERVICE));
    }
    return warnings;
  }

  /** The columns of {@code settlement-instructions}. */
  public static List<Column> instructionColumns() {
    return BankRow.INSTRUCTION_COLUMNS.stream().map(BankTableRows::column).toList();
  }

  /**
   * The next row of {@code nostros}.
   *
   * @param scale decimal places of its currency
   */
  public Nostro nostro(Fields fields, int scale) {
    Nostro nostro = new BankRow(fields).nostro(scale);
    if (!uses.contains(nostro.use())) {
      throw fields.malformed(
          "use",
          uses.contains(Use.FX)
              ? "fx; settlement and collateral belong to card clearing"
              : "settlement or collateral; fx belongs to the currency desk");
    }
    if (!nostros.add(nostro.name())) {
      throw fields.malformed("nostro", "each account has one row");
    }
    if (!accounts.add(nostro.account() + ' ' + nostro.currency())) {
      throw fields.malformed("account", "each bank account serves one use");
    }
    return nostro;
  }

  /** The next row of {@code settlement-instructions}. */
  public Instruction instruction(Fields fields) {
    Instruction instruction = new BankRow(fields).instruction();
    if (!members.add(instruction.member() + ' ' + instruction.currency())) {
      throw fields.malformed("member", "each member has one account in a currency");
    }
    return instruction;
  }
}
