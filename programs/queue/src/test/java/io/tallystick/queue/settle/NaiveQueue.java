package io.tallystick.queue.settle;

import io.tallystick.queue.settle.payment.Priority;
import io.tallystick.queue.settle.payment.State;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The queue's rules in plain collections, for one currency and few payments. */
final class NaiveQueue {
  /** A payment; times are in seconds. */
  static final class Item {
    final String payer;
    final String payee;
    final long amount;
    final long notBefore;
    final long notAfter;
    Priority priority;
    State state = State.WAITING;

    Item(
        String payer, String payee, long amount, Priority priority, long notBefore, long notAfter) {
      this.payer = payer;
      this.payee = payee;
      this.amount = amount;
      this.priority = priority;
      this.notBefore = notBefore;
      this.notAfter = notAfter;
    }
  }

  final Map<String, Item> items = new TreeMap<>();
  final Map<String, Long> balances = new HashMap<>();
  private final List<Item> entered = new ArrayList<>();

  void enter(String name, Item item, long now) {
    items.put(name, item);
    entered.add(item);
    List<Item> due = due(now);
    if (!due.contains(item)) {
      return;
    }
    if (balance(item.payer) >= item.amount && !isBehind(item, due)) {
      settle(List.of(item));
    } else {
      settle(choose(between(item.payer, item.payee, due)));
    }
  }

  void run(long now) {
    for (Item item : entered) {
      if (!item.state.isLast() && now > item.notAfter) {
        item.state = State.EXPIRED;
      }
    }
    settle(choose(due(now)));
  }

  long open() {
    return entered.stream().filter(item -> !item.state.isLast()).count();
  }

  long balance(String bank) {
    return balances.getOrDefault(bank, 0L);
  }

  private List<Item> due(long now) {
    return entered.stream()
        .filter(item -> item.state == State.WAITING)
        .filter(item -> item.notBefore <= now && now <= item.notAfter)
        .sorted(Comparator.comparing(item -> item.priority))
        .toList();
  }

  /** Whether an urgent or high-priority payment of the same bank precedes it. */
  private static boolean isBehind(Item item, List<Item> due) {
    return due.subList(0, due.indexOf(item)).stream()
        .anyMatch(other -> other.payer.equals(item.payer) && other.priority != Priority.NORMAL);
  }

  /**
   * Payments between two banks, except those after an urgent or high-priority payment to a third
   * bank.
   */
  private static List<Item> between(String one, String other, List<Item> due) {
    List<String> pair = List.of(one, other);
    List<Item> third =
        due.stream()
            .filter(item -> pair.contains(item.payer) && !pair.contains(item.payee))
            .toList();
    return due.stream()
        .filter(item -> pair.contains(item.payer) && pair.contains(item.payee))
        .filter(
            item -> {
              List<Item> both = new ArrayList<>(due);
              both.retainAll(concat(third, item));
              return !isBehind(item, both);
            })
        .toList();
  }

  private static List<Item> concat(List<Item> items, Item item) {
    List<Item> all = new ArrayList<>(items);
    all.add(item);
    return all;
  }

  private List<Item> choose(List<Item> due) {
    List<Item> chosen = new ArrayList<>();
    List<Item> rest = new ArrayList<>(due);
    while (true) {
      List<Item> inOrder = inOrder(rest, chosen);
      List<Item> found = new ArrayList<>(hasFirm(inOrder) ? inOrder : List.of());
      chosen.addAll(found);
      rest.removeAll(found);
      List<Item> left = List.copyOf(rest);
      List<Item> free = best(left.stream().filter(item -> !isBehind(item, left)).toList(), chosen);
      chosen.addAll(free);
      rest.removeAll(free);
      if (!hasFirm(found) && !hasFirm(free)) {
        return chosen;
      }
    }
  }

  private static boolean hasFirm(List<Item> items) {
    return items.stream().anyMatch(item -> item.priority != Priority.NORMAL);
  }

  /** Selects all payments, and removes the last one of a bank while that bank has a shortfall. */
  private List<Item> inOrder(List<Item> rest, List<Item> chosen) {
    List<Item> set = new ArrayList<>(rest);
    while (true) {
      String lacking = shortBank(set, chosen);
      if (lacking == null) {
        return set;
      }
      int last = set.size() - 1;
      while (!set.get(last).payer.equals(lacking)) {
        last--;
      }
      set.remove(last);
    }
  }

  /** The subset with the highest value that leaves no bank with a shortfall. */
  private List<Item> best(List<Item> free, List<Item> chosen) {
    List<Item> best = List.of();
    for (int bits = 0; bits < 1 << free.size(); bits++) {
      List<Item> set = new ArrayList<>();
      for (int at = 0; at < free.size(); at++) {
        if ((bits >> at & 1) == 1) {
          set.add(free.get(at));
        }
      }
      if (sum(set) > sum(best) && shortBank(set, chosen) == null) {
        best = set;
      }
    }
    return best;
  }

  private static long sum(List<Item> items) {
    return items.stream().mapToLong(item -> item.amount).sum();
  }

  private String shortBank(List<Item> set, List<Item> chosen) {
    Map<String, Long> after = new TreeMap<>(balances);
    move(set, after);
    move(chosen, after);
    return after.entrySet().stream()
        .filter(bank -> bank.getValue() < 0)
        .map(Map.Entry::getKey)
        .findFirst()
        .orElse(null);
  }

  private void settle(List<Item> set) {
    move(set, balances);
    set.forEach(item -> item.state = State.SETTLED);
  }

  private static void move(List<Item> set, Map<String, Long> balances) {
    for (Item item : set) {
      balances.merge(item.payer, -item.amount, Long::sum);
      balances.merge(item.payee, item.amount, Long::sum);
    }
  }
}
