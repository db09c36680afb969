package io.tallystick.fx.formats.swift;

import com.prowidesoftware.swift.model.Tag;
import com.prowidesoftware.swift.model.field.Field32B;
import com.prowidesoftware.swift.model.field.Field82A;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.CaptureChecks;
import io.tallystick.fx.trades.book.FieldTable;
import io.tallystick.fx.trades.book.MessageHeading;
import io.tallystick.fx.trades.book.PlainDates;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.load.Bics;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.error.ProgramError;
import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The fields of one MT300, and the message that they mean. */
final class Mt300 {

  /** SWIFT requires the comma. Without it, some systems would mean minor units. */
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,15},[0-9]{0,14}");

  private static final Pattern CURRENCY = Pattern.compile("[A-Z]{3}");

  private static final Pattern STRUCTURED_BIC = Pattern.compile("/ABIC/([A-Z0-9]{8,11})");

  static final FieldTable FIELDS = new FieldTable(Mt300.class);

  /** The sequences after A and B, which use some tags again. */
  private static final List<String> LATER_SEQUENCES = List.of("15C", "15D", "15E", "15F");

  private static final int REFERENCE_SHOWN_MAX = 64;

  private final List<Tag> tags;

  /** The fields of sequences A and B. */
  private final List<Tag> main;

  private record Amount(String currency, BigDecimal amount) {
    BigDecimal rounded(TradeRow rows) {
      return amount.setScale(rows.scale(currency), RoundingMode.HALF_UP);
    }
  }

  Mt300(List<Tag> tags) {
    this.tags = tags;
    this.main = tags.stream().takeWhile(tag -> !LATER_SEQUENCES.contains(tag.getName())).toList();
  }

  /** Field 20 for error messages; empty if there is none. */
  String reference() {
    String reference = first("20");
    return reference.length() > REFERENCE_SHOWN_MAX ? "" : reference;
  }

  TradeMessage message(TradeRow rows, Bics bics, Mt300File.Settlement settlement) {
    Action action = action();
    List<FieldTable.Field> fields =
        tags.stream().map(tag -> new FieldTable.Field(tag.getName(), value(tag))).toList();
    TradeMessage message =
        TradeMessage.read(
            () -> message(action, rows, bics),
            action == Action.CANCEL ? Optional.empty() : objection(fields, action, settlement));
    return settlement == Mt300File.Settlement.CLUB
        ? message
        : message.stating(SettlementMethods.terms(fields, rows));
  }

  /** An operation that cannot be read counts as an amendment. */
  MessageHeading heading(Bics bics) {
    Action action =
        switch (first("22A")) {
          case "NEWT", "EXOP", "DUPL" -> Action.NEW;
          case "CANC" -> Action.CANCEL;
          default -> Action.AMEND;
        };
    String named = first("21").isEmpty() ? reference() : first("21");
    return new MessageHeading(
        bics.member(SettlementMethods.bic(first("82A") + first("82J"))).orElse(""),
        action,
        reference(),
        action == Action.NEW ? "" : named,
        tags.stream().map(Mt300::value).collect(Collectors.joining("\n")));
  }

  private static Optional<TallystickException> objection(
      List<FieldTable.Field> fields, Action action, Mt300File.Settlement settlement) {
    return SettlementMethods.objection(fields, action, settlement)
        .map(
            found ->
                refused(
                    found.code(),
                    found.field().tag(),
                    found.field().value().replaceAll("\\R", " "),
                    found.remedy()));
  }

  private TradeMessage message(Action action, TradeRow rows, Bics bics) {
    String reference = required("20");
    String replaces =
        action == Action.AMEND || action == Action.CANCEL
            ? required("21")
            : action == Action.DUPLICATE ? optional("21") : "";
    Map<String, String> cells = new HashMap<>();
    if (action != Action.CANCEL) {
      addTerms(cells, rows);
      cells.put("counterparty", member("87", bics));
      cells.put("uti", uti());
      cells.put("broker_ref", first("21G"));
    }
    cells.put("party", member("82", bics));
    TradeMessage message =
        rows.message(action, reference, replaces, column -> cells.getOrDefault(column, ""));
    if (action != Action.CANCEL || (optional("32B").isEmpty() && optional("33B").isEmpty())) {
      return message;
    }
    Amount bought = amount("32B", rows);
    Amount sold = amount("33B", rows);
    return message.cancelling(
        rows.legs(bought.currency, bought.amount, sold.currency, sold.amount));
  }

  private Action action() {
    String operation = required("22A");
    return switch (operation) {
      case "NEWT", "EXOP" -> Action.NEW;
      case "AMND" -> Action.AMEND;
      case "CANC" -> Action.CANCEL;
      case "DUPL" -> Action.DUPLICATE;
      default -> throw invalid("22A", operation, "NEWT, EXOP, AMND, CANC or DUPL");
    };
  }

  private void addTerms(Map<String, String> cells, TradeRow rows) {
    Amount bought = amount("32B", rows);
    Amount sold = amount("33B", rows);
    BigDecimal rate = number("36", required("36"), required("36"));
    boolean isBaseBought = isBase(bought, sold, rate, rows);
    Amount base = isBaseBought ? bought : sold;
    Amount quote = isBaseBought ? sold : bought;
    cells.put("side", isBaseBought ? "buy" : "sell");
    cells.put("base", base.currency);
    cells.put("quote", quote.currency);
    cells.put("base_amount", base.amount.toPlainString());
    cells.put("quote_amount", quote.amount.toPlainString());
    cells.put("rate", rate.toPlainString());
    cells.put("trade_date", date("30T"));
    cells.put("value_date", date("30V"));
  }

  /**
   * The base is the currency whose unit price is nearer to the rate, unless only the other one
   * fits, as with a rate per 100 units.
   */
  private static boolean isBase(Amount one, Amount other, BigDecimal rate, TradeRow rows) {
    BigDecimal first = one.rounded(rows);
    BigDecimal second = other.rounded(rows);
    boolean fits = CaptureChecks.fitRate(first, second, rate);
    return fits == CaptureChecks.fitRate(second, first, rate)
        ? misfit(one, other, rate).compareTo(misfit(other, one, rate)) <= 0
        : fits;
  }

  /** The factor, 1 or more, by which the amounts miss the rate. */
  private static BigDecimal misfit(Amount base, Amount quote, BigDecimal rate) {
    BigDecimal derived = base.amount.multiply(rate);
    return derived.max(quote.amount).divide(derived.min(quote.amount), MathContext.DECIMAL128);
  }

  /** 33B has the format of 32B. */
  private Amount amount(String name, TradeRow rows) {
    String text = required(name);
    Field32B field = new Field32B(text);
    String currency = Objects.requireNonNullElse(field.getCurrency(), "");
    if (!CURRENCY.matcher(currency).matches() || !text.startsWith(currency)) {
      throw invalid(name, text, "a currency and an amount, such as EUR1250,50");
    }
    return new Amount(
        rows.currencyMeantBy(currency), number(name, text, text.substring(currency.length())));
  }

  private static BigDecimal number(String name, String field, String text) {
    if (!NUMBER.matcher(text).matches()) {
      throw invalid(name, field, "digits with a decimal comma, such as 1250,50 or 1250,");
    }
    BigDecimal number = new BigDecimal(text.replace(',', '.'));
    if (number.signum() == 0) {
      throw invalid(name, field, "must be above zero");
    }
    return number;
  }

  private String date(String name) {
    String text = required(name);
    return PlainDates.compact(text, rule -> invalid(name, text, rule)).toString();
  }

  /** 87A has the format of 82A. Option J can state a BIC too. */
  private String member(String number, Bics bics) {
    Matcher structured = STRUCTURED_BIC.matcher(optional(number + 'J'));
    String name = number + (structured.find() ? 'J' : 'A');
    String bic =
        name.endsWith("J")
            ? structured.group(1)
            : Objects.requireNonNullElse(new Field82A(required(name)).getIdentifierCode(), "");
    return bics.member(bic)
        .orElseThrow(
            () ->
                refused(
                    ProgramError.MEMBER_UNKNOWN.code(),
                    name,
                    bic,
                    "no member has this BIC: check it, or add it to the column bic of members"));
  }

  /** A trade reported to several authorities repeats the fields; the first pair counts. */
  private String uti() {
    String namespace = first("22M");
    String identifier = first("22N");
    if (namespace.isEmpty() != identifier.isEmpty()) {
      throw refused(
          ProgramError.FIELD_MISSING.code(),
          namespace.isEmpty() ? "22M" : "22N",
          "",
          "a UTI has both 22M and 22N");
    }
    return namespace + identifier;
  }

  private String first(String name) {
    return values(tags, name).findFirst().orElse("");
  }

  private String optional(String name) {
    List<String> values = values(main, name).toList();
    if (values.size() > 1) {
      throw refused(
          BankError.MESSAGE_MALFORMED.code(),
          name,
          values.get(1),
          "the field occurs twice: send each trade as a message of its own");
    }
    return values.isEmpty() ? "" : values.get(0);
  }

  private String required(String name) {
    String value = optional(name);
    if (value.isEmpty()) {
      throw refused(ProgramError.FIELD_MISSING.code(), name, "", "this field is required");
    }
    return value;
  }

  private static Stream<String> values(List<Tag> among, String name) {
    return among.stream().filter(tag -> tag.getName().equals(name)).map(Mt300::value);
  }

  private static String value(Tag tag) {
    return Objects.requireNonNullElse(tag.getValue(), "").strip();
  }

  private static TallystickException invalid(String name, String value, String rule) {
    return refused(ProgramError.VALUE_INVALID.code(), name, value, rule);
  }

  static TallystickException refused(String code, String name, String value, String rule) {
    return TallystickException.field(ErrorKind.INVALID, code, "field " + name, value, rule);
  }
}
