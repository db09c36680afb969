package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.file.Kind;
import java.util.Arrays;
import java.util.Optional;
import java.util.Set;

/** The classes of the first two digits of element 3. */
public enum ProcessingCode {
  /** Purchase, pre-authorisation, cashback, account funding, quasi-cash, and unique transaction. */
  DEBIT(Kind.SALE, Set.of("00", "03", "09", "10", "11", "18")),
  /** At a machine, and over the counter. */
  CASH_DEBIT(Kind.CASH, Set.of("01", "17")),
  /** Refund, original credit, and payment. */
  CREDIT(Kind.REFUND, Set.of("20", "26", "28")),
  /** Available funds, and balance. It counts as a sale of 0, whatever element 4 has. */
  ENQUIRY(Kind.SALE, Set.of("30", "31"));

  private final Kind kind;

  @SuppressWarnings("ImmutableEnumChecker") // Set.of is immutable.
  private final Set<String> codes;

  ProcessingCode(Kind kind, Set<String> codes) {
    this.kind = kind;
    this.codes = codes;
  }

  /** Empty for an unknown code. */
  public static Optional<ProcessingCode> of(String element) {
    return Arrays.stream(values()).filter(one -> one.includes(element)).findFirst();
  }

  /** Whether a kept card's message may have it. */
  public static boolean isBasic(String element) {
    return element.startsWith("00") || element.startsWith("01") || element.startsWith("20");
  }

  /** Whether element 3 or element 25 marks a pre-authorisation. */
  public static boolean isPreAuthorisation(String element, String condition) {
    return element.startsWith("03") || condition.equals("06");
  }

  public static boolean hasCashback(String element) {
    return element.startsWith("09");
  }

  public boolean includes(String element) {
    return element.length() >= 2 && codes.contains(element.substring(0, 2));
  }

  public Kind kind() {
    return kind;
  }
}
