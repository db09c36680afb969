package io.tallystick.nostro.table;

import io.tallystick.nostro.table.BankRow.Fields;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import io.tallystick.program.calendar.TimeText;
import java.time.DateTimeException;
import java.time.LocalTime;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.StringJoiner;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/** Reads and writes the optional columns of {@code nostros} that hold {@link StatementHabits}. */
public final class HabitColumns {
  public static final String STATEMENTS = "statements";
  public static final String DUE = "statement_due";

  private static final String SEPARATE = "separate";
  private static final String CUMULATIVE = "cumulative";
  private static final String SKIPS_NUMBERS = "skips-numbers";
  private static final String SKIPS_DAYS = "skips-days";
  private static final Pattern WORD = Pattern.compile("[^\\h\\v]+");

  private HabitColumns() {}

  static StatementHabits read(Fields fields) {
    List<String> words =
        WORD.matcher(fields.text(STATEMENTS).toLowerCase(Locale.ROOT))
            .results()
            .map(MatchResult::group)
            .toList();
    for (String word : words) {
      if (!List.of(SEPARATE, CUMULATIVE, SKIPS_NUMBERS, SKIPS_DAYS).contains(word)) {
        throw fields.malformed(
            STATEMENTS,
            "\"%s\" is unknown: use separate, cumulative, skips-numbers or skips-days, with blanks between them"
                .formatted(word));
      }
    }
    if (words.contains(SEPARATE) && words.contains(CUMULATIVE)) {
      throw fields.malformed(
          STATEMENTS,
          "separate contradicts cumulative: keep cumulative if each statement repeats the day's earlier entries, otherwise separate");
    }
    Optional<LocalTime> due = due(fields);
    if (words.contains(SKIPS_DAYS) && due.isPresent()) {
      throw fields.malformed(
          DUE,
          "it expects a statement for every business day, which contradicts skips-days: remove one of them");
    }
    Coverage coverage =
        words.contains(SEPARATE)
            ? Coverage.SEPARATE
            : words.contains(CUMULATIVE) ? Coverage.CUMULATIVE : Coverage.UNKNOWN;
    return new StatementHabits(
        coverage, words.contains(SKIPS_NUMBERS), words.contains(SKIPS_DAYS), due);
  }

  private static Optional<LocalTime> due(Fields fields) {
    String text = fields.text(DUE);
    try {
      return text.isEmpty() ? Optional.empty() : Optional.of(TimeText.time(text));
    } catch (DateTimeException e) {
      throw fields.malformed(
          DUE,
          "a time from 00:00 to 23:59 in the account's zone, such as 08:00, or empty for no schedule");
    }
  }

  /** The cell of {@link #STATEMENTS}, with its words in a fixed order. */
  public static String statementsText(StatementHabits habits) {
    StringJoiner words = new StringJoiner(" ");
    if (habits.coverage() != Coverage.UNKNOWN) {
      words.add(habits.coverage() == Coverage.SEPARATE ? SEPARATE : CUMULATIVE);
    }
    if (habits.skipsNumbers()) {
      words.add(SKIPS_NUMBERS);
    }
    if (habits.skipsDays()) {
      words.add(SKIPS_DAYS);
    }
    return words.toString();
  }

  /** The cell of {@link #DUE}; empty without a schedule. */
  public static String dueText(StatementHabits habits) {
    return habits.due().map(LocalTime::toString).orElse("");
  }
}
