package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.SettlementDay;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.scheme.window.UnsettledWindows.Key;
import io.tallystick.cards.scheme.window.UnsettledWindows.Latest;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Projection;
import java.time.Instant;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Reads the closed windows in which members still owe. Their nets and deadlines never change, and
 * are read once. Not thread-safe.
 */
public final class OpenWindows {
  private final Ledger ledger;
  private final WindowReads reads;
  private final Catalogue catalogue;
  private final Projection<UnsettledWindows> unsettled;
  private Map<Key, Window> known = Map.of();

  /**
   * One currency of a closed window.
   *
   * @param deadline of its funding; empty if the operator decides
   * @param carriedIn the nets of the held windows that were carried into it
   */
  public record Window(Latest latest, Nets nets, Optional<Instant> deadline, List<Nets> carriedIn) {
    public StateChange state() {
      return latest.state();
    }

    public boolean isPastDeadline(Instant now) {
      return deadline.filter(time -> !now.isBefore(time)).isPresent();
    }

    /**
     * A net is overdue once its window is held or past its funding deadline, and stays overdue if
     * the held window is carried.
     */
    private Debt debt(String member, Instant now) {
      long debit = nets.debit(member);
      if (latest.isHeld() || (!latest.isCarried() && isPastDeadline(now))) {
        return new Debt(nets.of(member), debit, debit);
      }
      long carried =
          latest.isCarried() ? 0 : carriedIn.stream().mapToLong(one -> one.debit(member)).sum();
      return new Debt(nets.of(member), debit, Math.min(debit, carried));
    }
  }

  /**
   * A member's sums over the closed windows of a currency that have not settled, in minor units.
   *
   * @param net negative if it owes
   * @param debits of the windows in which it owes
   * @param overdue the part of those that should have been paid
   */
  public record Debt(long net, long debits, long overdue) {
    public static final Debt NONE = new Debt(0, 0, 0);

    private Debt plus(Debt other) {
      return new Debt(net + other.net, debits + other.debits, overdue + other.overdue);
    }
  }

  public OpenWindows(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.catalogue = catalogue;
    this.unsettled = UnsettledWindows.of(ledger);
  }

  /** The oldest first. Includes those that were carried into a window which is not netted yet. */
  public List<Window> read() {
    UnsettledWindows windows = unsettled.catchUp();
    unsettled.saveIfDue();
    Map<Key, Window> now = new LinkedHashMap<>();
    for (Latest latest : windows.owing()) {
      Key key = Key.of(latest.state());
      Window old = known.containsKey(key) ? known.get(key) : read(latest, windows.carriedInto(key));
      now.put(key, new Window(latest, old.nets(), old.deadline(), old.carriedIn()));
    }
    known = now;
    return List.copyOf(now.values());
  }

  private Window read(Latest window, List<Latest> carriedIn) {
    Settled mark = reads.mark(window.state().window()).orElseThrow();
    return new Window(
        window,
        nets(window),
        catalogue
            .asOf(TableName.OF_SETTLEMENT_DAYS, mark.timestampNs())
            .settlementDay(window.state().currency(), mark.time())
            .map(SettlementDay::fundingUntil),
        carriedIn.stream().filter(Latest::isHeld).map(this::nets).toList());
  }

  private Nets nets(Latest window) {
    return reads.nets(window.state().window(), window.state().currency());
  }

  /** What members have to pay in for the windows of a currency. */
  public FundingTotals totals(String currency) {
    List<Window> windows =
        read().stream()
            .filter(one -> one.state().currency().equals(currency) && !one.latest().isCarried())
            .toList();
    // As of the states, or a window that settles in between would be counted without its funds.
    Map<String, Balances> balances =
        ledger.balances(FundingTotals.accounts(currency, windows), unsettled.cursorNs());
    return new FundingTotals(currency, windows, balances);
  }

  /** By the name of a member's position. */
  public Map<String, Debt> debts() {
    List<Window> windows = read();
    Instant now = Instant.ofEpochSecond(0, unsettled.cursorNs());
    Map<String, Debt> debts = new HashMap<>();
    for (Window window : windows) {
      for (String member : window.nets().byMember().keySet()) {
        String position = Accounts.position(member, window.state().currency());
        debts.merge(position, window.debt(member, now), Debt::plus);
      }
    }
    return debts;
  }
}
