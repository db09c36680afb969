package io.tallystick.tables;

import java.util.List;

/**
 * Skipped lines of one kind.
 *
 * @param count number of lines
 * @param names how the first {@link TableLimits#NAMES_MAX} of them start
 */
public record SkippedLines(long count, List<String> names) {
  public SkippedLines {
    names = List.copyOf(names);
  }
}
