package io.tallystick.fx.club.defaults;

import io.tallystick.client.Balances;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongFunction;
import java.util.stream.Stream;

/** Reads members' positions at earlier times, which are in nanoseconds since 1970. */
final class PastPositions {
  private static final int PAGE_ROWS = 256;

  private final DefaultContext desk;

  PastPositions(DefaultContext desk) {
    this.desk = desk;
  }

  /** Minor units, as in {@link io.tallystick.fx.club.position.Positions}. */
  long of(String member, String currency, long atNs) {
    return of(List.of(member), currency, atNs).get(member);
  }

  private Map<String, Long> of(Collection<String> members, String currency, long atNs) {
    List<String> kept = new ArrayList<>();
    List<String> debts = new ArrayList<>();
    for (String member : members) {
      kept.addAll(List.of(Accounts.balance(member, currency), Accounts.line(member, currency)));
      debts.add(Accounts.debt(member, currency));
    }
    Map<String, Balances> then = desk.ledger().balances(kept, atNs);
    Map<String, Balances> now = desk.ledger().balances(debts, Ledger.NOW);
    Map<String, Long> positions = new HashMap<>();
    for (String member : members) {
      positions.put(
          member,
          then.get(Accounts.balance(member, currency)).net()
              + then.get(Accounts.line(member, currency)).net());
      // A debt's account keeps no history of its balance, but has few transfers.
      String debt = Accounts.debt(member, currency);
      if (now.get(debt).debitsPosted() > 0) {
        desk.ledger()
            .transfersOf(
                debt, 0, atNs, row -> positions.merge(member, change(row, debt), Long::sum));
      }
    }
    return positions;
  }

  /** Minor units of a member's loss shares that were not collected yet. */
  long shareDue(String member, String currency, long atNs) {
    String account = Accounts.lossShare(member, currency);
    return -desk.ledger().balances(List.of(account), atNs).get(account).net();
  }

  /** The position that the collection of those shares would have left. */
  long afterShares(String member, String currency, long atNs) {
    return of(member, currency, atNs) - shareDue(member, currency, atNs);
  }

  /** Whether a member was short of any currency, or lacked the money for a loss share. */
  boolean wasShort(String member, long atNs) {
    return desk.currencies().stream().anyMatch(currency -> afterShares(member, currency, atNs) < 0);
  }

  /** Whether any member was short of a currency, or owed a loss share in it. */
  boolean wasShortOf(String currency, long atNs) {
    List<String> shares =
        desk.members().stream().map(member -> Accounts.lossShare(member, currency)).toList();
    return of(desk.members(), currency, atNs).values().stream().anyMatch(amount -> amount < 0)
        || desk.ledger().balances(shares, atNs).values().stream().anyMatch(one -> one.net() < 0);
  }

  /** The transfers of a code after a time, newest first. Reads only as far as the caller does. */
  Stream<Settled> newestFirst(int code, long afterNs) {
    LongFunction<List<Settled>> until =
        toNs ->
            toNs <= afterNs
                ? List.of()
                : desk.ledger().latest(Query.of(code).between(afterNs + 1, toNs), PAGE_ROWS);
    return Stream.iterate(
            until.apply(Long.MAX_VALUE),
            page -> !page.isEmpty(),
            page -> until.apply(page.get(page.size() - 1).timestampNs() - 1))
        .flatMap(List::stream);
  }

  /** Minor units that a transfer adds to one of its accounts. */
  static long change(Settled row, String account) {
    long amount = row.movement().amount();
    return row.movement().credit().equals(account) ? amount : -amount;
  }
}
