package io.tallystick.cards.scheme.card;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.CardSeal;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.file.SealedCard;
import io.tallystick.iso8583.Luhn;
import io.tallystick.program.error.ProgramError;
import io.tallystick.tables.Column;
import io.tallystick.tables.ReadOptions;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.tables.TableSummary;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.time.YearMonth;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads files of cards, as CSV or spreadsheets. No message quotes a card number. */
public final class CardFile {
  /** The file is kept in memory. */
  public static final int ROWS_MAX = 250_000;

  private static final int REFERENCE_CHARS_MAX = 64;
  private static final String KEEP_OLD_EXPIRY = "keep_old_expiry";
  private static final Pattern CARD_NUMBER = Pattern.compile("[0-9]{12,19}");
  private static final Pattern GAPS = Pattern.compile("[\\h-]");

  /** Two decimals are refused, since 5.00 may mean 500 minor units. */
  private static final Pattern AMOUNT = Pattern.compile("(-?[0-9]{1,12})(\\.0)?");

  /** Also a part of a card number, or one with a wrong digit. */
  private static final Pattern LONG_NUMBER = Pattern.compile("[0-9]([\\h.,'-]?[0-9]){10,}");

  private static final List<Column> COLUMNS =
      List.of(
          Column.name("card"),
          Column.currency("currency"),
          Column.code("expiry"),
          Column.amount("amount", 0),
          Column.name("reference"),
          Column.name(KEEP_OLD_EXPIRY).optional());

  private CardFile() {}

  /**
   * All rows of a file.
   *
   * @param seal receives each card number
   * @param notices receives a line about anything that was ignored
   * @throws TallystickException INVALID, for the first row that is malformed
   */
  public static List<CardEntry> read(
      Path file, ReadOptions form, CardSeal seal, Consumer<String> notices) throws IOException {
    try (TableReader reader = TableReader.open(file, COLUMNS, form)) {
      check(reader.summary(), notices);
      List<CardEntry> entries = new ArrayList<>();
      for (Row row = reader.next(); row != null; row = reader.next()) {
        entries.add(entry(row, seal));
      }
      return entries;
    } catch (TallystickException e) {
      // Without the cause and the value, which may quote any cell.
      throw TallystickException.of(
          e.kind(), e.code(), masked(file.getFileName() + ": " + e.getMessage()));
    }
  }

  private static void check(TableSummary found, Consumer<String> notices) {
    if (found.rows() == 0 || found.rows() > ROWS_MAX) {
      throw (found.rows() == 0 ? ProgramError.TABLE_EMPTY : CardError.ROWS_TOO_MANY)
          .error("it has " + found.rows() + " rows; a file of cards has 1 to " + ROWS_MAX);
    }
    BiConsumer<String, List<String>> notice =
        (what, names) -> {
          if (!names.isEmpty()) {
            notices.accept(masked(what + String.join(", ", names)));
          }
        };
    notice.accept("ignored columns: ", found.unknownColumns());
    notice.accept("ignored sheets: ", found.otherSheets());
    notice.accept("lines left out as totals: ", found.totals().names());
  }

  private static String masked(String text) {
    return LONG_NUMBER.matcher(text).replaceAll(number -> number.group().substring(0, 4) + "…");
  }

  private static CardEntry entry(Row row, CardSeal seal) {
    SealedCard card = card(row, seal);
    String currency = row.required("currency");
    if (!currency.matches("[A-Z]{3}")) {
      throw malformed(row, "currency", "three letters of ISO 4217");
    }
    String expiry = row.text("expiry");
    Optional<YearMonth> month = CardState.expiry(expiry);
    if (!expiry.isEmpty() && month.isEmpty()) {
      throw malformed(row, "expiry", "YYMM, such as 2912 for December 2029");
    }
    Matcher amount = AMOUNT.matcher(row.text("amount").isEmpty() ? "0" : row.text("amount"));
    if (!amount.matches()) {
      throw malformed(row, "amount", "minor units of up to 12 digits, such as 500 for 5.00");
    }
    long minorUnits = Long.parseLong(amount.group(1));
    return new CardEntry(
        row.line(),
        card,
        card.token().equals(row.text("card")),
        currency,
        month.orElse(null),
        minorUnits,
        minorUnits == 0 ? "" : reference(row),
        keepsOldExpiry(row));
  }

  private static Optional<Boolean> keepsOldExpiry(Row row) {
    return switch (row.text(KEEP_OLD_EXPIRY).toLowerCase(Locale.ROOT)) {
      case "" -> Optional.empty();
      case "yes" -> Optional.of(true);
      case "no" -> Optional.of(false);
      default -> throw malformed(row, KEEP_OLD_EXPIRY, "yes, no or empty");
    };
  }

  private static SealedCard card(Row row, CardSeal seal) {
    Optional<SealedCard> token = CardTokenForm.read(row.required("card"));
    if (token.isPresent()) {
      return token.get();
    }
    String number = GAPS.matcher(row.text("card")).replaceAll("");
    byte[] digits = number.getBytes(StandardCharsets.US_ASCII);
    if (!CARD_NUMBER.matcher(number).matches() || !Luhn.holds(digits, 0, digits.length)) {
      throw malformed(
          row,
          "card",
          "12 to 19 digits that pass Luhn, or a token. A spreadsheet keeps all digits only in a"
              + " column of text");
    }
    return seal.seal(digits, 0, digits.length);
  }

  private static String reference(Row row) {
    String reference = row.text("reference");
    if (reference.isEmpty()
        || reference.length() > REFERENCE_CHARS_MAX
        || reference.chars().anyMatch(Character::isISOControl)) {
      throw malformed(
          row,
          "reference",
          "an amount needs one of 1 to "
              + REFERENCE_CHARS_MAX
              + " characters, without tabs, line breaks or other control characters");
    }
    String number = GAPS.matcher(row.text("card")).replaceAll("");
    String digits = reference.replaceAll("[^0-9]", "");
    if (digits.contains(number) || CardTokenForm.mayOccurIn(number, digits)) {
      throw malformed(row, "reference", "it is stored, so it must not contain the card number");
    }
    return reference;
  }

  private static TallystickException malformed(Row row, String column, String rule) {
    return CardError.TABLE_VALUE_MALFORMED.error(
        "line " + row.line() + ", " + column + ": " + rule);
  }
}
