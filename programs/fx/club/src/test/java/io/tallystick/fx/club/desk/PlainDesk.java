package io.tallystick.fx.club.desk;

import io.tallystick.fx.trades.book.Trade;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * The desk's rules in plain collections, written from its documentation: without ledger, attempts
 * or retries.
 */
final class PlainDesk {
  /**
   * After this time, trades for the value date are neither matched nor captured: 06:30 in Berlin.
   */
  private static final Instant MATCHING_ENDS = Instant.parse("2026-11-12T05:30:00Z");

  private static final Instant EURO_FALLS = Instant.parse("2026-11-12T10:00:00Z");

  private final Map<String, Map<String, Long>> limits;
  private final Map<String, Trade> trades = new LinkedHashMap<>();
  private final Map<String, String> states = new TreeMap<>();
  private final Map<String, String> matches = new HashMap<>();
  private final Map<String, Long> balances = new TreeMap<>();
  private final Map<String, Long> nostro = new HashMap<>();
  private final Map<String, Long> payments = new HashMap<>();
  private final Map<String, Map<String, Long>> reserved = new HashMap<>();

  /** Unused pay-ins made during a shortage, in minor units by bank and currency. */
  private final Map<String, Long> ownParts = new HashMap<>();

  /**
   * @param limits by bank and currency; {@code all} in US cents
   */
  PlainDesk(Map<String, Map<String, Long>> limits) {
    this.limits = limits;
  }

  String capture(Trade trade, Instant now) {
    String id = trade.id().toString();
    if (trades.containsKey(id)) {
      return trades.get(id).equals(trade) ? states.get(id) : "trade_id_conflict";
    }
    if (!limits.containsKey(trade.party()) || !limits.containsKey(trade.counterparty())) {
      return "member_unknown";
    }
    if (!followsFromRate(trade)) {
      return "rate_amount_mismatch";
    }
    if (now.isAfter(MATCHING_ENDS)) {
      return "after_cut_off";
    }
    for (Trade other : trades.values()) {
      if (!trade.references().uti().isEmpty()
          && other.party().equals(trade.party())
          && other.references().uti().equals(trade.references().uti())
          && List.of("ALLEGED", "MATCHED", "SETTLED").contains(states.get(other.id().toString()))) {
        return "uti_used";
      }
    }
    trades.put(id, trade);
    states.put(id, "ALLEGED");
    match(trade);
    return states.get(id);
  }

  /** Whether another trade of the same bank has had this trade's UTI. */
  boolean isUtiUsedBefore(Trade trade) {
    String uti = trade.references().uti();
    return !uti.isEmpty()
        && trades.values().stream()
            .anyMatch(
                other ->
                    other.party().equals(trade.party()) && other.references().uti().equals(uti));
  }

  /**
   * Among several candidates it matches the one with its UTI, otherwise the oldest one without a
   * different UTI.
   */
  private void match(Trade trade) {
    List<Trade> mirrored =
        trades.values().stream()
            .filter(other -> isAlleged(other) && mirrors(other, trade))
            .toList();
    String uti = trade.references().uti();
    Trade best = null;
    for (Trade other : mirrored) {
      String theirs = other.references().uti();
      boolean isSame = !uti.isEmpty() && theirs.equals(uti);
      boolean contradicts = !uti.isEmpty() && !theirs.isEmpty() && !isSame;
      if (isSame || (best == null && !contradicts)) {
        best = other;
        if (isSame) {
          break;
        }
      }
    }
    if (isAlleged(trade) && best != null) {
      matches.put(trade.id().toString(), best.id().toString());
      matches.put(best.id().toString(), trade.id().toString());
      end(trade.id().toString(), "MATCHED");
    }
  }

  private boolean isAlleged(Trade trade) {
    return states.get(trade.id().toString()).equals("ALLEGED");
  }

  private static boolean mirrors(Trade one, Trade other) {
    return one.party().equals(other.counterparty())
        && one.counterparty().equals(other.party())
        && one.paidCurrency().equals(other.receivedCurrency())
        && one.paidAmount() == other.receivedAmount()
        && one.receivedCurrency().equals(other.paidCurrency())
        && one.receivedAmount() == other.paidAmount();
  }

