package io.tallystick.fx.formats.swift;

import io.tallystick.fx.formats.swift.Mt300File.Settlement;
import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.FieldTable.Field;
import io.tallystick.fx.trades.book.FieldTable.Finding;
import io.tallystick.fx.trades.book.SettlementSystem;
import io.tallystick.fx.trades.book.SettlementTerms;
import io.tallystick.fx.trades.book.TradeRow;
import io.tallystick.fx.trades.error.TradeError;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;

/**
 * Reads how an MT300 says that its trade settles. A club refuses a trade that is netted or settles
 * in another system, and a bank's own desk compares the terms with its tables.
 */
final class SettlementMethods {
  private static final Pattern AGENT = Pattern.compile("5[3678][A-Z]");
  private static final List<String> NARRATIVES = List.of("72", "77D");
  private static final Pattern BIC =
      Pattern.compile("(?m)(?:^|/ABIC/)(" + FinText.BIC + ")(?:/|$)");

  /** A party identifier, but no clearing code, which has two slashes. */
  private static final Pattern ACCOUNT = Pattern.compile("^(?:/[CD])?/(?![CD]?/|[CD]\\R)(.+)");

  private static final Pattern STRUCTURED_ACCOUNT = Pattern.compile("/ACCT/([^/\\r\\n]+)");

  private SettlementMethods() {}

  static Optional<Finding> objection(List<Field> message, Action action, Settlement settlement) {
    if (settlement == Settlement.BILATERAL) {
      return Mt300.FIELDS.objection(
          message.stream().filter(field -> !isElsewhere(field)).toList(), action);
    }
    return Mt300.FIELDS
        .objection(message, action)
        .or(
            () ->
                message.stream()
                    .filter(SettlementMethods::isNetted)
                    .findFirst()
                    .map(
                        field ->
                            new Finding(
                                field,
                                TradeError.SETTLED_ELSEWHERE.code(),
                                "the trade would settle twice: confirm to the desk only trades that it is to settle")));
  }

  static SettlementTerms terms(List<Field> message, TradeRow rows) {
    List<String> marks =
        message.stream().filter(SettlementMethods::isElsewhere).map(Field::value).toList();
    if (!marks.isEmpty()) {
      return SettlementTerms.in(
          marks.stream().anyMatch(SettlementSystem::namesCls)
              ? SettlementSystem.CLS
              : SettlementSystem.OTHER);
    }
    // Each amount is followed by its receiving agent.
    Map<String, SettlementTerms.Agent> agents = new LinkedHashMap<>();
    String currency = "";
    for (Field field : message) {
      if (field.tag().matches("3[23]B")) {
        currency = rows.currencyMeantBy(field.value().replaceAll("[^A-Z]", ""));
      } else if (field.tag().startsWith("57") && !currency.isEmpty()) {
        agent(currency, field).ifPresent(agent -> agents.putIfAbsent(agent.currency(), agent));
      }
    }
    return new SettlementTerms(
        SettlementSystem.HERE,
        message.stream().anyMatch(SettlementMethods::isNetted),
        agents.values().stream().limit(2).toList());
  }

  /** The name and address of option D cannot be compared with a BIC. */
  private static Optional<SettlementTerms.Agent> agent(String currency, Field field) {
    String bic = field.tag().equals("57D") ? "" : bic(field.value());
    String account = find(field.tag().equals("57J") ? STRUCTURED_ACCOUNT : ACCOUNT, field.value());
    return bic.isEmpty() && account.isEmpty()
        ? Optional.empty()
        : Optional.of(new SettlementTerms.Agent(currency, bic, account));
  }

  /** The BIC of a party in option A or J; empty if it has none. */
  static String bic(String party) {
    return find(BIC, party);
  }

  private static String find(Pattern pattern, String text) {
    return pattern.matcher(text).results().findFirst().map(one -> one.group(1)).orElse("");
  }

  /** 17I marks payment versus payment, which a bank's own desk does not offer. */
  private static boolean isElsewhere(Field field) {
    return Mt300.FIELDS.isSettledElsewhere(field)
        || (field.tag().equals("17I") && field.value().equalsIgnoreCase("Y"));
  }

  private static boolean isNetted(Field field) {
    return (AGENT.matcher(field.tag()).matches() || NARRATIVES.contains(field.tag()))
        && NettingWords.occurIn(field.value());
  }
}
