package io.tallystick.fx.club.report;

import io.tallystick.fx.club.net.Due;
import io.tallystick.fx.club.settle.SettlementRun;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.cli.Listing;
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
    for (Waiting one : all.subList(0, Math.min(all.size(), SHOWN))) {
      table.row(one.trade(), one.match(), one.bank(), toPayIn(one, dues));
    }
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
  public Listing<Waiting> json(List<Waiting> all, List<Due> dues) {
    return Listing.of(all)
        .field("trade", one -> one.trade().toString())
        .field("match", one -> one.match().toString())
        .field("bank", Waiting::bank)
        .field("test", Waiting::reason)
        .field("currency", Waiting::currency)
        .amountField("missing", Waiting::missing)
        .field("due", one -> json(duesOf(one, dues)));
  }

  private static Listing<Due> json(Stream<Due> dues) {
    return Listing.of(dues.toList())
        .field("currency", due -> due.position().currency())
        .amountField("amount", Due::amount);
  }
}
