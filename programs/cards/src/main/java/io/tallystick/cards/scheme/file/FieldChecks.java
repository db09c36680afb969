package io.tallystick.cards.scheme.file;

import io.tallystick.base.ErrorCode;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.TableError;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.Currency;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Collectors;

/** The checks that presentments and disputes share. It keeps the first error of one line. */
final class FieldChecks {
  /** The place of the ARN in both kinds of line. */
  private static final int ARN = 1;

  private static final Set<String> CURRENCIES =
      Currency.getAvailableCurrencies().stream()
          .map(Currency::getCurrencyCode)
          .collect(Collectors.toUnmodifiableSet());

  private final Line line;

  /** Empty if the line has none with 23 digits. */
  private final String arn;

  private Optional<Rejection> first = Optional.empty();

  FieldChecks(Line line) {
    this.line = line;
    this.arn = line.fields() > ARN && isArn(ARN) ? line.text(ARN) : "";
  }

  Optional<Rejection> rejection() {
    return first;
  }

  /** Returns whether the rule holds. */
  boolean check(boolean holds, String field, ErrorCode code, String rule) {
    if (!holds && first.isEmpty()) {
      first = Optional.of(new Rejection(line.number(), arn, field, code.code(), rule));
    }
    return holds;
  }

  boolean isArn(int place) {
    return line.length(place) == Tcf.ARN_DIGITS && line.isDigits(place);
  }

  /** For a field of digits. */
  boolean passesLuhn(int place) {
    return Luhn.holds(line.bytes(), line.start(place), line.end(place));
  }

  /** Empty if it is malformed. */
  String arn() {
    check(!arn.isEmpty(), "arn", ClearingError.ARN_MALFORMED, "23 digits");
    return arn;
  }

  void checkArnDigit() {
    check(
        !arn.isEmpty() && passesLuhn(ARN),
        "arn",
        ClearingError.ARN_CHECK_DIGIT,
        "the last digit is the Luhn digit of those before");
  }

  long amount(int place) {
    boolean digits =
        check(
            line.isDigits(place),
            "amount",
            TableError.AMOUNT_MALFORMED,
            "a whole number of minor units");
    long amount =
        digits && line.length(place) <= Field.AMOUNT.charactersMax() ? line.number(place) : 0;
    check(amount > 0, "amount", ClearingError.AMOUNT_OUT_OF_RANGE, "1 to " + Tcf.AMOUNT_MAX);
    return amount;
  }

  String currency(int place) {
    String currency = line.text(place);
    check(
        CURRENCIES.contains(currency),
        "currency",
        ProgramError.CURRENCY_UNKNOWN,
        "three letters of ISO 4217");
    return currency;
  }

  /** Checks free text by the limit of a field, without allocation for ASCII. */
  void checkText(int place, Field field) {
    boolean isPrintableAscii = true;
    for (int at = line.start(place); at < line.end(place); at++) {
      isPrintableAscii &= line.bytes()[at] >= ' ' && line.bytes()[at] != 0x7F;
    }
    int characters = isPrintableAscii ? line.length(place) : decode(place, field.wireName());
    if (characters > field.charactersMax()) {
      check(
          false,
          field.wireName(),
          ClearingError.TEXT_TOO_LONG,
          "at most " + field.charactersMax() + " characters");
    }
  }

  /** Returns the number of code points. */
  private int decode(int place, String field) {
    ByteBuffer bytes = ByteBuffer.wrap(line.bytes(), line.start(place), line.length(place));
    try {
      // A new decoder reports malformed input, which a String would silently replace.
      String text = StandardCharsets.UTF_8.newDecoder().decode(bytes).toString();
      refuseControl(text.chars().anyMatch(Character::isISOControl), field);
      return text.codePointCount(0, text.length());
    } catch (CharacterCodingException e) {
      // A control character before the first byte outside ASCII is the first error.
      refuseControl(
          line.text(place).chars().takeWhile(c -> c < 0x80).anyMatch(Character::isISOControl),
          field);
      check(
          false,
          field,
          ClearingError.TEXT_NOT_UTF8,
          "UTF-8: the text was saved in another encoding");
      return 0;
    }
  }

  void refuseControl(boolean hasControl, String field) {
    check(!hasControl, field, ClearingError.TEXT_CONTROL_CHARACTER, "no control characters");
  }
}
