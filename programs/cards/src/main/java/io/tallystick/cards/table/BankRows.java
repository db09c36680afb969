package io.tallystick.cards.table;

import io.tallystick.base.TallystickException;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.Money;
import java.util.List;
import java.util.Locale;
import java.util.Set;

/** The tables {@code nostros} and {@code settlement-instructions} of card clearing. */
public final class BankRows {
  private static final Set<Use> USES = Set.of(Use.SETTLEMENT, Use.COLLATERAL);

  private BankRows() {}

  /** Adapts a row for the module of settlement banks. */
  private record Cells(Row row) implements BankRow.Fields {
    @Override
    public String text(String column) {
      return row.text(column);
    }

    @Override
    public TallystickException malformed(String column, String rule) {
      return row.malformed(column, rule);
    }
  }

  static List<Nostro> nostros(List<Row> rows) {
    BankTableRows table = new BankTableRows(USES);
    return rows.stream()
        .map(row -> table.nostro(new Cells(row), Money.scale(currency(row))))
        .toList();
  }

  /** Warnings about rows of {@code nostros} that rely on a default. */
  public static List<String> warnings(List<Row> nostros) {
    return nostros.stream().flatMap(row -> BankTableRows.warnings(row::text).stream()).toList();
  }

  static List<Instruction> instructions(List<Row> rows) {
    BankTableRows table = new BankTableRows(USES);
    for (Row row : rows) {
      row.member("member");
      currency(row);
    }
    return rows.stream().map(row -> table.instruction(new Cells(row))).toList();
  }

  private static String currency(Row row) {
    return row.currency("currency", row.required("currency").toUpperCase(Locale.ROOT));
  }
}
