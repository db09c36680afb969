package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.cards.window.Nets;
import io.tallystick.cards.window.Shortfall;
import io.tallystick.cards.window.StateChange;
import io.tallystick.cards.window.WindowReads;
import io.tallystick.cards.window.WindowState;
import io.tallystick.program.cli.Money;
import io.tallystick.tables.TextTable;
import java.io.PrintWriter;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;

/**
 * A window with its states and nets, and who is short by the present balances. Programs rely on the
 * form of its JSON.
 */
final class WindowView {
  private final int window;
  private final SortedMap<String, StateChange> states;
  private final Map<String, Nets> nets;

  /** Members that are short now, by currency; only for those whose funding has begun. */
  private final Map<String, List<Shortfall>> shortfalls = new TreeMap<>();

  WindowView(int window, WindowReads reads) {
    this(window, reads.states(window), reads);
  }

  /**
   * A window whose states are known.
   *
   * @param states the latest of each currency
   */
  WindowView(int window, SortedMap<String, StateChange> states, WindowReads reads) {
    this.window = window;
    this.states = states;
    this.nets = reads.nets(window, states.keySet());
    states.forEach(
        (currency, change) -> {
          if (change.state() == WindowState.FUNDING || change.state() == WindowState.HELD) {
            Nets own = nets.get(currency);
            shortfalls.put(currency, Shortfall.unpaid(change, own, reads.funds(own, currency)));
          }
        });
  }

  /** Nets are in minor units, positive to receive. */
  ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode().put("window", window);
    ArrayNode currencies = json.putArray("currencies");
    states.forEach(
        (currency, change) -> {
          ObjectNode one = currencies.addObject();
          one.put("currency", currency).put("state", change.state().name());
          ArrayNode all = one.putArray("nets");
          nets.get(currency)
              .byMember()
              .forEach(
                  (member, net) ->
                      all.addObject().put("member", member).put("net", Long.toString(net)));
          if (shortfalls.containsKey(currency)) {
            one.set("short", toJson(shortfalls.get(currency)));
          }
        });
    return json;
  }

  private static ArrayNode toJson(List<Shortfall> shortfalls) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    for (Shortfall one : shortfalls) {
      all.addObject()
          .put("member", one.member())
          .put("missing", Long.toString(one.missing()))
          .put("owes", Long.toString(one.owes()))
          .put("has", Long.toString(one.has()))
          .put("on_hold", Long.toString(one.onHold()))
          .put("collateral", Long.toString(one.collateral()));
    }
    return all;
  }

  /** Members that are short now in a currency. */
  List<Shortfall> shortfalls(String currency) {
    return shortfalls.getOrDefault(currency, List.of());
  }

  /** Sum that the window moves, for people. */
  String toSettle(String currency) {
    return Money.format(nets.get(currency).toSettle(), currency);
  }

  /** Why a currency is in its state: by the present balances where it waits for funds. */
  String why(String currency) {
    StateChange change = states.get(currency);
    List<Shortfall> now = shortfalls.getOrDefault(currency, List.of());
    if (change.state() != WindowState.HELD || now.isEmpty()) {
      return TerminalText.of(change.reason());
    }
    return now.stream().map(one -> one.text(currency)).collect(Collectors.joining("; "));
  }

  /**
   * The reason on record, for people. Where members that are short now are listed below it, it
   * leaves out those of the time at which the window was held.
   */
  static String reason(StateChange change, List<Shortfall> listed) {
    int members = change.reason().indexOf(": ");
    boolean isOutdated = change.state() == WindowState.HELD && !listed.isEmpty() && members > 0;
    return TerminalText.of(isOutdated ? change.reason().substring(0, members) : change.reason());
  }

  /** The line that names a member that is short, for people. */
  static String line(Shortfall one, String currency) {
    String hold = one.onHold() == 0 ? "" : ", " + Money.format(one.onHold(), currency) + " on hold";
    return "  "
        + one.member()
        + " is short by "
        + Money.format(one.missing(), currency)
        + ": owes "
        + Money.format(one.owes(), currency)
        + ", has "
        + Money.format(one.has(), currency)
        + hold
        + " and "
        + Money.format(one.collateral(), currency)
        + " of collateral";
  }

  void print(PrintWriter out) {
    states.forEach(
        (currency, change) -> {
          out.println(
              "window "
                  + window
                  + " "
                  + currency
                  + " "
                  + change.state()
                  + ": "
                  + reason(change, shortfalls.getOrDefault(currency, List.of())));
          Nets own = nets.get(currency);
          if (!own.byMember().isEmpty()) {
            TextTable table = new TextTable("member", "net");
            own.byMember().forEach((member, net) -> table.row(member, Money.format(net, currency)));
            table.print(out);
          }
          shortfalls
              .getOrDefault(currency, List.of())
              .forEach(one -> out.println(line(one, currency)));
        });
  }
}
