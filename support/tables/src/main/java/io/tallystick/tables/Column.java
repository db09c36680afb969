package io.tallystick.tables;

import java.util.List;
import java.util.Objects;
import java.util.function.ToIntFunction;

/**
 * A column that a program reads: its name, synonyms, and the kind of its values. The file must
 * contain it unless it is {@linkplain #optional() optional}; its cells may always be empty. Case,
 * spaces, points, dashes and underscores in names are ignored.
 */
public final class Column {
  /** Kinds of values, with their normal form. */
  enum Kind {
    TEXT,
    NAME,
    CODE,
    AMOUNT,
    DATE,
    CURRENCY
  }

  private final String name;
  private final Kind kind;
  private final List<String> synonyms;
  private final boolean required;
  private final boolean harmless;
  private final boolean emptyMeansAny;
  private final String currencyColumn;
  private final ToIntFunction<String> scaleOf;

  private Column(
      String name,
      Kind kind,
      List<String> synonyms,
      boolean required,
      boolean harmless,
      boolean emptyMeansAny,
      String currencyColumn,
      ToIntFunction<String> scaleOf) {
    this.name = Objects.requireNonNull(name, "name");
    this.kind = kind;
    this.synonyms = synonyms;
    this.required = required;
    this.harmless = harmless;
    this.emptyMeansAny = emptyMeansAny;
    this.currencyColumn = currencyColumn;
    this.scaleOf = scaleOf;
  }

  private static Column of(String name, Kind kind) {
    return new Column(name, kind, List.of(), true, false, false, null, null);
  }

  /** Any text, without surrounding spaces. */
  public static Column text(String name) {
    return of(name, Kind.TEXT);
  }

  /**
   * The name or number of an account, a transfer or similar, in Unicode NFC. Numbers with digits
   * lost in a spreadsheet are refused.
   */
  public static Column name(String name) {
    return of(name, Kind.NAME);
  }

  /** A small whole number or a word; {@code 11.0} becomes {@code 11}. */
  public static Column code(String name) {
    return of(name, Kind.CODE);
  }

  /** A date, converted to {@code 2026-04-06}. */
  public static Column date(String name) {
    return of(name, Kind.DATE);
  }

  /** A currency code, converted to capital letters. */
  public static Column currency(String name) {
    return of(name, Kind.CURRENCY);
  }

  /**
   * Amounts of one currency, converted to {@code 1700.05}.
   *
   * @param scale decimal places of the currency
   */
  public static Column amount(String name, int scale) {
    return new Column(name, Kind.AMOUNT, List.of(), true, false, false, null, currency -> scale);
  }

  /**
   * Amounts whose currency is in another column of the row, converted to {@code 1700.05}.
   *
   * @param currencyColumn name of a declared column of currencies
   * @param scaleOf supplies the decimal places of a currency; called only if they affect the
   *     meaning. Its exceptions reach the reader of the cell
   */
  public static Column amount(String name, String currencyColumn, ToIntFunction<String> scaleOf) {
    return new Column(
        name,
        Kind.AMOUNT,
        List.of(),
        true,
        false,
        false,
        Objects.requireNonNull(currencyColumn, "currencyColumn"),
        Objects.requireNonNull(scaleOf, "scaleOf"));
  }

  /** Adds synonyms, used if the file lacks the column's own name. */
  public Column alsoCalled(String... names) {
    return with(List.of(names), required, harmless, emptyMeansAny);
  }

  /** Allows a file to lack this column; its cells are then empty. */
  public Column optional() {
    return with(synonyms, false, harmless, emptyMeansAny);
  }

  /**
   * Marks a column that affects nothing important: names that resemble its own are not refused, and
   * if several columns match, the first of its names wins.
   */
  public Column harmless() {
    return with(synonyms, required, true, emptyMeansAny);
  }

  /**
   * Lets empty cells stand for any value, as in a table of rates. A row with only numbers is then
   * the default rule, not a line of totals.
   */
  public Column emptyMeansAny() {
    return with(synonyms, required, harmless, true);
  }

  private Column with(
      List<String> otherNames, boolean isRequired, boolean isHarmless, boolean meansAny) {
    return new Column(
        name, kind, otherNames, isRequired, isHarmless, meansAny, currencyColumn, scaleOf);
  }

  /** The declared name. */
  public String name() {
    return name;
  }

  Kind kind() {
    return kind;
  }

  List<String> synonyms() {
    return synonyms;
  }

  boolean isRequired() {
    return required;
  }

  boolean isHarmless() {
    return harmless;
  }

  boolean isAnyWhereEmpty() {
    return emptyMeansAny;
  }

  /** The column with the currency of these amounts, or null. */
  String currencyColumn() {
    return currencyColumn;
  }

  int scale(String currency) {
    return scaleOf.applyAsInt(currency);
  }
}
