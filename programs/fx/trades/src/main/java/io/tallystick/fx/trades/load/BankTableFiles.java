package io.tallystick.fx.trades.load;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.BankRow;
import io.tallystick.nostro.table.BankTableRows;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.nostro.table.ReceiptTerms;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.currency.SwiftCurrency;
import io.tallystick.tables.Row;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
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
    Optional<String> ownBank = OwnBankTables.member(files);
    List<Nostro> nostros = nostros(files, scales, ownBank);
    List<Instruction> instructions = new ArrayList<>();
    // A bank receives on its nostro accounts, and a credit from its own BIC is its funding.
    ownBank.ifPresent(
        bank ->
            nostros.forEach(
                one ->
                    instructions.add(
                        new Instruction(
                            bank, one.currency(), one.ownBic(), one.bic(), one.account()))));
    instructions.addAll(instructions(files, scales, members));
    return new BankTables(nostros, instructions, members);
  }

  /** Warnings about rows of {@code nostros} that rely on a default. */
  public static List<String> warnings(TableFiles files, Scales scales) throws IOException {
    return files
        .readIfThere(
            TableFiles.NOSTROS,
            TableColumns.nostros(scales),
            row -> BankTableRows.warnings(row::text))
        .stream()
        .flatMap(List::stream)
        .toList();
  }

  /** The rules of a new table {@code nostros}, which stored ones need not follow. */
  static void checkNewNostros(TableFiles files, Scales scales) throws IOException {
    files.read(
        TableFiles.NOSTROS,
        TableColumns.nostros(scales),
        row -> {
          String currency = row.required("currency");
          if (!SwiftCurrency.hasCode(currency)) {
            throw Lines.invalid(
                "currency",
                currency,
                "a payment order can state only a currency of ISO 4217, or CNH: remove this row");
          }
          return currency;
        });
  }

  /** A further rule of a new table {@code nostros}, at a bank's own desk. */
  public static void requireShared(TableFiles files, Scales scales) throws IOException {
    files.read(
        TableFiles.NOSTROS,
        TableColumns.nostros(scales),
        row -> {
          if (row.text(TableColumns.SHARED).isEmpty()) {
            throw Lines.missing(
                TableColumns.SHARED,
                "state yes if your bank's other business uses this account too, or no if only this desk does");
          }
          return row;
        });
  }

  private static List<Nostro> nostros(TableFiles files, Scales scales, Optional<String> ownBank)
      throws IOException {
    BankTableRows table = new BankTableRows(USES);
    return files.readIfThere(
        TableFiles.NOSTROS,
        TableColumns.nostros(scales),
        row -> {
          int scale = scales.of(row.required("currency"));
          Nostro nostro = table.nostro(new Cells(row), scale);
          return ownBank.isEmpty() ? nostro : withOwnBankTerms(nostro, row, scale);
        });
  }

  private static Nostro withOwnBankTerms(Nostro nostro, Row row, int scale) {
    return nostro
        .withCreditLine(amount(row, TableColumns.CREDIT_LINE, scale))
        .withReceipts(
            new ReceiptTerms(
                isShared(row),
                !row.text(TableColumns.SHARED).isEmpty(),
                amount(row, TableColumns.CLAIM_TOLERANCE, scale)));
  }

  static boolean isShared(Row row) {
    String shared = row.text(TableColumns.SHARED);
    return switch (shared.toLowerCase(Locale.ROOT)) {
      case "yes", "true" -> true;
      case "no", "false", "" -> false;
      default -> throw Lines.invalid(TableColumns.SHARED, shared, "yes or no");
    };
  }

  /** In minor units; 0 for an empty cell. */
  static long amount(Row row, String column, int scale) {
    return row.text(column).isEmpty() ? 0 : MinorUnits.parse(row.text(column), scale, column);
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
