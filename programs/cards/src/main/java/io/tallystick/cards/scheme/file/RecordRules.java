package io.tallystick.cards.scheme.file;

import io.tallystick.base.ErrorCode;
import io.tallystick.cards.scheme.error.ClearingError;
import java.nio.charset.StandardCharsets;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Validates a single record, field by field, and reports the first error. Does not check whether
 * members, fees and originals exist.
 */
public final class RecordRules {
  /** The earliest time zone: a date is in the future until it has begun there. */
  private static final Duration EARLIEST_ZONE = Duration.ofHours(14);

  private static final int DATE_LENGTH = 10;
  private static final Set<String> COUNTRIES = Set.of(Locale.getISOCountries());

  private static final Field[] TEXTS = {
    Field.MERCHANT,
    Field.TERMINAL,
    Field.NAME,
    Field.CITY,
    Field.AUTHORISATION,
    Field.NETWORK_ID,
    Field.RRN,
    Field.PRODUCT,
    Field.TEXT
  };

  /** Fields that may contain the card number by mistake, but must not be masked. */
  private static final Field[] NUMBERS_OF_OTHERS = {Field.MERCHANT, Field.NETWORK_ID, Field.RRN};

  private static final Field[] FREE_TEXTS =
      Arrays.stream(Field.values()).filter(Field::isFreeText).toArray(Field[]::new);

  private final CardSeal seal;
  private final CardRanges ranges;
  private final LocalDate firstDay;
  private final LocalDate lastDay;

  /** The valid dates so far, by their text; parsing one costs as much as the rest of a record. */
  private final Map<String, LocalDate> dates = new HashMap<>();

  private Line line;
  private FieldChecks checks;

  /**
   * Creates the rules as of the time when the file was accepted, so that the same bytes always have
   * the same result. Card numbers are tokenised while parsing.
   */
  public RecordRules(CardSeal seal, CardRanges ranges, Instant taken) {
    this.ranges = ranges;
    this.seal = seal;
    this.firstDay = LocalDate.ofInstant(taken, ZoneOffset.UTC).minusDays(Tcf.AGE_DAYS_MAX);
    this.lastDay = LocalDate.ofInstant(taken.plus(EARLIEST_ZONE), ZoneOffset.UTC);
  }

  /** Validates a line that begins with {@code P|} or {@code D|}. */
  Judged judge(Line record) {
    if (record.isType('D')) {
      return DisputeFields.judge(record, ranges);
    }
    line = record;
    checks = new FieldChecks(record);
    if (record.fields() != Field.COUNT + 1) {
      check(
          false,
          Field.ARN,
          ClearingError.FIELD_COUNT,
          "a record has P and " + Field.COUNT + " fields after it");
      return checks.rejection().orElseThrow();
    }
    return read();
  }

  private Judged read() {
    String arn = arn();
    Optional<Kind> kind = Kind.NAMES.find(text(Field.KIND));
    check(kind.isPresent(), Field.KIND, ClearingError.KIND_UNKNOWN, Kind.NAMES.choices());
    check(text(Field.CYCLE).equals("first"), Field.CYCLE, ClearingError.CYCLE_UNKNOWN, "first");
    check(
        isEmptyOr(Field.REVERSAL, "R"),
        Field.REVERSAL,
        ClearingError.REVERSAL_MALFORMED,
        "empty or R");
    check(isEmptyOr(Field.MORE, "M"), Field.MORE, ClearingError.MORE_MALFORMED, "empty or M");
    Optional<SealedCard> card = card();
    long amount = checks.amount(Field.AMOUNT.place());
    String currency = checks.currency(Field.CURRENCY.place());
    LocalDate date = dates.computeIfAbsent(text(Field.DATE), text -> date(text).orElse(null));
    check(
        length(Field.MCC) == 4 && isDigits(Field.MCC),
        Field.MCC,
        ClearingError.MCC_MALFORMED,
        "four digits");
    String country = text(Field.COUNTRY);
    check(
        COUNTRIES.contains(country),
        Field.COUNTRY,
        ClearingError.COUNTRY_UNKNOWN,
        "two letters of ISO 3166");
    Optional<Entry> entry = Entry.NAMES.find(text(Field.ENTRY));
    check(entry.isPresent(), Field.ENTRY, ClearingError.ENTRY_UNKNOWN, Entry.NAMES.choices());
    int original = Field.ORIGINAL_ARN.place();
    check(
        line.length(original) == 0 || (checks.isArn(original) && checks.passesLuhn(original)),
        Field.ORIGINAL_ARN,
        ClearingError.ORIGINAL_ARN_MALFORMED,
        "empty, or 23 digits that pass Luhn");
    for (Field field : TEXTS) {
      checks.checkText(field.place(), field);
    }
    if (checks.rejection().isPresent()) {
      return checks.rejection().get();
    }
    return new Presentment(
        line.number(),
        arn,
        kind.orElseThrow(),
        length(Field.REVERSAL) > 0,
        card.orElseThrow(),
        amount,
        currency,
        date,
        (int) line.number(Field.MCC.place()),
        country,
        entry.orElseThrow(),
        text(Field.PRODUCT),
        text(Field.ORIGINAL_ARN),
        note(card.orElseThrow().token()));
  }

