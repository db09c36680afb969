package io.tallystick.fx.load;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.currency.Scales;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.util.List;
import java.util.Set;

/** The tables {@code nostros} and {@code settlement-instructions} of the desk. */
public final class BankTableFiles {
  private static final Set<Use> USES = Set.of(Use.FX);

  private BankTableFiles() {}

  /** Adapts a row for the module of settlement banks. */
  private record Cells(Row row) implements BankRow.Fields {
    @Override
    public String text(String column) {
      return row.text(column);
    }

    @Override
    public TallystickException malformed(String column, String rule) {
      return Lines.invalid(column, row.raw(column).strip(), rule);
    }
  }

  /**
   * Both tables. A missing one is empty.
   *
   * @param members names of all members
   */
  public static BankTables read(TableFiles files, Scales scales, Set<String> members)
      throws IOException {
    return new BankTables(nostros(files, scales), instructions(files, scales, members), members);
  }

  /** Warnings about rows of {@code nostros} that rely on a default. */
  public static List<String> warnings(TableFiles files, Scales scales) throws IOException {
    return files
        .readIfThere(
            TableFiles.NOSTROS,
            BankTableRows.nostroColumns(scales::of),
            row -> BankTableRows.warnings(row::text))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  private static List<Nostro> nostros(TableFiles files, Scales scales) throws IOException {
    BankTableRows table = new BankTableRows(USES);
    return files.readIfThere(
        TableFiles.NOSTROS,
        BankTableRows.nostroColumns(scales::of),
        row -> table.nostro(new Cells(row), scales.of(row.required("currency"))));
  }

  private static List<Instruction> instructions(
      TableFiles files, Scales scales, Set<String> members) throws IOException {
    BankTableRows table = new BankTableRows(USES);
    return files.readIfThere(
        TableFiles.INSTRUCTIONS,
        BankTableRows.instructionColumns(),
        row -> {
          // Refuses unknown currencies, whose instructions would never apply.
          scales.of(row.required("currency"));
          Instruction instruction = table.instruction(new Cells(row));
          if (!members.contains(instruction.member())) {
            throw Lines.invalid(
                "member", row.text("member"), files.fileName("members") + " has no such member");
          }
          return instruction;
        });
  }
}
