package io.tallystick.cards.scheme.table;

import io.tallystick.program.ledger.KeyedIds;
import java.nio.charset.StandardCharsets;
import java.time.LocalDate;
import java.util.HexFormat;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Canonical text of a table: CSV with LF, columns in a fixed order, rows sorted. It does not depend
 * on the program, order or encoding of the loaded file.
 */
final class Plain {
  private Plain() {}

  static String of(LocalDate validFrom) {
    return validFrom.equals(LocalDate.EPOCH) ? "" : validFrom.toString();
  }

  /** With the first columns of the table. */
  static String table(TableName name, int columns, Stream<String[]> rows) {
    String header = String.join(",", name.columns().subList(0, columns)) + '\n';
    return header
        + rows.map(texts -> List.of(texts).subList(0, columns))
            .map(texts -> texts.stream().map(Plain::quoted).collect(Collectors.joining(",")))
            .sorted()
            .map(line -> line + '\n')
            .collect(Collectors.joining());
  }

  private static String quoted(String text) {
    boolean isPlain = text.chars().noneMatch(c -> ",\"\n\r".indexOf(c) >= 0);
    return isPlain ? text : '"' + text.replace("\"", "\"\"") + '"';
  }

  /** A text's version. */
  static String sha256(String text) {
    return HexFormat.of()
        .formatHex(KeyedIds.sha256().digest(text.getBytes(StandardCharsets.UTF_8)));
  }
}
