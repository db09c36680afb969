package io.tallystick.fx.club.defaults.book;

import io.tallystick.base.Checks;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.event.defaults.ClaimChanged;
import io.tallystick.fx.club.event.defaults.DateHeld;
import io.tallystick.fx.club.event.defaults.OrdersCounted;
import io.tallystick.fx.club.event.defaults.OwnFundsCounted;
import io.tallystick.fx.club.event.defaults.SharesDue;
import io.tallystick.fx.club.event.defaults.StakeChanged;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.event.standing.FoundShort;
import io.tallystick.program.event.standing.OrderEnded;
import io.tallystick.program.event.standing.StandingChanged;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The state of all defaults, replayed from the procedure's records and approved orders. It holds
 * only what is unresolved, and one number for each bank. Not thread-safe.
 */
public final class DefaultBook {
  private final Set<DefaultOrder> approved = new LinkedHashSet<>();
  private final NavigableSet<LocalDate> held = new TreeSet<>();
  private final Map<String, NavigableSet<LocalDate>> shortDays = new TreeMap<>();
  private final SortedSet<String> suspended = new TreeSet<>();
  private final Map<String, Integer> nextOrders = new TreeMap<>();

  /** By defaulter, currency and member. */
  private final Map<String, Claim> claims = new TreeMap<>();

  private final Map<Position, Long> dues = new TreeMap<>();

  /** By kind and currency, then by bank. */
  private final Map<Amounts, Map<String, Long>> amounts = new LinkedHashMap<>();

  /** By currency. */
  private final Map<String, Long> countedNs = new TreeMap<>();

  private final SortedSet<String> overdue = new TreeSet<>();

  private record Amounts(StakeChanged.Kind kind, String currency) {}

  /** Applies a record or an approved order. */
  public void take(Event event) {
    if (event instanceof DefaultOrder order) {
      approved.add(order);
    } else if (event instanceof OrderEnded ended) {
      approved.remove(ended.order());
    } else if (event instanceof DateHeld date) {
      held.add(date.valueDate());
    } else if (event instanceof FoundShort found) {
      shortDays.computeIfAbsent(found.bank(), bank -> new TreeSet<>()).add(found.valueDate());
    } else if (event instanceof StandingChanged changed) {
      takeStanding(changed);
    } else if (event instanceof OrdersCounted orders) {
      nextOrders.put(orders.bank(), orders.next());
    } else if (event instanceof ClaimChanged changed) {
      Claim claim = changed.claim();
      claims.put(key(claim.defaulter(), claim.currency(), claim.member()), claim);
    } else if (event instanceof SharesDue due) {
      set(dues, due.position(), due.amount());
    } else if (event instanceof StakeChanged stake) {
      Amounts key = new Amounts(stake.kind(), stake.currency());
      set(amounts.computeIfAbsent(key, any -> new TreeMap<>()), stake.bank(), stake.amount());
      amounts.values().removeIf(Map::isEmpty);
    } else if (event instanceof OwnFundsCounted counted) {
      set(countedNs, counted.currency(), counted.atNs());
    } else {
      Checks.that(false, "the book takes records and orders");
    }
  }

  private void takeStanding(StandingChanged changed) {
    String bank = changed.bank();
    switch (changed.standing()) {
      case OVERDUE -> overdue.add(bank);
      case CLEARED -> {
        shortDays.remove(bank);
        overdue.remove(bank);
      }
      case SUSPENDED -> suspended.add(bank);
      case REINSTATED -> {
        suspended.remove(bank);
        overdue.remove(bank);
        shortDays.remove(bank);
        claims.values().removeIf(claim -> claim.defaulter().equals(bank));
      }
    }
  }

  private static <K> void set(Map<K, Long> amounts, K key, long amount) {
    amounts.put(key, amount);
    amounts.remove(key, 0L);
  }

  private static String key(String defaulter, String currency, String member) {
    return defaulter + ' ' + currency + ' ' + member;
  }

  public void closed(LocalDate valueDate) {
    held.remove(valueDate);
  }

