package io.tallystick.program.console;

import java.text.Normalizer;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.regex.Pattern;

/** Compares texts as people search for them: without regard to case and accents. */
public final class SearchText {
  private static final Pattern MARKS = Pattern.compile("\\p{M}+");

  /** Letters that Unicode does not decompose. */
  private static final Map<String, String> LETTERS =
      Map.of(
          "ß", "ss", "ø", "o", "æ", "ae", "œ", "oe", "ł", "l", "đ", "d", "ı", "i", "ð", "d", "þ",
          "th");

  /**
   * Digits, also in groups with any punctuation between them: more than the first eight, which a
   * card number may show.
   */
  private static final Pattern LONG_NUMBER = Pattern.compile("[0-9](?:[^\\p{L}0-9]*[0-9]){8}");

  private final List<String> words;

  public SearchText(String text) {
    this.words = List.of(fold(text).strip().split("\\s+"));
  }

  /**
   * The title of a search's page. Browsers keep titles in their history, so it omits a text that
   * may be a card number.
   */
  public static String title(String query) {
    return query.isEmpty() || LONG_NUMBER.matcher(fold(query)).find()
        ? "Search"
        : "Search: " + query;
  }

  /** Whether each word occurs in one of the texts. */
  public boolean isIn(String... texts) {
    String all = fold(String.join("\n", texts));
    return words.stream().allMatch(all::contains);
  }

  static String fold(String text) {
    if (text.chars().allMatch(one -> one <= Byte.MAX_VALUE)) {
      return text.toLowerCase(Locale.ROOT);
    }
    String folded =
        MARKS
            .matcher(Normalizer.normalize(text, Normalizer.Form.NFKD))
            .replaceAll("")
            .toLowerCase(Locale.ROOT);
    for (Map.Entry<String, String> letter : LETTERS.entrySet()) {
      folded = folded.replace(letter.getKey(), letter.getValue());
    }
    return folded;
  }
}
