package io.tallystick.fx.club.desk;

import io.tallystick.fx.trades.book.Action;
import io.tallystick.fx.trades.book.TradeMessage;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * The rules of amendments in plain collections, written from their documentation. A buys from B, so
 * two trades match if their amounts are equal. All matched trades are funded.
 */
final class PlainAmendments {
  private static final String CANCEL = "cancel";

  private final Map<String, Long> amounts = new LinkedHashMap<>();
  private final Map<String, String> states = new TreeMap<>();
  private final Map<String, String> matches = new HashMap<>();

  /** By reference, the first id of its trade. */
  private final Map<String, String> firstIds = new HashMap<>();

  /** By first id, the version that stands or has ended. */
  private final Map<String, String> current = new HashMap<>();

  /** By matched trade, the replacement that its bank requests, or {@link #CANCEL}. */
  private final Map<String, String> requests = new HashMap<>();

  private long settledEuros;

  /** Returns the code of a refusal, or an empty text. References are new or exact repeats. */
  String apply(TradeMessage message) {
    String id = message.id().toString();
    if (firstIds.containsKey(id)) {
      return "";
    }
    if (message.action() == Action.NEW) {
      firstIds.put(id, id);
      amounts.put(id, message.trade().terms().baseAmount());
      release(List.of(id));
      return "";
    }
    String first = firstIds.get(message.bank() + '/' + message.replaces());
    if (first == null) {
      return "trade_not_found";
    }
    String standing = current.get(first);
    String state = states.get(standing);
    Long amount = message.stated().isEmpty() ? null : message.trade().terms().baseAmount();
    boolean isUnchanged = amounts.get(standing).equals(amount);
    boolean isOpen = state.equals("ALLEGED") || state.equals("MATCHED");
    if (!isOpen
        && !(amount == null ? state.equals("CANCELLED") : isUnchanged && state.equals("SETTLED"))) {
      return "trade_ended";
    }
    firstIds.put(id, first);
    if (isOpen && (amount == null || !amount.equals(amounts.get(requests.get(standing))))) {
      withdraw(standing);
      if (!isUnchanged) {
        request(standing, id, amount);
      }
    }
    return "";
  }

  private void request(String standing, String id, Long amount) {
    requests.put(standing, amount == null ? CANCEL : id);
    if (amount != null) {
      amounts.put(id, amount);
      states.put(id, "ALLEGED");
    }
    List<String> sides =
        Stream.of(standing, matches.get(standing)).filter(Objects::nonNull).toList();
    if (requests.keySet().containsAll(sides)
        && sides.stream().map(side -> requests.get(side).equals(CANCEL)).distinct().count() == 1) {
      sides.forEach(side -> states.put(side, "CANCELLED"));
      release(
          sides.stream().map(requests::remove).filter(request -> !request.equals(CANCEL)).toList());
    }
  }

  private void release(List<String> trades) {
    for (String trade : trades) {
      states.put(trade, "ALLEGED");
      current.put(firstIds.get(trade), trade);
    }
    for (String trade : trades) {
      Stream.concat(trades.stream(), amounts.keySet().stream())
          .filter(other -> isFree(trade) && isFree(other) && other.charAt(0) != trade.charAt(0))
          .filter(other -> amounts.get(other).equals(amounts.get(trade)))
          .findFirst()
          .ifPresent(
              other -> {
                matches.put(trade, other);
                matches.put(other, trade);
                states.put(trade, "MATCHED");
                states.put(other, "MATCHED");
              });
    }
  }

  private boolean isFree(String trade) {
    return states.get(trade).equals("ALLEGED") && !requests.containsValue(trade);
  }

  private void withdraw(String standing) {
    String request = requests.remove(standing);
    if (request != null && !request.equals(CANCEL)) {
      states.put(request, "CANCELLED");
    }
  }

  void settle() {
    for (String trade : amounts.keySet()) {
      if (states.get(trade).equals("MATCHED")) {
        states.put(trade, "SETTLED");
        withdraw(trade);
        settledEuros += trade.startsWith("A") ? amounts.get(trade) : 0;
      }
    }
  }

  /** States by id, without cancelled trades. */
  Map<String, String> states() {
    Map<String, String> live = new TreeMap<>(states);
    live.values().removeIf("CANCELLED"::equals);
    return live;
  }

  /** Minor units that A has received. */
  long settledEuros() {
    return settledEuros;
  }
}
