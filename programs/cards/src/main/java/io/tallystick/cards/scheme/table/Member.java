package io.tallystick.cards.scheme.table;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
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
 * @param hasSwitched false only in a table that a release up to 0.8 stored without {@code
 *     forwarded}: its host may still expect rebuilt messages
 */
public record Member(
    String code,
    String name,
    String bic,
    SortedSet<String> currencies,
    boolean left,
    Optional<String> arnDigits,
    boolean hasSwitched) {
  /**
   * Marks the members that have switched in the stored text, where an acceptor of 0.8 reads it too.
   * A file need not have this column.
   */
  private static final String MESSAGES = "messages";

  private static final String FORWARDED = "forwarded";

  /** No column, so only {@link #stored} can set it. */
  private static final String NOT_SWITCHED = "not switched";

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
    if (!List.of("", FORWARDED).contains(row.text(MESSAGES).toLowerCase(Locale.ROOT))) {
      throw row.malformed(
          MESSAGES,
          "messages are always forwarded, never rebuilt: remove this column once every issuer's host follows docs/cards/specification/issuers.md");
    }
    return new Member(
        row.member("member"),
        row.text("name"),
        bic,
        currencies,
        !state.isEmpty(),
        arnDigits,
        !row.texts().containsKey(NOT_SWITCHED));
  }

  /** A row of the stored text. Unlike a row of a file, it has switched only if it says so. */
  static Row stored(Row row) {
    Map<String, String> texts = new HashMap<>(row.texts());
    if (!row.text(MESSAGES).equals(FORWARDED)) {
      texts.put(NOT_SWITCHED, "");
    }
    return new Row(row.file(), row.line(), Map.copyOf(texts));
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
      hasSwitched ? FORWARDED : ""
    };
  }
}