  private String arn() {
    String arn = checks.arn();
    check(
        !arn.isEmpty() && Arn.isDayOfYear(Long.parseLong(arn, Arn.DAY_FROM, Arn.DAY_TO, 10)),
        Field.ARN,
        ClearingError.ARN_DAY_MALFORMED,
        "digits 8 to 11 are the year's last digit and the day of the year, 001 to 366");
    checks.checkArnDigit();
    return arn;
  }

  private boolean isEmptyOr(Field field, String mark) {
    return length(field) == 0 || text(field).equals(mark);
  }

  private Optional<SealedCard> card() {
    int start = start(Field.CARD);
    int end = end(Field.CARD);
    // No string is made of a card number, since it could not be wiped.
    Optional<SealedCard> token =
        end > start && line.bytes()[start] == 't'
            ? CardTokenForm.read(text(Field.CARD))
            : Optional.empty();
    boolean digits =
        end - start >= Tcf.CARD_DIGITS_MIN
            && end - start <= Tcf.CARD_DIGITS_MAX
            && isDigits(Field.CARD);
    if (token.isPresent()
        || !check(
            digits, Field.CARD, ClearingError.CARD_MALFORMED, "12 to 19 digits, or a token")) {
      return token;
    }
    boolean holds =
        check(
            checks.passesLuhn(Field.CARD.place()),
            Field.CARD,
            ClearingError.CARD_CHECK_DIGIT,
            "the last digit is the Luhn digit");
    for (Field field : NUMBERS_OF_OTHERS) {
      check(
          !CardNumbers.isRepeated(line.bytes(), start, end, start(field), end(field)),
          field,
          ClearingError.CARD_NUMBER_REPEATED,
          "only the field card may contain the card number");
    }
    return holds ? Optional.of(seal.seal(line.bytes(), start, end)) : Optional.empty();
  }

  private Optional<LocalDate> date(String text) {
    Optional<LocalDate> parsed = text.length() == DATE_LENGTH ? parse(text) : Optional.empty();
    check(parsed.isPresent(), Field.DATE, ClearingError.DATE_MALFORMED, "a day as YYYY-MM-DD");
    return parsed
        .filter(
            day ->
                check(
                    !day.isAfter(lastDay),
                    Field.DATE,
                    ClearingError.DATE_IN_FUTURE,
                    "not after the file was taken"))
        .filter(
            day ->
                check(
                    !day.isBefore(firstDay),
                    Field.DATE,
                    ClearingError.DATE_TOO_OLD,
                    "at most " + Tcf.AGE_DAYS_MAX + " days before the file was taken"));
  }

  private static Optional<LocalDate> parse(String date) {
    try {
      return Optional.of(LocalDate.parse(date));
    } catch (DateTimeException malformed) {
      return Optional.empty();
    }
  }

  /**
   * The line with the token in place of the card number, and with card numbers in free text masked.
   */
  private String note(String token) {
    int before = start(Field.CARD) - line.from();
    int after = line.to() - end(Field.CARD);
    byte[] note = new byte[before + token.length() + after];
    System.arraycopy(line.bytes(), line.from(), note, 0, before);
    for (int at = 0; at < token.length(); at++) {
      note[before + at] = (byte) token.charAt(at);
    }
    System.arraycopy(line.bytes(), end(Field.CARD), note, before + token.length(), after);
    int moved = before + token.length() - end(Field.CARD);
    for (Field field : FREE_TEXTS) {
      CardNumbers.mask(note, start(field) + moved, end(field) + moved);
    }
    return withIssuedMasked(new String(note, StandardCharsets.UTF_8));
  }

  private String withIssuedMasked(String note) {
    String masked = note;
    for (Field field : FREE_TEXTS) {
      if (IssuedNumbers.mayOccur(line.bytes(), start(field), end(field))) {
        String sent = text(field);
        masked =
            new RecordLine(masked)
                .with(field, shown -> CardNumbers.withIssuedMasked(sent, shown, ranges));
      }
    }
    return masked;
  }

  private boolean check(boolean holds, Field field, ErrorCode code, String rule) {
    return checks.check(holds, field.wireName(), code, rule);
  }

  private boolean isDigits(Field field) {
    return line.isDigits(field.place());
  }

  private int length(Field field) {
    return line.length(field.place());
  }

  private int start(Field field) {
    return line.start(field.place());
  }

  private int end(Field field) {
    return line.end(field.place());
  }

  private String text(Field field) {
    return line.text(field.place());
  }
}
