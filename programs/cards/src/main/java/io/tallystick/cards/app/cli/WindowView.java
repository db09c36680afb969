package io.tallystick.cards.app.cli;

import com.fasterxml.jackson.annotation.JsonValue;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.currency.Money;
import io.tallystick.tables.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.function.Consumer;
import java.util.stream.Collectors;

/**
 * A window with its states and nets, and who is short by the present balances. Programs rely on the
 * form of its JSON.
 */
record WindowView(int window, List<Part> parts) {
  /**
   * One currency.
   *
   * @param shortfalls the members that are short now; empty unless funding has begun
   */
  record Part(StateChange change, Nets nets, Optional<List<Shortfall>> shortfalls) {
    String currency() {
      return change.currency();
    }

    WindowState state() {
      return change.state();
    }

    String toSettle() {
      return Money.format(nets.toSettle(), currency());
    }

    /** Why it is in its state: by the present balances where it waits for funds. */
    String why() {
      List<Shortfall> now = shortfalls.orElse(List.of());
      return state() != WindowState.HELD || now.isEmpty()
          ? change.reason()
          : now.stream().map(one -> one.text(currency())).collect(Collectors.joining("; "));
    }

    /** Positive to receive. */
    private Listing<String> members() {
      return Listing.of(nets.byMember().keySet(), (member, net) -> Money.format(net, currency()))
          .column("member", member -> member)
          .amount("net", nets::of);
    }
  }

  private record Shown(int window, Listing<Part> currencies) {}

  static WindowView of(int window, WindowReads reads) {
    return of(window, reads.states(window), reads);
  }

  /**
   * A window whose states are known.
   *
   * @param states the latest of each currency
   */
  static WindowView of(int window, SortedMap<String, StateChange> states, WindowReads reads) {
    Map<String, Nets> nets = reads.nets(window, states.keySet());
    List<Part> parts = new ArrayList<>();
    for (StateChange change : states.values()) {
      Nets own = nets.get(change.currency());
      Optional<List<Shortfall>> shortfalls =
          change.state() == WindowState.FUNDING || change.state() == WindowState.HELD
              ? Optional.of(Shortfall.unpaid(change, own, reads.funds(own, change.currency())))
              : Optional.empty();
      parts.add(new Part(change, own, shortfalls));
    }
    return new WindowView(window, parts);
  }

  @JsonValue
  Object json() {
    return new Shown(
        window,
        Listing.of(parts)
            .field("currency", Part::currency)
            .field("state", Part::state)
            .field("nets", Part::members)
            .field("short", part -> part.shortfalls.map(WindowView::json)));
  }

  private static Listing<Shortfall> json(List<Shortfall> shortfalls) {
    return Listing.of(shortfalls)
        .field("member", Shortfall::member)
        .amountField("missing", Shortfall::missing)
        .amountField("owes", Shortfall::owes)
        .amountField("has", Shortfall::has)
        .amountField("on_hold", Shortfall::onHold)
        .amountField("collateral", Shortfall::collateral);
  }

  /** Such as {@code window 7 EUR HELD}. */
  static String title(StateChange state) {
    return "window " + state.window() + ' ' + state.currency() + ' ' + state.state();
  }

  /**
   * The reason on record, for people. Where members that are short now are listed below it, it
   * leaves out those of the time at which the window was held.
   */
  static String reason(StateChange change, List<Shortfall> listed) {
    if (change.cause() instanceof StateCause.Held held && !listed.isEmpty()) {
      return TerminalText.of("held by " + held.who());
    }
    return TerminalText.of(change.reason());
  }

  /** The line that names a member that is short, for people. */
  static String line(Shortfall one, String currency) {
    String hold = one.onHold() == 0 ? "" : ", " + Money.format(one.onHold(), currency) + " on hold";
    return "  %s is short by %s: owes %s, has %s%s and %s of collateral"
        .formatted(
            one.member(),
            Money.format(one.missing(), currency),
            Money.format(one.owes(), currency),
            Money.format(one.has(), currency),
            hold,
            Money.format(one.collateral(), currency));
  }

  void print(Consumer<String> lines, Consumer<TextTable> tables) {
    for (Part part : parts) {
      List<Shortfall> now = part.shortfalls.orElse(List.of());
      lines.accept(title(part.change) + ": " + reason(part.change, now));
      if (!part.members().isEmpty()) {
        tables.accept(part.members().table());
      }
      now.forEach(one -> lines.accept(line(one, part.currency())));
    }
  }
}
