package io.tallystick.cards.table;

import java.util.Arrays;
import java.util.Collections;
import java.util.Locale;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.regex.Pattern;

/**
 * A member of the network.
 *
 * @param code short name, as in accounts and files
 * @param name full name
 * @param bic of its bank for settlement, 8 or 11 characters; may be empty
 * @param currencies in which it clears
 * @param left whether it has left the scheme; its open windows still settle
 */
public record Member(
    String code, String name, String bic, SortedSet<String> currencies, boolean left) {
  private static final String LEFT = "left";

  private static final Pattern BIC =
      Pattern.compile("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");

  public Member {
    currencies = Collections.unmodifiableSortedSet(new TreeSet<>(currencies));
  }

  static Member of(Row row) {
    SortedSet<String> currencies = new TreeSet<>();
    Arrays.stream(row.required("currencies").toUpperCase(Locale.ROOT).split("[\\s,;]+"))
        .forEach(code -> currencies.add(row.currency("currencies", code)));
    String bic = row.text("bic").toUpperCase(Locale.ROOT);
    if (!bic.isEmpty() && !BIC.matcher(bic).matches()) {
      throw row.malformed("bic", "8 or 11 characters of ISO 9362");
    }
    String state = row.text("state").toLowerCase(Locale.ROOT);
    if (!state.isEmpty() && !state.equals(LEFT)) {
      throw row.malformed("state", "empty, or left");
    }
    return new Member(row.member("member"), row.text("name"), bic, currencies, !state.isEmpty());
  }

  String[] texts() {
    return new String[] {code, name, bic, String.join(" ", currencies), left ? LEFT : ""};
  }
}