  /**
   * One amount follows from the other at the rate, within one minor unit. Either may be the agreed
   * one.
   */
  private static boolean followsFromRate(Trade trade) {
    var terms = trade.terms();
    int basePlaces = terms.pair().base().equals("JPY") ? 0 : 2;
    int quotePlaces = terms.pair().quote().equals("JPY") ? 0 : 2;
    double base = terms.baseAmount() / Math.pow(10, basePlaces);
    double quote = terms.quoteAmount() / Math.pow(10, quotePlaces);
    double rate = terms.rate().doubleValue();
    return Math.abs(Math.rint(base * rate * Math.pow(10, quotePlaces)) - terms.quoteAmount()) <= 1
        || Math.abs(Math.rint(quote / rate * Math.pow(10, basePlaces)) - terms.baseAmount()) <= 1;
  }

  private void end(String id, String state) {
    states.put(id, state);
    if (matches.containsKey(id)) {
      states.put(matches.get(id), state);
    }
  }

  /** Expires trades that were not matched in time. */
  void expire(Instant now) {
    if (now.isAfter(MATCHING_ENDS)) {
      states.replaceAll((id, state) -> state.equals("ALLEGED") ? "EXPIRED" : state);
    }
  }

  String cancel(String id) {
    if (!states.containsKey(id)) {
      return "trade_not_found";
    }
    if (states.get(id).equals("ALLEGED") || states.get(id).equals("MATCHED")) {
      end(id, "CANCELLED");
      // Other trades may have waited because it made them ambiguous.
      List.copyOf(trades.values()).stream()
          .filter(other -> isAlleged(other) && mirrors(other, trades.get(id)))
          .forEach(this::match);
    }
    return states.get(id);
  }

  String payIn(String bank, String currency, long amount, String reference) {
    Long before = payments.putIfAbsent("in " + bank + currency + reference, amount);
    if (before != null) {
      return before == amount ? "DONE" : "reference_used";
    }
    balances.merge(bank + " " + currency, amount, Long::sum);
    nostro.merge(currency, amount, Long::sum);
    changeOwnPart(bank + " " + currency, amount);
    if (!isShort(key -> key.endsWith(currency))) {
      ownParts.keySet().removeIf(key -> key.endsWith(currency));
    }
    return "DONE";
  }

  private void changeOwnPart(String account, long change) {
    long changed = ownParts.getOrDefault(account, 0L) + change;
    ownParts.put(account, Math.max(0, Math.min(changed, balances.get(account))));
  }

  /** Ends a trade whose amounts have moved. Each bank pays from its own part first. */
  private void settled(Trade trade) {
    end(trade.id().toString(), "SETTLED");
    changeOwnPart(trade.party() + " " + trade.paidCurrency(), -trade.paidAmount());
    changeOwnPart(trade.counterparty() + " " + trade.receivedCurrency(), -trade.receivedAmount());
  }

  String payOut(String bank, String currency, long amount, String reference, Instant now) {
    Long before = payments.get("out " + bank + currency + reference);
    if (before != null) {
      return before == amount ? "DONE" : "reference_used";
    }
    if (balances.getOrDefault(bank + " " + currency, 0L) < amount) {
      return "funds_missing";
    }
    balances.merge(bank + " " + currency, -amount, Long::sum);
    String failure = failure(bank, now);
    balances.merge(bank + " " + currency, amount, Long::sum);
    if (!failure.isEmpty()) {
      return failure;
    }
    if (isShort(key -> key.endsWith(currency))) {
      Map<String, Long> shares = shares(currency);
      long own = freeOwnPart(bank, currency);
      if (amount > own + shares.get(bank)) {
        return "nostro_short";
      }
      shares.merge(bank, Math.min(0, own - amount), Long::sum);
      reserved.put(currency, shares);
    }
    balances.merge(bank + " " + currency, -amount, Long::sum);
    nostro.merge(currency, -amount, Long::sum);
    changeOwnPart(bank + " " + currency, -amount);
    payments.put("out " + bank + currency + reference, amount);
    return "DONE";
  }

