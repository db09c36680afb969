package io.tallystick.fx.defaults.book;

import io.tallystick.fx.net.Net;
import io.tallystick.fx.net.Net.Position;
import io.tallystick.fx.trade.MatchedTrade;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Arrays;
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
 * The state of all defaults, replayed from {@link Note}s and approved {@link Order}s. It holds only
 * what is unresolved, and one number for each bank. Not thread-safe.
 */
public final class DefaultBook {
  private final Set<Order> approved = new LinkedHashSet<>();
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

  private record Amounts(Note kind, String currency) {}

  /** Applies a {@link Note}, or the note of an approved order. */
  public void take(String note) {
    Arrays.stream(Note.values())
        .filter(kind -> kind.begins(note))
        .findFirst()
        .ifPresentOrElse(kind -> take(kind, note), () -> approved.add(Order.read(note)));
  }

  private void take(Note kind, String note) {
    String[] words = note.split(" ");
    switch (kind) {
      case HELD -> held.add(LocalDate.parse(words[1]));
      case SHORT ->
          shortDays
              .computeIfAbsent(words[1], bank -> new TreeSet<>())
              .add(LocalDate.parse(words[2]));
      case OVERDUE -> overdue.add(words[1]);
      case CLEARED -> {
        shortDays.remove(words[1]);
        overdue.remove(words[1]);
      }
      case SUSPENDED -> suspended.add(words[1]);
      case REINSTATED -> {
        suspended.remove(words[1]);
        overdue.remove(words[1]);
        shortDays.remove(words[1]);
        claims.values().removeIf(claim -> claim.defaulter().equals(words[1]));
      }
      case ORDERS -> nextOrders.put(words[1], Integer.parseInt(words[2]));
      case CLAIM ->
          claims.put(
              key(words[1], words[2], words[3]),
              new Claim(
                  words[1],
                  words[2],
                  words[3],
                  Long.parseLong(words[4]),
                  Long.parseLong(words[5]),
                  Long.parseLong(words[6])));
      case DUE -> set(dues, new Position(words[1], words[2], LocalDate.parse(words[3])), words[4]);
      case ALLOTTED, OWN, WITHDRAWN -> {
        set(
            amounts.computeIfAbsent(new Amounts(kind, words[2]), any -> new TreeMap<>()),
            words[1],
            words[3]);
        amounts.values().removeIf(Map::isEmpty);
      }
      case COUNTED -> set(countedNs, words[1], words[2]);
      case DONE -> approved.remove(Order.read(note.split(" ", 2)[1]));
      case LAPSED -> approved.remove(Order.read(note.split(" ", 3)[2]));
    }
  }

  private static <K> void set(Map<K, Long> amounts, K key, String amount) {
    amounts.put(key, Long.parseLong(amount));
    amounts.remove(key, 0L);
  }

  private static String key(String defaulter, String currency, String member) {
    return defaulter + ' ' + currency + ' ' + member;
  }

  public void closed(LocalDate valueDate) {
    held.remove(valueDate);
  }

  /** Notes that rebuild this state in an empty book. */
  public List<String> notes() {
    List<String> notes = new ArrayList<>();
    approved.forEach(order -> notes.add(order.note()));
    held.forEach(day -> notes.add(Note.HELD.of(day)));
    shortDays.forEach((bank, days) -> days.forEach(day -> notes.add(Note.SHORT.of(bank, day))));
    suspended.forEach(bank -> notes.add(Note.SUSPENDED.of(bank)));
    nextOrders.forEach((bank, number) -> notes.add(Note.ORDERS.of(bank, number)));
    claims.values().forEach(claim -> notes.add(Note.claim(claim)));
    dues.forEach((position, amount) -> notes.add(Note.due(position, amount)));
    amounts.forEach(
        (key, byBank) ->
            byBank.forEach((bank, amount) -> notes.add(key.kind.of(bank, key.currency, amount))));
    countedNs.forEach((currency, atNs) -> notes.add(Note.COUNTED.of(currency, atNs)));
    overdue.forEach(bank -> notes.add(Note.OVERDUE.of(bank)));
    return notes;
  }

  /** Orders that are approved but not yet carried out, oldest first. */
  public List<Order> approved() {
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

  /** Minor units by bank, of {@link Note#ALLOTTED}, {@link Note#OWN} or {@link Note#WITHDRAWN}. */
  public Map<String, Long> amounts(Note kind, String currency) {
    return Collections.unmodifiableMap(amounts.getOrDefault(new Amounts(kind, currency), Map.of()));
  }

  /** See {@link Note#COUNTED}. */
  public long countedNs(String currency) {
    return countedNs.getOrDefault(currency, 0L);
  }

  /** The currencies whose shortage is on record. */
  public Set<String> allottedCurrencies() {
    Set<String> currencies = new TreeSet<>(countedNs.keySet());
    amounts.keySet().stream()
        .filter(key -> key.kind == Note.ALLOTTED)
        .forEach(key -> currencies.add(key.currency));
    return currencies;
  }

  /** See {@link Note#OVERDUE}. */
  public SortedSet<String> overdue() {
    return Collections.unmodifiableSortedSet(overdue);
  }
}
