package io.tallystick.cli.format;

import io.tallystick.base.TerminalText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;

/** Text in aligned columns. Build it, then print it once. */
public final class Table {
  private static final String GAP = "  ";

  private final List<String[]> rows = new ArrayList<>();
  private final boolean[] right;
  private final boolean titled;

  private Table(boolean[] right, boolean titled) {
    this.right = right;
    this.titled = titled;
  }

  /** A table with column titles; a title that starts with {@code >} right-aligns its column. */
  public static Table titled(String... titles) {
    boolean[] right = new boolean[titles.length];
    String[] row = new String[titles.length];
    for (int i = 0; i < titles.length; i++) {
      right[i] = titles[i].startsWith(">");
      row[i] = right[i] ? titles[i].substring(1) : titles[i];
    }
    Table table = new Table(right, true);
    table.rows.add(row);
    return table;
  }

  /** Two columns without titles: name and value. */
  public static Table facts() {
    return new Table(new boolean[2], false);
  }

  /** Adds a row; null counts as empty, and control characters are replaced. */
  public Table row(Object... cells) {
    String[] row = new String[right.length];
    for (int i = 0; i < row.length; i++) {
      row[i] = i < cells.length && cells[i] != null ? TerminalText.of(cells[i].toString()) : "";
    }
    rows.add(row);
    return this;
  }

  /** Adds a name and value, unless the value is null or empty. */
  public Table fact(String name, Object value) {
    return value == null || value.toString().isEmpty() ? this : row(name, value);
  }

  /** Whether the table has no rows. */
  public boolean isEmpty() {
    return rows.size() == (titled ? 1 : 0);
  }

  public void print(PrintWriter out) {
    int[] widths = new int[right.length];
    for (String[] row : rows) {
      for (int i = 0; i < row.length; i++) {
        widths[i] = Math.max(widths[i], width(row[i]));
      }
    }
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int i = 0; i < row.length; i++) {
        String pad = " ".repeat(widths[i] - width(row[i]));
        line.append(i == 0 ? "" : GAP).append(right[i] ? pad + row[i] : row[i] + pad);
      }
      out.println(line.toString().stripTrailing());
    }
  }

  private static int width(String cell) {
    return cell.codePointCount(0, cell.length());
  }
}
