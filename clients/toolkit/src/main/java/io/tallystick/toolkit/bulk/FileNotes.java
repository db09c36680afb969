package io.tallystick.toolkit.bulk;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.tables.SkippedLines;
import io.tallystick.tables.TableSummary;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.format.Quantities;
import java.util.ArrayList;
import java.util.List;

/** Reports the format of an imported file, and which parts were skipped. */
public final class FileNotes {
  private final String file;
  private final TableSummary found;

  public FileNotes(String file, TableSummary found) {
    this.file = file;
    this.found = found;
  }

  /**
   * For files that book something: a filter may select the rows to pay, or be left over from
   * reading them.
   *
   * @param lines those of the first hidden rows
   * @throws io.tallystick.base.TallystickException {@code rows_hidden}
   */
  public void refuseHiddenRows(List<Long> lines) {
    if (found.hiddenRows() > 0) {
      long more = found.hiddenRows() - lines.size();
      throw ToolkitError.ROWS_HIDDEN.error(
          file
              + ": sheet \""
              + found.sheet()
              + "\" has hidden or filtered rows: "
              + String.join(", ", lines.stream().map(line -> "row " + line).toList())
              + (more > 0 ? " and " + Quantities.count(more) + " more" : "")
              + ". No row of it was sent. Unhide the rows to include them, or delete them.");
    }
  }

  /** The notes as sentences; none for a clean file. */
  public List<String> sentences() {
    List<String> sentences = new ArrayList<>();
    addLeftOut(sentences, "above the column names", found.titles());
    if (found.emptyRows() > 0) {
      add(sentences, "skipped empty rows: " + Quantities.count(found.emptyRows()));
    }
    if (found.hiddenRows() > 0) {
      String count = Quantities.count(found.hiddenRows());
      add(sentences, "included rows hidden in the spreadsheet, for example by a filter: " + count);
    }
    addLeftOut(sentences, "of totals at the end", found.totals());
    if (!found.unknownColumns().isEmpty()) {
      add(sentences, "skipped columns: " + quoted(found.unknownColumns()));
    }
    if (!found.otherSheets().isEmpty()) {
      add(sentences, "read sheet \"" + found.sheet() + "\", not " + quoted(found.otherSheets()));
    }
    return sentences;
  }

  void writeTo(ObjectNode json) {
    if (found.sheet().isEmpty()) {
      json.put("encoding", found.encoding());
      json.put("separator", found.separator());
    } else {
      json.put("sheet", found.sheet()).put("hidden_rows", found.hiddenRows());
      found.otherSheets().forEach(json.putArray("other_sheets")::add);
    }
    json.put("header_line", found.headerLine());
    json.put("titles", found.titles().count());
    json.put("empty_rows", found.emptyRows());
    json.put("totals", found.totals().count());
    found.unknownColumns().forEach(json.putArray("unknown_columns")::add);
  }

  private void addLeftOut(List<String> sentences, String where, SkippedLines lines) {
    if (lines.count() > 0) {
      String count = Quantities.count(lines.count());
      add(sentences, "skipped lines " + where + ": " + count + ", " + quoted(lines.names()));
    }
  }

  private void add(List<String> sentences, String words) {
    sentences.add(file + ": " + words);
  }

  private static String quoted(List<String> names) {
    return "\"" + String.join("\", \"", names) + "\"";
  }
}
