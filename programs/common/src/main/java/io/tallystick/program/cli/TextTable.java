package io.tallystick.program.cli;

import io.tallystick.base.TerminalText;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.regex.Pattern;

/** A table as text, with numbers aligned to the right. */
public final class TextTable {
  private static final String GAP = "  ";
  private static final Pattern NUMBER = Pattern.compile("-?[0-9.,]*( [A-Z]{3})?");

  private final List<String[]> rows = new ArrayList<>();

  public TextTable(String... titles) {
    rows.add(titles);
  }

  /** Adds a row, with control characters escaped. */
  public void row(String... cells) {
    rows.add(Arrays.stream(cells).map(TerminalText::of).toArray(String[]::new));
  }

  /** The titles, then all rows. */
  public List<List<String>> rows() {
    return rows.stream().map(List::of).toList();
  }

  public void print(PrintWriter out) {
    int[] widths = new int[rows.get(0).length];
    for (String[] row : rows) {
      for (int column = 0; column < row.length; column++) {
        widths[column] = Math.max(widths[column], row[column].length());
      }
    }
    // Once for each column, since a table may have 100,000 rows.
    boolean[] numbers = new boolean[widths.length];
    for (int column = 0; column < numbers.length; column++) {
      numbers[column] = isNumber(column);
    }
    for (String[] row : rows) {
      StringBuilder line = new StringBuilder();
      for (int column = 0; column < row.length; column++) {
        String space = " ".repeat(widths[column] - row[column].length());
        line.append(column == 0 ? "" : GAP);
        line.append(numbers[column] ? space + row[column] : row[column] + space);
      }
      out.println(line.toString().stripTrailing());
    }
  }

  /** Whether a column holds nothing but numbers, or amounts with their currency. */
  public boolean isNumber(int column) {
    return rows.size() > 1
        && rows.stream().skip(1).allMatch(row -> NUMBER.matcher(row[column]).matches());
  }
}
