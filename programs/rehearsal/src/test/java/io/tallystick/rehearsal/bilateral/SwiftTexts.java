package io.tallystick.rehearsal.bilateral;

import io.tallystick.rehearsal.bilateral.Market.Currency;
import java.time.LocalDate;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/** Writes and reads MT300 and MT370 without the product's code. */
final class SwiftTexts {
  private static final DateTimeFormatter DATE = DateTimeFormatter.BASIC_ISO_DATE;

  private SwiftTexts() {}

  /**
   * An MT370, as its receiver sees it.
   *
   * @param name of the advice that it states or cancels
   * @param amount minor units, positive if the receiver is paid
   */
  record Advice(Name name, boolean isCancellation, long amount) {
    record Name(String sender, String reference, LocalDate valueDate, Currency currency) {}
  }

  /**
   * An MT300.
   *
   * @param related empty for a new trade
   * @param agent field 57 of both amounts
   */
  static String confirmation(
      String from,
      String to,
      String function,
      String reference,
      String related,
      Terms terms,
      String agent) {
    Terms.Legs legs = terms.legs();
    return message(
        "300",
        from,
        to,
        List.of(
            "15A:",
            "20:" + reference + (related.isEmpty() ? "" : "\r\n:21:" + related),
            "22A:" + function,
            "82A:" + Market.bic(from),
            "87A:" + Market.bic(to),
            "15B:",
            "30T:" + DATE.format(terms.tradeDate()),
            "30V:" + DATE.format(terms.valueDate()),
            "36:" + comma(terms.pair().rate),
            "32B:" + amount(legs.bought(), legs.received()),
            agent,
            "33B:" + amount(legs.sold(), legs.paid()),
            agent));
  }

  /** An MT370. Its amount is positive if the sender receives it. */
  static String advice(
      String from,
      String to,
      String reference,
      LocalDate valueDate,
      Currency currency,
      long amount) {
    return message(
        "370",
        from,
        to,
        List.of(
            "16R:GENL",
            "20C::SEME//" + reference,
            "23G:NEWM",
            "95P::PTYA//" + Market.bic(from),
            "95P::PTYB//" + Market.bic(to),
            "16S:GENL",
            "16R:NETPOS",
            "19A::NETT//" + amount(currency, Math.abs(amount)),
            "22H::RECP//" + (amount < 0 ? "PAYO" : "RECE"),
            "98A::VALU//" + DATE.format(valueDate),
            "22F::TRAN//FOEX",
            "16S:NETPOS"));
  }

  private static String message(String type, String from, String to, List<String> fields) {
    return "{1:F01%sAXXX0000000000}{2:I%s%sXXXXN}{4:\r\n:%s\r\n-}"
        .formatted(Market.bic(from), type, Market.bic(to), String.join("\r\n:", fields));
  }

  private static String amount(Currency currency, long minor) {
    return currency + comma(currency.decimal(minor));
  }

  private static String comma(String decimal) {
    return decimal.contains(".") ? decimal.replace('.', ',') : decimal + ',';
  }

  /** The messages of a file. */
  static List<String> split(String file) {
    return List.of(file.strip().split("\\s+\\$\\s+"));
  }

  static String sender(String message) {
    return World.find(message, "\\{1:F01(.)");
  }

  /** The payments that an MT300 confirms, as its receiver sees them; empty for a cancellation. */
  static Optional<Terms.Legs> confirmed(String message) {
    if (!message.contains(":22A:") || message.contains(":22A:CANC")) {
      return Optional.empty();
    }
    Currency bought = Currency.valueOf(World.find(message, ":33B:(...)"));
    Currency sold = Currency.valueOf(World.find(message, ":32B:(...)"));
    return Optional.of(
        new Terms.Legs(
            LocalDate.parse(World.find(message, ":30V:(\\d+)"), DATE),
            bought,
            bought.minor(World.find(message, ":33B:...(\\S+)")),
            sold,
            sold.minor(World.find(message, ":32B:...(\\S+)"))));
  }

  static Optional<Advice> advised(String message) {
    if (!message.contains(":23G:")) {
      return Optional.empty();
    }
    boolean isCancellation = message.contains(":23G:CANC");
    Currency currency = Currency.valueOf(World.find(message, ":19A::NETT//N?([A-Z]{3})\\d"));
    long size = currency.minor(World.find(message, ":19A::NETT//[A-Z]+(\\S+)"));
    Advice.Name name =
        new Advice.Name(
            sender(message),
            World.find(message, isCancellation ? "PREV//(\\S+)" : "SEME//(\\S+)"),
            LocalDate.parse(World.find(message, "VALU//(\\d+)"), DATE),
            currency);
    return Optional.of(
        new Advice(name, isCancellation, message.contains("RECP//PAYO") ? size : -size));
  }

  /** A message in one line, for the transcript. */
  static String brief(String message) {
    return Pattern.compile(":(?:2[01]|22A|23G|30V|3[23]B|19A|98A|20C::(?:SEME|PREV)|22H):?\\S+")
        .matcher(message)
        .results()
        .map(MatchResult::group)
        .collect(Collectors.joining(" "));
  }
}
