package io.tallystick.fx.club.position;

import io.tallystick.client.Balances;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.Limits;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Reserves;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.ToLongFunction;

/**
 * Balances of all members with the limits on the ledger. The desk updates them as it selects
 * trades, until the next read.
 */
public final class Positions {
  private final Map<String, Exposure> byMember;
  private final int currencies;

  /**
   * @param currencies number of currencies that the desk settles
   */
  public Positions(Map<String, Exposure> byMember, int currencies) {
    this.byMember = new HashMap<>(byMember);
    this.currencies = currencies;
  }

  /**
   * Reads all balances as of one moment. Current ones are less the members' debts; the ledger keeps
   * no history of those.
   *
   * @param atNs nanoseconds since 1970, or {@link Ledger#NOW}
   * @param valuations current valuation of each currency
   * @param amount {@link Balances#net} for reports, {@link Balances#available} for decisions to
   *     pay, which leaves out disputed credits
   */
  public static Positions read(
      Ledger ledger,
      DeskTables tables,
      Map<String, Valuation> valuations,
      long atNs,
      ToLongFunction<Balances> amount) {
    return of(ledger.balances(accounts(tables, atNs), atNs), tables, valuations, amount);
  }

  /** The accounts that can be read for a time. */
  static List<String> accounts(DeskTables tables, long atNs) {
    Collection<String> currencies = tables.instalments().keySet();
    List<String> names = new ArrayList<>();
    for (String member : tables.members().keySet()) {
      for (String currency : currencies) {
        names.add(Accounts.balance(member, currency));
        names.add(Reserves.FX.account(Accounts.balance(member, currency)));
        names.add(Accounts.line(member, currency));
        if (atNs == Ledger.NOW) {
          names.add(Accounts.debt(member, currency));
        }
      }
    }
    return names;
  }

  static Positions of(
      Map<String, Balances> balances,
      DeskTables tables,
      Map<String, Valuation> valuations,
      ToLongFunction<Balances> amount) {
    Collection<String> currencies = tables.instalments().keySet();
    Map<String, Exposure> byMember = new HashMap<>();
    for (Member member : tables.members().values()) {
      Map<String, Long> lines = new HashMap<>();
      for (String currency : currencies) {
        // The line is negative by the limit that it has granted.
        String line = Accounts.line(member.id(), currency);
        lines.put(currency, -balances.getOrDefault(line, Balances.ZERO).net());
      }
      Limits limits = new Limits(lines, member.limits().aggregateCents());
      Exposure exposure = new Exposure(valuations, limits);
      for (String currency : currencies) {
        String account = Accounts.balance(member.id(), currency);
        long withLine = amount.applyAsLong(Reserves.FX.asHold(balances, account));
        String debt = Accounts.debt(member.id(), currency);
        long owed = -balances.getOrDefault(debt, Balances.ZERO).net();
        exposure.add(currency, withLine - lines.get(currency) - owed);
      }
      byMember.put(member.id(), exposure);
    }
    return new Positions(byMember, currencies.size());
  }

  /** An independent copy. */
  public Positions copy() {
    Map<String, Exposure> copies = new HashMap<>();
    byMember.forEach((member, exposure) -> copies.put(member, exposure.copy()));
    return new Positions(copies, currencies);
  }

  /** Whether balances, limits and rates are the same in both. */
  public boolean isSameAs(Positions other) {
    return byMember.keySet().equals(other.byMember.keySet())
        && byMember.keySet().stream().allMatch(member -> of(member).isSameAs(other.of(member)));
  }

  /** Number of balances: one for each member and currency. */
  public int accounts() {
    return byMember.size() * currencies;
  }

  /** Whether both banks of a trade are members, and both currencies have a rate. */
  public boolean canTest(MatchedTrade trade) {
    Trade side = trade.first();
    Exposure party = byMember.get(side.party());
    return party != null
        && byMember.containsKey(side.counterparty())
        && party.canValue(side.paidCurrency())
        && party.canValue(side.receivedCurrency());
  }

  /** Books both legs of a trade. */
  public void settle(MatchedTrade trade) {
    book(trade, 1);
  }

  /** Reverses {@link #settle}. */
  public void unsettle(MatchedTrade trade) {
    book(trade, -1);
  }

  private void book(MatchedTrade trade, int sign) {
    for (Trade side : trade.sides()) {
      Exposure exposure = of(side.party());
      exposure.add(side.paidCurrency(), -sign * side.paidAmount());
      exposure.add(side.receivedCurrency(), sign * side.receivedAmount());
    }
  }

  /** Sets aside up to an amount of a long balance, for an earlier value date. */
  public void reserve(String member, String currency, long amount) {
    Exposure exposure = of(member);
    exposure.add(currency, -Math.min(amount, Math.max(0, exposure.balance(currency))));
  }

  /** A member's balances; empty if the tables do not list it. */
  public Optional<Exposure> find(String member) {
    return Optional.ofNullable(byMember.get(member));
  }

  /** A member's balances; fails with {@code member_unknown} if the tables do not list it. */
  public Exposure of(String member) {
    return find(member).orElseThrow(() -> DeskTables.unknownMember(member));
  }
}
