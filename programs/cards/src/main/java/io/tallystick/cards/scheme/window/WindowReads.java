package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.event.table.TableChanged;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.client.Balances;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Reserves;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;

/** Reads windows from the ledger. Not thread-safe. */
public final class WindowReads {
  private final Ledger ledger;
  private final Ids ids = new Ids();
  private final NumberedTransfers marks;

  public WindowReads(Ledger ledger) {
    this.ledger = ledger;
    this.marks = new NumberedTransfers(ledger, window -> WindowClosed.id(window, ids));
  }

  /** The number of the last closed window; 0 if there is none. */
  public int latestClosed() {
    return marks.last().number();
  }

  /** The close of a window. */
  public Optional<Settled> mark(int window) {
    return marks.find(window);
  }

  /**
   * When a window began, in nanoseconds since 1970: when the previous one was closed or, for the
   * first one, when the first members were loaded.
   */
  public long beganNs(int window) {
    Id begin =
        window > 1
            ? WindowClosed.id(window - 1, ids)
            : TableChanged.id(TableName.MEMBERS.wireName(), 1);
    return ledger.find(begin).orElseThrow().timestampNs();
  }

  /** All states of a window, by currency and number. */
  public List<StateChange> history(int window) {
    return mark(window)
        .map(
            mark ->
                changes(
                    Query.of(Code.WINDOW_STATE)
                        .with(window)
                        .between(mark.timestampNs(), Long.MAX_VALUE)))
        .orElse(List.of());
  }

  /** All states of windows in a period, by currency and number. */
  public List<StateChange> changes(long fromNs, long toNs) {
    return changes(Query.of(Code.WINDOW_STATE).between(fromNs, toNs));
  }

  private List<StateChange> changes(Query query) {
    return ledger.find(query).stream()
        .map(StateChange::of)
        .sorted(Comparator.comparing(StateChange::currency).thenComparing(StateChange::number))
        .toList();
  }

  /** The latest state of each currency. */
  public SortedMap<String, StateChange> states(int window) {
    SortedMap<String, StateChange> states = new TreeMap<>();
    history(window).forEach(change -> states.merge(change.currency(), change, StateChange::later));
    return states;
  }

  /** The latest states of a window and all later ones by currency, the newest window first. */
  public SortedMap<Integer, SortedMap<String, StateChange>> statesFrom(int window) {
    SortedMap<Integer, SortedMap<String, StateChange>> all =
        new TreeMap<>(Comparator.reverseOrder());
    long fromNs = mark(window).map(Settled::timestampNs).orElse(Long.MAX_VALUE);
    for (StateChange change : changes(fromNs, Long.MAX_VALUE)) {
      if (change.window() >= window) {
        all.computeIfAbsent(change.window(), one -> new TreeMap<>())
            .merge(change.currency(), change, StateChange::later);
      }
    }
    return all;
  }

  /** The latest state of one currency. */
  public Optional<StateChange> state(int window, String currency) {
    return Optional.ofNullable(numbered(window, currency).last().transfer()).map(StateChange::of);
  }

  /** The first state of a currency, whose reason contains the netting efficiency. */
  public StateChange netted(int window, String currency) {
    return numbered(window, currency).find(1).map(StateChange::of).orElseThrow();
  }

  /** Whether the nets of a currency are known. */
  public boolean isNetted(int window, String currency) {
    return numbered(window, currency).find(1).isPresent();
  }

  private NumberedTransfers numbered(int window, String currency) {
    return new NumberedTransfers(ledger, number -> StateChange.id(window, currency, number, ids));
  }

  /** The nets of one currency; empty before it is netted. */
  public Nets nets(int window, String currency) {
    // They settled in one chain with the currency's first state.
    return numbered(window, currency)
        .find(1)
        .map(netted -> Nets.read(currency, notes(window, netted.timestampNs())))
        .orElse(Nets.read(currency, List.of()));
  }

  /** The nets of several currencies. */
  public Map<String, Nets> nets(int window, Collection<String> currencies) {
    // No window is closed before the one before it is netted.
    long toNs = mark(window + 1).map(Settled::timestampNs).orElse(Long.MAX_VALUE);
    List<Settled> notes = notes(window, toNs);
    Map<String, Nets> nets = new TreeMap<>();
    currencies.forEach(currency -> nets.put(currency, Nets.read(currency, notes)));
    return nets;
  }

  private List<Settled> notes(int window, long toNs) {
    long fromNs = mark(window).orElseThrow().timestampNs();
    return ledger.find(Query.of(Code.NETS).with(window).between(fromNs, toNs));
  }

  /** Positions of members at one time, by currency and member. */
  public SortedMap<String, Map<String, Balances>> positions(Collection<Member> members, long atNs) {
    Map<String, Balances> balances =
        ledger.balances(Member.accounts(members, Accounts::position), atNs);
    SortedMap<String, Map<String, Balances>> positions = new TreeMap<>();
    for (Member member : members) {
      for (String currency : member.currencies()) {
        positions
            .computeIfAbsent(currency, one -> new TreeMap<>())
            .put(member.code(), balances.get(Accounts.position(member.code(), currency)));
      }
    }
    return positions;
  }

  /** Funds of the members with a net in a window, and of the network. */
  public Map<String, Funds> funds(Nets nets, String currency) {
    Set<String> members = new TreeSet<>(nets.byMember().keySet());
    members.add(MemberName.NETWORK);
    return funds(members, currency);
  }

  /** Paid-in funds and collateral, by member. What the bank disputes counts as on hold. */
  public Map<String, Funds> funds(Iterable<String> members, String currency) {
    List<String> accounts = new ArrayList<>();
    for (String member : members) {
      accounts.add(Accounts.settlement(member, currency));
      accounts.add(Accounts.collateral(member, currency));
    }
    Map<String, Balances> balances = ledger.balances(Reserves.CARDS.with(accounts), Ledger.NOW);
    Map<String, Funds> funds = new TreeMap<>();
    for (String member : members) {
      funds.put(
          member,
          new Funds(
              Reserves.CARDS.asHold(balances, Accounts.settlement(member, currency)),
              Reserves.CARDS.asHold(balances, Accounts.collateral(member, currency))));
    }
    return funds;
  }
}
