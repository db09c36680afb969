package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.window.OpenWindows.Window;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.Reserves;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

/** The unsettled windows of one currency and its members' balances, read at one time. */
public final class FundingTotals {
  private final String currency;
  private final List<Window> windows;
  private final Map<String, Balances> balances;

  /**
   * @param windows the oldest first
   * @param balances of the {@link #accounts} of these windows
   */
  FundingTotals(String currency, List<Window> windows, Map<String, Balances> balances) {
    this.currency = currency;
    this.windows = windows;
    this.balances = balances;
  }

  static List<String> accounts(String currency, List<Window> windows) {
    Set<String> members = new TreeSet<>(Set.of(MemberName.NETWORK));
    windows.forEach(window -> members.addAll(window.nets().byMember().keySet()));
    return members.stream()
        .flatMap(
            member ->
                Stream.of(
                    Accounts.settlement(member, currency),
                    Reserves.CARDS.account(Accounts.settlement(member, currency)),
                    Accounts.debt(member, currency)))
        .toList();
  }

  /**
   * A member's total for a window; all 0 if that has ended meanwhile.
   *
   * @param state the window's latest, or a cover that is being considered
   */
  public FundingTotal of(String member, StateChange state) {
    long earlier = 0;
    for (Window window : windows) {
      if (window.state().window() == state.window()) {
        long debt = -balances.get(Accounts.debt(member, currency)).net();
        return new FundingTotal(
            due(member, state, window.nets()), debt, earlier, settlement(member).available());
      }
      earlier += due(member, window.state(), window.nets());
    }
    return new FundingTotal(0, 0, 0, 0);
  }

  /** The network also pays what it covers, less what the window pays it. */
  private long due(String member, StateChange state, Nets nets) {
    if (!member.equals(MemberName.NETWORK) || !state.covered()) {
      return nets.debit(member);
    }
    Map<String, Funds> funds = new HashMap<>();
    nets.byMember()
        .keySet()
        .forEach(one -> funds.put(one, new Funds(settlement(one), Balances.ZERO)));
    long missing = Shortfall.toCover(Shortfall.of(nets, funds));
    return state.covers(missing) ? Math.max(0, missing - nets.of(member)) : nets.debit(member);
  }

  private Balances settlement(String member) {
    return Reserves.CARDS.asHold(balances, Accounts.settlement(member, currency));
  }
}
