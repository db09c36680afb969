package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.calendar.FormerDates;
import io.tallystick.fx.trades.calendar.Tenor;
import io.tallystick.fx.trades.calendar.ValueDates;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.program.currency.MinorUnits;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.LocalDate;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.function.Function;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.regex.Pattern;

/**
 * Parses a trade from the cells of a row, independent of the file format. Amounts are decimals; the
 * value date is given or derived from a tenor.
 */
public final class TradeRow {
  /** The columns, in file order. */
  public static final List<String> COLUMNS =
      List.of(
          "trade_id",
          "party",
          "counterparty",
          "side",
          "base",
          "quote",
          "base_amount",
          "quote_amount",
          "rate",
          "trade_date",
          "value_date",
          "tenor",
          "uti",
          "broker_ref");

  /** Longest reference, in characters: a UTI has 52. */
  public static final int REFERENCE_CHARS_MAX = 64;

  private static final Pattern RATE = Pattern.compile("[0-9]{1,15}(\\.[0-9]{1,15})?");

  private final Scales scales;
  private final ValueDates valueDates;
  private final FormerDates formerDates;
  private final Function<TradeId, Optional<Trade>> captured;

  public TradeRow(Scales scales, ValueDates valueDates) {
    this(scales, valueDates, FormerDates.none(), id -> Optional.empty());
  }

  /**
   * Parses rows of which some may have been captured before.
   *
   * @param captured finds a trade by its id
   */
  public TradeRow(
      Scales scales,
      ValueDates valueDates,
      FormerDates formerDates,
      Function<TradeId, Optional<Trade>> captured) {
    this.scales = scales;
    this.valueDates = valueDates;
    this.formerDates = formerDates;
    this.captured = captured;
  }

  /**
   * Reads one row.
   *
   * @param cells returns the text of a column; empty if missing
   */
  public Trade read(UnaryOperator<String> cells) {
    return read(cells, "");
  }

  /**
   * Reads a row of a table. Its columns {@code action} and {@code replaces} are optional; without
   * {@code replaces} an amendment or cancellation names its own {@code trade_id}.
   *
   * @param source supplies {@link TradeMessage#source}
   */
  public TradeMessage message(UnaryOperator<String> cells, Supplier<String> source) {
    Action action = action(cells.apply("action"));
    String replaces = reference(cells.apply("replaces"), "replaces");
    if (action == Action.NEW) {
      if (!replaces.isEmpty()) {
        throw ProgramError.VALUE_INVALID.field(
            "replaces", replaces, "a new trade replaces none: set action to amend or cancel");
      }
      return TradeMessage.of(read(cells));
    }
    String id =
        cells.apply("trade_id").isEmpty() && action == Action.CANCEL && !replaces.isEmpty()
            ? replaces
            : required(cells, "trade_id");
    String named = replaces.isEmpty() ? id : replaces;
    TradeMessage message = message(action, id, named, cells);
    return named.equals(id) ? message.reusingReference(source.get()) : message;
  }

  /**
   * A message whose reference need not be a valid id. A cancellation reads only the cell {@code
   * party}.
   *
   * @param cells all columns except {@code trade_id}
   */
  public TradeMessage message(
      Action action, String reference, String replaces, UnaryOperator<String> cells) {
    TradeId id = TradeId.ofReference(required(cells, "party"), reference(reference, "trade_id"));
    if (action == Action.CANCEL) {
      return TradeMessage.cancellation(id.bank(), reference, reference(replaces, "replaces"));
    }
    Trade trade =
        read(column -> column.equals("trade_id") ? id.id() : cells.apply(column), reference);
    return TradeMessage.of(action, reference, reference(replaces, "replaces"), trade);
  }

  /** Reads the legs that a cancellation states, from the sender's point of view. */
  public Legs legs(
      String receivedCurrency, BigDecimal received, String paidCurrency, BigDecimal paid) {
    return new Legs(
        receivedCurrency,
        minorUnits(received, receivedCurrency),
        paidCurrency,
        minorUnits(paid, paidCurrency));
  }

  /** See {@link Scales#meantBy}. */
  public String currencyMeantBy(String swiftCode) {
    return scales.meantBy(swiftCode);
  }

  /** The decimal places of a currency. Fails if the desk does not know it. */
  public int scale(String currency) {
    return scales.of(currency);
  }

  private long minorUnits(BigDecimal amount, String currency) {
    return MinorUnits.parse(
        amount.stripTrailingZeros().toPlainString(), scales.of(currency), "amount");
  }

