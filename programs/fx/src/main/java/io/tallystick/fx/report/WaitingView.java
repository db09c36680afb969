package io.tallystick.fx.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.net.Due;
import io.tallystick.fx.settle.SettlementRun;
import io.tallystick.fx.settle.Waiting;
import io.tallystick.tables.TextTable;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats waiting trades with the bank that they wait for and the amount that it has to pay in. */
public final class WaitingView {
  private static final int SHOWN = 20;

  private final Amounts amounts;

  public WaitingView(Amounts amounts) {
    this.amounts = amounts;
  }

  /** Summary of a settlement run in one line. Both sides of a trade count as one. */
  public String text(SettlementRun run) {
    String banks =
        byBank(run.waiting()).entrySet().stream()
            .map(bank -> bank.getValue() + " for " + bank.getKey())
            .collect(Collectors.joining(", "));
    return "trades settled: "
        + run.settled().size()
        + "; waiting: "
        + run.waiting().size()
        + (banks.isEmpty() ? "" : " (" + banks + ")");
  }

  /** Number of trades waiting for each bank. */
  public static SortedMap<String, Long> byBank(List<Waiting> all) {
    return all.stream()
        .collect(Collectors.groupingBy(Waiting::bank, TreeMap::new, Collectors.counting()));
  }

  /**
   * A table of the first waiting trades; empty if there are none.
   *
   * @param dues of the open value dates
   */
  public Optional<TextTable> table(List<Waiting> all, List<Due> dues) {
    if (all.isEmpty()) {
      return Optional.empty();
    }
    TextTable table = new TextTable("trade", "match", "waits for", "to pay in");
    all.stream()
        .limit(SHOWN)
        .forEach(
            one ->
                table.row(
                    one.trade().toString(),
                    one.match().toString(),
                    one.bank(),
                    toPayIn(one, dues)));
    if (all.size() > SHOWN) {
      table.row("… and " + (all.size() - SHOWN) + " more", "", "", "");
    }
    return Optional.of(table);
  }

  /**
   * Such as {@code HKD 610,000.00}. The bank's dues if it has any: paying only the shortfall of one
   * test may leave the next one failing. Otherwise the shortfall of the test.
   */
  private String toPayIn(Waiting one, List<Due> dues) {
    if (one.missing() == 0) {
      return one.reason();
    }
    String due =
        duesOf(one, dues)
            .map(each -> amounts.named(each.amount(), each.position().currency()))
            .collect(Collectors.joining(" + "));
    return due.isEmpty() ? missing(one) + " (" + one.reason() + ')' : due;
  }

  private static Stream<Due> duesOf(Waiting one, List<Due> dues) {
    return dues.stream()
        .filter(due -> due.amount() > 0 && due.position().member().equals(one.bank()));
  }

  private String missing(Waiting one) {
    return one.currency().equals("USD")
        ? "USD " + Amounts.dollars(one.missing())
        : amounts.named(one.missing(), one.currency());
  }

  /**
   * All waiting trades as an array, with amounts in minor units.
   *
   * @param dues of the open value dates
   */
  public ArrayNode json(List<Waiting> all, List<Due> dues) {
    ArrayNode array = JsonNodeFactory.instance.arrayNode();
    for (Waiting one : all) {
      ObjectNode object = array.addObject();
      object
          .put("trade", one.trade().toString())
          .put("match", one.match().toString())
          .put("bank", one.bank())
          .put("test", one.reason())
          .put("currency", one.currency())
          .put("missing", Long.toString(one.missing()));
      ArrayNode due = object.putArray("due");
      duesOf(one, dues)
          .forEach(
              each ->
                  due.addObject()
                      .put("currency", each.position().currency())
                      .put("amount", Long.toString(each.amount())));
    }
    return array;
  }
}
