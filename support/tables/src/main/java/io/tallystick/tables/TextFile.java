package io.tallystick.tables;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

/** A table in a text file with a given encoding, and its detected separator. */
final class TextFile implements TableFile {
  private static final String SEPARATOR_LINE = "sep=";
  private static final List<Character> SEPARATORS = List.of(',', ';', '\t', '|');

  private final Path path;
  private final Encoding encoding;
  private final char separator;
  private final FoundHeader header;

  private TextFile(Path path, Encoding encoding, char separator, FoundHeader header) {
    this.path = path;
    this.encoding = encoding;
    this.separator = separator;
    this.header = header;
  }

  /** Chooses the separator that yields the most column names in the first rows. */
  static TextFile of(Path path, Encoding encoding, List<Column> columns, Character given)
      throws IOException {
    Character stated = given == null ? stated(path, encoding) : given;
    TextFile best = null;
    for (char separator : stated == null ? SEPARATORS : List.of(stated)) {
      try (RowSource rows = open(path, encoding, separator)) {
        FoundHeader header = FoundHeader.in(rows, columns);
        if (best == null || header.isBetterThan(best.header)) {
          best = new TextFile(path, encoding, separator, header);
        }
        if (header.isWhole()) {
          break;
        }
      }
    }
    return best;
  }

  /** The separator from a first line {@code sep=;}, or null. */
  private static Character stated(Path path, Encoding encoding) throws IOException {
    try (RowSource rows = open(path, encoding, SEPARATORS.get(0))) {
      RawRow first = rows.next();
      return first != null && statesSeparator(first)
          ? Character.valueOf(first.text().charAt(SEPARATOR_LINE.length()))
          : null;
    }
  }

  /** Whether a row is the line that tells spreadsheets the separator. */
  static boolean statesSeparator(RawRow row) {
    return row.line() == 1
        && row.text().startsWith(SEPARATOR_LINE)
        && row.text().length() == SEPARATOR_LINE.length() + 1;
  }

  private static RowSource open(Path path, Encoding encoding, char separator) throws IOException {
    return new TextRows(encoding.open(path), encoding, separator);
  }

  @Override
  public RowSource open() throws IOException {
    return open(path, encoding, separator);
  }

  /** Does nothing: each pass has its own stream. */
  @Override
  public void close() {}

  @Override
  public FoundHeader header() {
    return header;
  }

  @Override
  public Form form() {
    return new Form(encoding.charset().name(), String.valueOf(separator), "", List.of());
  }
}
