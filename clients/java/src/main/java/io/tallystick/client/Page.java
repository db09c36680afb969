package io.tallystick.client;

import java.util.ArrayList;
import java.util.List;

/**
 * One response of a paginated list.
 *
 * @param rows may be empty although further pages follow
 * @param cursor of the next page; empty on the last one
 */
public record Page<T>(List<T> rows, String cursor) {
  public boolean isLast() {
    return cursor.isEmpty();
  }

  /**
   * Reads a page without a tree of the response.
   *
   * @param list field with the rows
   */
  static <T> JsonStream.Reader<Page<T>> reader(String list, JsonStream.Reader<T> row) {
    return json -> {
      List<T> rows = new ArrayList<>();
      StringBuilder cursor = new StringBuilder();
      JsonStream.fields(
          json,
          name -> {
            if (name.equals(list)) {
              JsonStream.elements(json, () -> rows.add(row.read(json)));
            } else if (name.equals("cursor")) {
              cursor.append(json.getText());
            }
          });
      return new Page<>(rows, cursor.toString());
    };
  }

  static JsonStream.Reader<Page<SettledTransfer>> ofTransfers(String list, ListedIds ids) {
    return reader(list, json -> SettledTransferReader.read(json, ids));
  }
}
