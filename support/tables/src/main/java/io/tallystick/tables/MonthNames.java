package io.tallystick.tables;

import java.time.Month;
import java.time.format.TextStyle;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/** Names and abbreviations of months, in languages whose names do not conflict. */
final class MonthNames {
  private static final List<Locale> LANGUAGES =
      List.of(
          Locale.ENGLISH,
          Locale.GERMAN,
          Locale.FRENCH,
          Locale.ITALIAN,
          Locale.forLanguageTag("es"),
          Locale.forLanguageTag("nl"),
          Locale.forLanguageTag("pt"));
  private static final List<TextStyle> STYLES =
      List.of(
          TextStyle.FULL, TextStyle.SHORT, TextStyle.FULL_STANDALONE, TextStyle.SHORT_STANDALONE);

  private static final Map<String, Integer> NUMBERS = numbers();

  private MonthNames() {}

  /** 1 to 12, or 0 if the word is not a month. */
  static int number(String name) {
    return NUMBERS.getOrDefault(folded(name), 0);
  }

  private static Map<String, Integer> numbers() {
    Map<String, Integer> numbers = new HashMap<>(Map.of("sept", Month.SEPTEMBER.getValue()));
    for (Locale language : LANGUAGES) {
      for (Month month : Month.values()) {
        for (TextStyle style : STYLES) {
          numbers.put(folded(month.getDisplayName(style, language)), month.getValue());
        }
      }
    }
    return Map.copyOf(numbers);
  }

  private static String folded(String name) {
    return Spaces.composed(name).toLowerCase(Locale.ROOT).replace(".", "");
  }
}