  private boolean isShort(Predicate<String> keys) {
    return balances.keySet().stream().filter(keys).anyMatch(key -> balances.get(key) < 0);
  }

  private long freeOwnPart(String bank, String currency) {
    long kept = Math.max(0, netPayment(bank, currency));
    return Math.max(0, ownParts.getOrDefault(bank + " " + currency, 0L) - kept);
  }

  /**
   * What each bank can be paid beyond its own part. Waiting trades and own parts come first, then
   * reserved shares. The rest is divided by largest remainder.
   */
  private Map<String, Long> shares(String currency) {
    Map<String, Long> shares = new TreeMap<>();
    Map<String, Long> rest = new TreeMap<>();
    long funds = nostro.getOrDefault(currency, 0L);
    for (String bank : limits.keySet()) {
      long balance = Math.max(0, balances.getOrDefault(bank + " " + currency, 0L));
      long kept =
          Math.min(balance, Math.max(0, netPayment(bank, currency))) + freeOwnPart(bank, currency);
      long share =
          Math.min(
              balance - kept, reserved.getOrDefault(currency, Map.of()).getOrDefault(bank, 0L));
      shares.put(bank, share);
      rest.put(bank, balance - kept - share);
      funds -= kept + share;
    }
    if (funds > 0) {
      split(funds, rest).forEach((bank, part) -> shares.merge(bank, part, Long::sum));
    }
    return shares;
  }

  private long netPayment(String bank, String currency) {
    return trades.values().stream()
        .filter(side -> side.party().equals(bank))
        .filter(side -> states.get(side.id().toString()).equals("MATCHED"))
        .mapToLong(
            side ->
                (side.paidCurrency().equals(currency) ? side.paidAmount() : 0)
                    - (side.receivedCurrency().equals(currency) ? side.receivedAmount() : 0))
        .sum();
  }

  /** Settles all trades that can settle, alone or as a set. Returns the others with reasons. */
  List<String> settle(Instant now) {
    reserved.keySet().removeIf(currency -> !isShort(key -> key.endsWith(currency)));
    ownParts.keySet().removeIf(account -> !isShort(key -> key.endsWith(account.split(" ")[1])));
    List<String> waiting = settleSingles(now);
    while (settleSet(now)) {
      waiting = settleSingles(now);
    }
    return waiting;
  }

  /** Starts from all trades, and drops one of the first bank that fails until no bank does. */
  private boolean settleSet(Instant now) {
    List<Trade> set = new ArrayList<>();
    for (Trade trade : trades.values()) {
      String id = trade.id().toString();
      if (states.get(id).equals("MATCHED") && !isSecond(id)) {
        set.add(trade);
        move(trade, 1);
      }
    }
    while (true) {
      Optional<String> failing =
          set.stream()
              .flatMap(trade -> Stream.of(trade.party(), trade.counterparty()))
              .sorted()
              .filter(bank -> !failure(bank, now).isEmpty())
              .findFirst();
      if (failing.isEmpty()) {
        set.forEach(this::settled);
        return !set.isEmpty();
      }
      Trade dropped = toDrop(set, failing.get());
      set.remove(dropped);
      move(dropped, -1);
    }
  }

  /** The bank's newest trade among those whose currency is beyond its limit, or short, or any. */
  private Trade toDrop(List<Trade> set, String bank) {
    Trade worst = null;
    int worstRank = 0;
    for (Trade trade : set) {
      if (trade.party().equals(bank) || trade.counterparty().equals(bank)) {
        String paid = trade.party().equals(bank) ? trade.paidCurrency() : trade.receivedCurrency();
        long balance = balances.get(bank + " " + paid);
        int rank =
            (balance < 0 ? 1 : 0) + (balance < -limits.get(bank).getOrDefault(paid, 0L) ? 1 : 0);
        if (rank >= worstRank) {
          worst = trade;
          worstRank = rank;
        }
      }
    }
    return worst;
  }

