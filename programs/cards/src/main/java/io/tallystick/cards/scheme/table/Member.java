package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeSet;
import java.util.function.BinaryOperator;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A member of the network.
 *
 * @param code short name, as in accounts and files
 * @param name full name
 * @param bic of its bank for settlement, 8 or 11 characters; may be empty
 * @param currencies in which it clears
 * @param left whether it has left the scheme; its open windows still settle
 * @param arnDigits six digits for its ARNs in place of those of its BINs; see {@link ArnDigits}
 * @param forwards whether it has chosen forwarded messages for all its links
 */
public record Member(
    String code,
    String name,
    String bic,
    SortedSet<String> currencies,
    boolean left,
    Optional<String> arnDigits,
    boolean forwards) {
  private static final String FORWARDED = "forwarded";
  private static final String LEFT = "left";

  private static final Pattern BIC =
      Pattern.compile("[A-Z0-9]{4}[A-Z]{2}[A-Z0-9]{2}([A-Z0-9]{3})?");

  private static final Pattern ARN_DIGITS = Pattern.compile("[0-9]{6}");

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
    Optional<String> arnDigits =
        Optional.of(row.text("arn_digits")).filter(text -> !text.isEmpty());
    if (arnDigits.isPresent() && !ARN_DIGITS.matcher(arnDigits.get()).matches()) {
      throw row.malformed("arn_digits", "empty, or 6 digits, with the zeros in front");
    }
    String messages = row.text("messages").toLowerCase(Locale.ROOT);
    if (!List.of("", "rebuilt", FORWARDED).contains(messages)) {
      throw row.malformed("messages", "forwarded, rebuilt, or empty for rebuilt");
    }
    return new Member(
        row.member("member"),
        row.text("name"),
        bic,
        currencies,
        !state.isEmpty(),
        arnDigits,
        messages.equals(FORWARDED));
  }

  /** The names of some kinds of accounts, of these members in all their currencies. */
  @SafeVarargs
  public static List<String> accounts(Collection<Member> members, BinaryOperator<String>... kinds) {
    List<String> names = new ArrayList<>();
    for (Member member : members) {
      for (BinaryOperator<String> kind : kinds) {
        member.currencies.forEach(currency -> names.add(kind.apply(member.code, currency)));
      }
    }
    return names;
  }

  /** The currencies that at least two of these members clear: it takes two for a record. */
  static SortedSet<String> sharedCurrencies(Stream<Member> members) {
    Set<String> seen = new HashSet<>();
    return members
        .flatMap(member -> member.currencies.stream())
        .filter(currency -> !seen.add(currency))
        .collect(Collectors.toCollection(TreeSet::new));
  }

  /** The refusal of a fee that the network has no position to receive. */
  static TallystickException notOfNetwork(String fee, String currency) {
    return ClearingError.NETWORK_CURRENCY_MISSING.error(
        "%s %2$s, which NETWORK does not clear: add %2$s to the currencies of NETWORK in the table of members"
            .formatted(fee, currency));
  }

  String[] texts() {
    return new String[] {
      code,
      name,
      bic,
      String.join(" ", currencies),
      left ? LEFT : "",
      arnDigits.orElse(""),
      forwards ? FORWARDED : ""
    };
  }

  /** How many of the table's last columns are empty in its row, of those that may be left out. */
  int unusedColumns() {
    if (forwards) {
      return 0;
    }
    return arnDigits.isEmpty() ? 2 : 1;
  }
}
