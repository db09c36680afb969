package io.tallystick.cards.window;

import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.SettlementDay;
import io.tallystick.cards.table.TableName;
import io.tallystick.cards.window.OpenWindows.Key;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.ToLongFunction;
import java.util.stream.Collectors;

/**
 * Reads what members owe in closed windows that have not settled. A net is overdue once its window
 * is held or past its funding deadline, and stays overdue if the held window is carried. Not
 * thread-safe.
 */
public final class WindowDebts {
  private final Ledger ledger;
  private final WindowReads reads;
  private final OpenWindows open;
  private final Catalogue catalogue;
  private final Map<Key, Closed> closed = new HashMap<>();

  /**
   * What a member has to pay for one window.
   *
   * @param amount minor units; negative for a creditor
   * @param overdue the part of the amount that should have been paid
   */
  public record Debt(String member, String currency, long amount, long overdue) {
    public long debit() {
      return Math.max(0, amount);
    }
  }

  /** What never changes about a closed window. */
  private record Closed(Nets nets, Optional<Instant> deadline, List<Debt> carriedIn) {}

  public WindowDebts(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.open = new OpenWindows(ledger, reads);
    this.catalogue = catalogue;
  }

  /** Includes the nets that were carried into the open window. */
  public List<Debt> read() {
    open.update();
    List<StateChange> states = open.states();
    closed.keySet().retainAll(states.stream().map(Key::of).collect(Collectors.toSet()));
    Instant now = Instant.ofEpochSecond(0, ledger.newestNs());
    List<Debt> debts = carried(reads.beganNs(reads.latestClosed() + 1), Long.MAX_VALUE);
    for (StateChange state : states) {
      Closed window = closed.computeIfAbsent(Key.of(state), this::read);
      boolean isOverdue =
          state.state() == WindowState.HELD
              || window.deadline().filter(deadline -> !now.isBefore(deadline)).isPresent();
      for (Debt debt : debts(window.nets(), state.currency(), isOverdue)) {
        long carried = sum(window.carriedIn(), debt.member(), debt.currency(), Debt::overdue);
        long overdue = Math.min(debt.debit(), isOverdue ? debt.debit() : carried);
        debts.add(new Debt(debt.member(), debt.currency(), debt.amount(), overdue));
      }
    }
    return debts;
  }

  /** Adds up an amount of one member's debts in a currency. */
  public static long sum(
      List<Debt> debts, String member, String currency, ToLongFunction<Debt> amount) {
    return debts.stream()
        .filter(debt -> debt.member().equals(member) && debt.currency().equals(currency))
        .mapToLong(amount)
        .sum();
  }

  private Closed read(Key key) {
    Settled mark = reads.mark(key.window()).orElseThrow();
    return new Closed(
        reads.nets(key.window(), key.currency()),
        catalogue
            .asOf(Set.of(TableName.FUNDING, TableName.DAYS), mark.timestampNs())
            .settlementDay(key.currency(), mark.time())
            .map(SettlementDay::fundingUntil),
        carried(reads.beganNs(key.window()), mark.timestampNs()));
  }

  /** The debts of the windows that were carried in a period. */
  private List<Debt> carried(long fromNs, long toNs) {
    List<Debt> debts = new ArrayList<>();
    for (StateChange state : reads.changes(fromNs, toNs)) {
      if (state.state() == WindowState.CARRIED) {
        boolean wasHeld = reads.before(state).state() == WindowState.HELD;
        debts.addAll(
            debts(reads.nets(state.window(), state.currency()), state.currency(), wasHeld));
      }
    }
    return debts;
  }

  private static List<Debt> debts(Nets nets, String currency, boolean isOverdue) {
    return nets.byMember().entrySet().stream()
        .map(
            net ->
                new Debt(
                    net.getKey(),
                    currency,
                    -net.getValue(),
                    isOverdue ? Math.max(0, -net.getValue()) : 0))
        .toList();
  }
}