  /** Oldest first. */
  private List<String> settleSingles(Instant now) {
    List<String> waiting = new ArrayList<>();
    boolean hasSettled = true;
    while (hasSettled) {
      hasSettled = false;
      waiting.clear();
      for (Trade trade : trades.values()) {
        String id = trade.id().toString();
        // Counts each trade once, on the side that was captured first.
        if (!states.get(id).equals("MATCHED") || isSecond(id)) {
          continue;
        }
        move(trade, 1);
        String failure = failure(trade.party(), now);
        failure = failure.isEmpty() ? failure(trade.counterparty(), now) : failure;
        if (failure.isEmpty()) {
          settled(trade);
          hasSettled = true;
        } else {
          move(trade, -1);
          waiting.add(id + " " + failure);
        }
      }
    }
    return waiting;
  }

  private boolean isSecond(String id) {
    List<String> order = List.copyOf(trades.keySet());
    return order.indexOf(matches.get(id)) < order.indexOf(id);
  }

  private void move(Trade trade, int sign) {
    long paid = sign * trade.paidAmount();
    long received = sign * trade.receivedAmount();
    balances.merge(trade.party() + " " + trade.paidCurrency(), -paid, Long::sum);
    balances.merge(trade.counterparty() + " " + trade.paidCurrency(), paid, Long::sum);
    balances.merge(trade.party() + " " + trade.receivedCurrency(), received, Long::sum);
    balances.merge(trade.counterparty() + " " + trade.receivedCurrency(), -received, Long::sum);
  }

  private String failure(String bank, Instant now) {
    long value = 0;
    long shorts = 0;
    boolean isShort = false;
    for (String currency : List.of("EUR", "JPY", "USD")) {
      long balance = balances.getOrDefault(bank + " " + currency, 0L);
      boolean isLow = !now.isBefore(EURO_FALLS);
      String rate =
          switch (currency) {
            case "EUR" -> isLow ? "1.0500" : "1.1000";
            case "JPY" -> "0.006700";
            default -> "1";
          };
      int haircutPpm =
          switch (currency) {
            case "EUR" -> isLow ? 80_000 : 50_000;
            case "JPY" -> 60_000;
            default -> 0;
          };
      long cents =
          BigDecimal.valueOf(balance, currency.equals("JPY") ? 0 : 2)
              .multiply(new BigDecimal(rate))
              .multiply(BigDecimal.valueOf(1_000_000 + (balance < 0 ? 1 : -1) * haircutPpm, 6))
              .setScale(2, RoundingMode.FLOOR)
              .unscaledValue()
              .longValueExact();
      value += cents;
      shorts += Math.min(0, cents);
      isShort |= balance < -limits.get(bank).getOrDefault(currency, 0L);
    }
    if (value < 0) {
      return "account_value";
    }
    if (isShort) {
      return "short_position_limit";
    }
    return -shorts > limits.get(bank).get("all") ? "aggregate_short_position_limit" : "";
  }

  /** States of all trades, by id. */
  Map<String, String> states() {
    return states;
  }

  /** Balances other than zero, by bank and currency. */
  Map<String, Long> balances() {
    Map<String, Long> held = new TreeMap<>(balances);
    held.values().removeIf(amount -> amount == 0);
    return held;
  }

  /** By largest remainders. */
  private static Map<String, Long> split(long amount, Map<String, Long> weights) {
    long total = weights.values().stream().mapToLong(Long::longValue).sum();
    Map<String, Long> parts = new TreeMap<>();
    weights.forEach((bank, weight) -> parts.put(bank, amount * weight / total));
    weights.keySet().stream()
        .sorted(Comparator.comparing(bank -> -(amount * weights.get(bank) % total)))
        .limit(amount - parts.values().stream().mapToLong(Long::longValue).sum())
        .forEach(bank -> parts.merge(bank, 1L, Long::sum));
    parts.values().removeIf(part -> part == 0);
    return parts;
  }
}
