package io.tallystick.fx.formats.swift;

import io.tallystick.fx.formats.swift.Mt300File.Settlement;
import io.tallystick.fx.trades.book.FieldTable.Field;
import io.tallystick.fx.trades.book.FieldTable.Finding;
import io.tallystick.fx.trades.error.TradeError;
import java.util.List;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * The settlement methods that only one kind of desk offers. A club does not settle a trade that its
 * parties net, and a bank's own desk does not settle payment versus payment.
 */
final class SettlementMethods {
  private static final Pattern AGENT = Pattern.compile("5[3678][A-Z]");
  private static final List<String> NARRATIVES = List.of("72", "77D");

  private SettlementMethods() {}

  static Optional<Finding> objection(List<Field> message, Settlement settlement) {
    return switch (settlement) {
      case CLUB ->
          message.stream()
              .filter(SettlementMethods::isNetted)
              .findFirst()
              .map(
                  field ->
                      new Finding(
                          field,
                          TradeError.SETTLED_ELSEWHERE.code(),
                          "the trade would settle twice: confirm to the desk only trades that it is"
                              + " to settle"));
      case BILATERAL ->
          message.stream()
              .filter(field -> field.tag().equals("17I") && field.value().equalsIgnoreCase("Y"))
              .findFirst()
              .map(
                  field ->
                      new Finding(
                          field,
                          TradeError.SETTLED_ELSEWHERE.code(),
                          "this desk does not settle payment versus payment: settle the trade in"
                              + " the agreed system, or have it confirmed without 17I"));
    };
  }

  private static boolean isNetted(Field field) {
    return (AGENT.matcher(field.tag()).matches() || NARRATIVES.contains(field.tag()))
        && NettingWords.occurIn(field.value());
  }
}
