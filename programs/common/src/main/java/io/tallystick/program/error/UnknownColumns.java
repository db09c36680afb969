package io.tallystick.program.error;

import java.util.List;

/** An absent column has a default, so an unknown column of a table may be a misspelt one. */
public final class UnknownColumns {
  private UnknownColumns() {}

  /**
   * @throws io.tallystick.base.TallystickException {@code table_column_unknown} if there are any
   */
  public static void refuse(List<String> unknown, String table, List<String> known) {
    if (!unknown.isEmpty()) {
      throw ProgramError.TABLE_COLUMN_UNKNOWN.error(
          "rename or remove the unknown %s '%s'. The columns of %s are %s"
              .formatted(
                  unknown.size() == 1 ? "column" : "columns",
                  String.join("', '", unknown),
                  table,
                  String.join(", ", known)));
    }
  }
}
