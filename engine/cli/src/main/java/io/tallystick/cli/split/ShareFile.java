package io.tallystick.cli.split;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.bulk.FileNotes;
import io.tallystick.cli.format.Quantities;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/** Reads the shares of a split from a table of weights, or from a register of holders. */
public final class ShareFile {
  /** The shares are held in memory. */
  private static final int ROWS_MAX = 1_000_000;

  private static final String ACCOUNT = "account";
  private static final String OWNER = "owner";

  private ShareFile() {}

  /**
   * Reads all rows, or fails: a skipped row would raise the shares of all others.
   *
   * @param payTo for a register, the payee of each row, with {@code {owner}} or {@code {account}};
   *     null for a table of weights
   * @param notes receives what was guessed about the file or skipped
   */
  public static List<Share> read(
      Path file, String payTo, ReadOptions options, Consumer<String> notes) throws IOException {
    String weight = payTo == null ? "weight" : "balance";
    // With a scale of 0, 600.000 is refused as ambiguous instead of being read as 600.
    List<Column> columns = new ArrayList<>(List.of(Column.name(ACCOUNT), Column.amount(weight, 0)));
    if (payTo != null) {
      columns.add(Column.name(OWNER));
      columns.add(Column.amount("holds", 0).optional().harmless());
    }
    try (TableReader table = TableReader.open(file, columns, options)) {
      if (table.summary().rows() > ROWS_MAX) {
        throw TallystickException.of(
            ErrorKind.TOO_LARGE,
            "rows_too_many",
            "A split has at most " + Quantities.count(ROWS_MAX) + " shares; divide " + file + ".");
      }
      new FileNotes(file.toString(), table.summary()).sentences().forEach(notes);
      List<Share> shares = new ArrayList<>();
      Map<Integer, String> labelled = new LinkedHashMap<>();
      for (Row row = table.next(); row != null; row = table.next()) {
        String place = file + ", line " + row.line();
        if (row.readsLikeTotals(ACCOUNT)) {
          labelled.put(shares.size(), place);
        }
        shares.add(
            Share.of(
                place,
                payTo == null ? row.required(ACCOUNT) : payee(place, payTo, row, notes),
                row.required(weight)));
      }
      refuseTotals(shares, labelled);
      return shares;
    }
  }

  /**
   * "Total" is a valid name, and such a row would halve all other shares.
   *
   * @param labelled the places of rows whose account reads like a label of totals, by index
   */
  private static void refuseTotals(List<Share> shares, Map<Integer, String> labelled) {
    BigDecimal all = shares.stream().map(Share::weight).reduce(BigDecimal.ZERO, BigDecimal::add);
    BigDecimal above = BigDecimal.ZERO;
    for (int at = 0; at < shares.size(); at++) {
      BigDecimal weight = shares.get(at).weight();
      if (labelled.containsKey(at)
          && (isAbout(weight, above) || isAbout(weight, all.subtract(weight)))) {
        throw Share.malformed(
            labelled.get(at)
                + ": \""
                + shares.get(at).account()
                + "\" seems to be a line of totals. Remove it; if it is a payee, write the account's internal id.");
      }
      above = above.add(weight);
    }
  }

  /** Within 1 %, since a spreadsheet adds up weights before it rounds them. */
  private static boolean isAbout(BigDecimal weight, BigDecimal sum) {
    return weight.subtract(sum).abs().compareTo(sum.movePointLeft(2)) < 0;
  }

  private static String payee(String place, String payTo, Row row, Consumer<String> notes) {
    String account = row.required(ACCOUNT);
    String owner = row.text(OWNER);
    if (owner.isEmpty() && payTo.contains("{owner}")) {
      // An empty cell means the operator, unless it was emptied by accident.
      if (account.startsWith("@") && !account.startsWith("@/")) {
        throw Share.malformed(place + ": enter the owner of " + account + ".");
      }
      notes.accept(place + ": " + account + " has no owner, so its share goes to the operator");
    }
    return payTo.replace("{owner}", owner).replace("{account}", account);
  }
}
