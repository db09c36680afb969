package io.tallystick.tables;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.IntStream;

/**
 * The header row, matched with the columns that a program reads.
 *
 * <p>Only letters and digits of names are compared, so {@code Debit account}, {@code debit-account}
 * and {@code DEBIT_ACCOUNT} are the same. A column's own name takes precedence over its synonyms.
 */
final class Header {
  /** Position of a column that the file does not have. */
  static final int ABSENT = -1;

  private static final int CHARS_FOR_TWO_SLIPS = 8;
  private static final int CHARS_FOR_ONE_SLIP = 4;

  private final List<Column> columns;
  private final List<String> names;
  private final int[] places;
  private final List<String> problems = new ArrayList<>();
  private final List<String> unknown = new ArrayList<>();
  private final int[] unnamed;

  Header(List<Column> columns, RawRow row) {
    this.columns = columns;
    this.names = new ArrayList<>(row.cells());
    for (int i = 0; i < row.cells(); i++) {
      names.add(Spaces.strip(row.cell(i)));
    }
    while (!names.isEmpty() && names.get(names.size() - 1).isEmpty()) {
      names.remove(names.size() - 1);
    }
    List<String> folded = names.stream().map(Header::folded).toList();
    this.places = new int[columns.size()];
    Arrays.fill(places, ABSENT);
    for (int i = 0; i < places.length; i++) {
      places[i] = find(columns.get(i), List.of(columns.get(i).name()), folded);
    }
    for (int i = 0; i < places.length; i++) {
      if (places[i] == ABSENT) {
        places[i] = find(columns.get(i), columns.get(i).synonyms(), folded);
      }
    }
    for (int i = 0; i < folded.size(); i++) {
      if (!names.get(i).isEmpty()) {
        noteUnknown(i, folded.get(i));
      }
    }
    this.unnamed =
        IntStream.range(0, names.size()).filter(place -> names.get(place).isEmpty()).toArray();
  }

  /** Number of the program's columns found. */
  int found() {
    return (int) Arrays.stream(places).filter(place -> place != ABSENT).count();
  }

  /** Whether all required columns, and at least one column, are present. */
  boolean isWhole() {
    return found() > 0 && missing().isEmpty();
  }

  /** Required columns that are missing. */
  List<String> missing() {
    List<String> missing = new ArrayList<>();
    for (int i = 0; i < places.length; i++) {
      if (columns.get(i).isRequired() && places[i] == ABSENT) {
        missing.add(columns.get(i).name());
      }
    }
    return missing;
  }

  /** Ambiguous column names, as messages. */
  List<String> problems() {
    return problems;
  }

  /** Names of columns that the program does not read. */
  List<String> unknown() {
    return unknown;
  }

  /** Positions of unnamed columns before the last named one. */
  int[] unnamed() {
    return unnamed;
  }

  /** Position of a declared column, from 0, or {@link #ABSENT}. */
  int place(int column) {
    return places[column];
  }

  /** Number of columns up to the last named one. */
  int width() {
    return names.size();
  }

  private boolean isTaken(int place) {
    return Arrays.stream(places).anyMatch(taken -> taken == place);
  }

  /** Position of the only column with one of these names, unless another declared column has it. */
  private int find(Column column, List<String> wanted, List<String> folded) {
    List<String> foldedWanted = wanted.stream().map(Header::folded).toList();
    if (column.isHarmless()) {
      return foldedWanted.stream()
          .map(folded::indexOf)
          .filter(place -> place != ABSENT && !isTaken(place))
          .findFirst()
          .orElse(ABSENT);
    }
    int place = ABSENT;
    for (int i = 0; i < folded.size(); i++) {
      if (!foldedWanted.contains(folded.get(i)) || isTaken(i)) {
        continue;
      }
      if (place != ABSENT) {
        problems.add(
            "'"
                + names.get(place)
                + "' and '"
                + names.get(i)
                + "' both match '"
                + column.name()
                + "': rename one of them");
      }
      place = i;
    }
    return place;
  }

  private void noteUnknown(int place, String folded) {
    if (isTaken(place)) {
      return;
    }
    String name = names.get(place);
    unknown.add(Refusal.shortened(name));
    for (int i = 0; i < places.length; i++) {
      String lacking = folded(columns.get(i).name());
      if (places[i] == ABSENT && !columns.get(i).isHarmless() && isNearly(folded, lacking)) {
        problems.add(
            "'"
                + Refusal.shortened(name)
                + "' resembles '"
                + columns.get(i).name()
                + "': correct the name, or choose a clearly different one");
      }
    }
  }

  private static boolean isNearly(String name, String known) {
    int slips =
        known.length() >= CHARS_FOR_TWO_SLIPS ? 2 : known.length() >= CHARS_FOR_ONE_SLIP ? 1 : 0;
    return slips > 0 && TypingErrors.between(name, known, slips) <= slips;
  }

  private static String folded(String name) {
    StringBuilder folded = new StringBuilder(name.length());
    Spaces.composed(Spaces.plain(name))
        .codePoints()
        .filter(Character::isLetterOrDigit)
        .forEach(folded::appendCodePoint);
    return folded.toString().toLowerCase(Locale.ROOT);
  }
}