  /** Events that rebuild this state in an empty book. */
  public List<Event> events() {
    List<Event> events = new ArrayList<>(approved);
    held.forEach(day -> events.add(new DateHeld(day)));
    shortDays.forEach((bank, days) -> days.forEach(day -> events.add(new FoundShort(bank, day))));
    suspended.forEach(bank -> events.add(StandingChanged.suspended(bank)));
    nextOrders.forEach((bank, number) -> events.add(new OrdersCounted(bank, number)));
    claims.values().forEach(claim -> events.add(new ClaimChanged(claim)));
    dues.forEach((position, amount) -> events.add(new SharesDue(position, amount)));
    amounts.forEach(
        (key, byBank) ->
            byBank.forEach(
                (bank, amount) ->
                    events.add(new StakeChanged(key.kind, bank, key.currency, amount))));
    countedNs.forEach((currency, atNs) -> events.add(new OwnFundsCounted(currency, atNs)));
    overdue.forEach(bank -> events.add(StandingChanged.overdue(bank)));
    return events;
  }

  /** Orders that are approved but not yet carried out, oldest first. */
  public List<DefaultOrder> approved() {
    return List.copyOf(approved);
  }

  /** Value dates that short banks keep open after their close. */
  public NavigableSet<LocalDate> held() {
    return Collections.unmodifiableNavigableSet(held);
  }

  /** Banks that are suspended, or have been short ever since a close. */
  public SortedSet<String> defaulters() {
    SortedSet<String> banks = new TreeSet<>(suspended);
    banks.addAll(shortDays.keySet());
    return banks;
  }

  /** The value dates of a bank's present default. */
  public NavigableSet<LocalDate> shortDays(String bank) {
    return Collections.unmodifiableNavigableSet(shortDays.getOrDefault(bank, new TreeSet<>()));
  }

  public boolean isSuspended(String bank) {
    return suspended.contains(bank);
  }

  /** Whether neither bank of a trade is suspended. */
  public boolean maySettle(MatchedTrade trade) {
    return !isSuspended(trade.first().party()) && !isSuspended(trade.second().party());
  }

  /** Distinguishes an order on a bank from an equal one that has ended. From 1. */
  public int nextOrder(String bank) {
    return nextOrders.getOrDefault(bank, 1);
  }

  /** By defaulter, currency and member. They end with the defaulter's reinstatement. */
  public List<Claim> claims() {
    return List.copyOf(claims.values());
  }

  /** By member. */
  public List<Claim> claims(String defaulter, String currency) {
    return claims.values().stream()
        .filter(claim -> claim.defaulter().equals(defaulter) && claim.currency().equals(currency))
        .toList();
  }

  /** A member's claim; of 0 if it has none. */
  public Claim claim(String defaulter, String currency, String member) {
    return claims.getOrDefault(
        key(defaulter, currency, member), new Claim(defaulter, currency, member, 0, 0, 0));
  }

  /** Minor units that a defaulter owes to those who have shared its loss. */
  public long unrecovered(String defaulter, String currency) {
    return claims(defaulter, currency).stream().mapToLong(Claim::outstanding).sum();
  }

  /** Loss shares that are not collected yet, as negative net positions. */
  public List<Net> sharesDue() {
    return dues.entrySet().stream().map(due -> new Net(due.getKey(), -due.getValue())).toList();
  }

  /** Minor units of the loss shares that a member has to pay on one date. */
  public long shareDue(Position position) {
    return dues.getOrDefault(position, 0L);
  }

  /** The same for all dates. */
  public long shareDue(String member, String currency) {
    return dues.entrySet().stream()
        .filter(due -> due.getKey().member().equals(member))
        .filter(due -> due.getKey().currency().equals(currency))
        .mapToLong(Map.Entry::getValue)
        .sum();
  }

  /** Minor units by bank. */
  public Map<String, Long> amounts(StakeChanged.Kind kind, String currency) {
    return Collections.unmodifiableMap(amounts.getOrDefault(new Amounts(kind, currency), Map.of()));
  }

  /** See {@link OwnFundsCounted}. */
  public long countedNs(String currency) {
    return countedNs.getOrDefault(currency, 0L);
  }

  /** The currencies whose shortage is on record. */
  public Set<String> allottedCurrencies() {
    Set<String> currencies = new TreeSet<>(countedNs.keySet());
    amounts.keySet().stream()
        .filter(key -> key.kind == StakeChanged.Kind.ALLOTTED)
        .forEach(key -> currencies.add(key.currency));
    return currencies;
  }

  /** Banks whose pay-in is overdue before any close. */
  public SortedSet<String> overdue() {
    return Collections.unmodifiableSortedSet(overdue);
  }
}