  private static Action action(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "", "new", "newt" -> Action.NEW;
      case "amend", "amnd", "replace" -> Action.AMEND;
      case "cancel", "canc" -> Action.CANCEL;
      default -> throw ProgramError.VALUE_INVALID.field("action", text, "new, amend or cancel");
    };
  }

  private Trade read(UnaryOperator<String> cells, String reference) {
    CurrencyPair pair = new CurrencyPair(required(cells, "base"), required(cells, "quote"));
    LocalDate tradeDate = date(required(cells, "trade_date"), "trade_date");
    Terms terms =
        new Terms(
            pair,
            amount(cells, "base_amount", pair.base()),
            amount(cells, "quote_amount", pair.quote()),
            rate(required(cells, "rate")),
            tradeDate,
            valueDate(cells, pair, tradeDate));
    TradeId id = new TradeId(required(cells, "party"), required(cells, "trade_id"));
    return new Trade(
        id,
        required(cells, "counterparty"),
        side(required(cells, "side")),
        terms,
        new References(
            reference(cells.apply("uti"), "uti"),
            reference(cells.apply("broker_ref"), "broker_ref")),
        reference.isEmpty() ? Origin.NONE : Origin.of(id, reference, "", "", Optional.empty()));
  }

  private LocalDate valueDate(UnaryOperator<String> cells, CurrencyPair pair, LocalDate tradeDate) {
    String stated = cells.apply("value_date");
    String tenor = cells.apply("tenor");
    if (stated.isEmpty() && tenor.isEmpty()) {
      throw ProgramError.FIELD_MISSING.field("value_date", "", "a value date or a tenor");
    }
    if (stated.isEmpty()) {
      return derived(cells, pair, tradeDate, Tenor.parse(tenor));
    }
    LocalDate date = date(stated, "value_date");
    if (!tenor.isEmpty() && valueDates.isDerivable(pair, date)) {
      LocalDate derived = derived(cells, pair, tradeDate, Tenor.parse(tenor));
      if (!derived.equals(date)) {
        throw TradeError.TENOR_DIFFERS.field(
            "value_date", stated, tenor + " means " + derived + ": omit one of them");
      }
    }
    return date;
  }

  /** The value date of a tenor. A trade captured before keeps its original one. */
  private LocalDate derived(
      UnaryOperator<String> cells, CurrencyPair pair, LocalDate tradeDate, Tenor tenor) {
    LocalDate derived = valueDates.of(pair, tradeDate, tenor);
    return captured
        .apply(new TradeId(required(cells, "party"), required(cells, "trade_id")))
        .map(trade -> trade.terms().valueDate())
        .filter(first -> !first.equals(derived))
        .filter(first -> formerDates.meant(pair, tradeDate, tenor, first))
        .orElse(derived);
  }

  private long amount(UnaryOperator<String> cells, String field, String currency) {
    String text = required(cells, field);
    long minor = MinorUnits.parse(text, scales.of(currency), field);
    if (minor == 0) {
      throw ProgramError.VALUE_INVALID.field(field, text, "an amount above zero");
    }
    return minor;
  }

  private static BigDecimal rate(String text) {
    if (!RATE.matcher(text).matches() || new BigDecimal(text).signum() == 0) {
      throw ProgramError.VALUE_INVALID.field(
          "rate", text, "a number above zero with a decimal point");
    }
    return new BigDecimal(text);
  }

  private static Side side(String text) {
    return switch (text.toLowerCase(Locale.ROOT)) {
      case "buy" -> Side.BUY;
      case "sell" -> Side.SELL;
      default ->
          throw ProgramError.VALUE_INVALID.field("side", text, "buy or sell, of the base currency");
    };
  }

  private static LocalDate date(String text, String field) {
    try {
      return PlainDates.iso(text);
    } catch (DateTimeException e) {
      throw ProgramError.VALUE_INVALID.field(field, text, "a date such as 2026-11-12");
    }
  }

  private static String reference(String text, String field) {
    if (text.length() > REFERENCE_CHARS_MAX) {
      throw ProgramError.VALUE_INVALID.field(
          field, text, "at most " + REFERENCE_CHARS_MAX + " characters");
    }
    if (text.chars().anyMatch(Character::isISOControl)) {
      String shown = text.replaceAll("\\p{Cntrl}", "?");
      throw ProgramError.VALUE_INVALID.field(field, shown, "text without control characters");
    }
    return text;
  }

  private static String required(UnaryOperator<String> cells, String field) {
    String text = cells.apply(field);
    if (text.isEmpty()) {
      throw ProgramError.FIELD_MISSING.field(field, text, "this column is required");
    }
    return text;
  }
}
