package io.tallystick.fx.bilateral.report;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Fixing.Mark;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.rules.CashLadder.Rung;
import io.tallystick.fx.bilateral.rules.Draft;
import io.tallystick.fx.bilateral.rules.Funds;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.tasks.NetPosition;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.fx.trades.currency.Scales;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Minor;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.currency.Money;
import io.tallystick.tables.TableWriter;
import java.io.IOException;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** The listings of a bank's own desk. Amounts are positive if the bank receives them. */
public final class BilateralView {
  private static final int TRADES_SHOWN = 4;

  /** One currency of a net. */
  private record NetLine(NetPosition net, Amount amount, List<Part> parts) {}

  /** A trade's share of a net. */
  private record Part(String trade, @Minor long amount) {}

  private final BilateralDesk desk;

  public BilateralView(BilateralDesk desk) {
    this.desk = desk;
  }

  private static List<NetLine> lines(NetPosition net, Scales scales) {
    Map<String, List<Part>> parts = new HashMap<>();
    for (Draft.Line line : net.trades().get()) {
      line.amounts(scales)
          .forEach(
              one ->
                  parts
                      .computeIfAbsent(one.currency(), any -> new ArrayList<>())
                      .add(new Part(line.trade().label(), one.minor())));
    }
    return net.amounts().stream()
        .map(amount -> new NetLine(net, amount, parts.getOrDefault(amount.currency(), List.of())))
        .toList();
  }

  private static <T> Listing<T> listing(List<T> rows, Function<T, Amount> amount) {
    return Listing.of(
        rows, (row, minorUnits) -> Money.format(minorUnits, amount.apply(row).scale()));
  }

  private static Listing<NetLine> of(List<NetLine> lines, String amountTitle) {
    return listing(lines, NetLine::amount)
        .column("counterparty", line -> line.net.counterparty())
        .column("value date", line -> line.net.valueDate())
        .column("currency", line -> line.amount.currency())
        .amount(amountTitle, line -> line.amount.minor())
        .column("method", line -> ProgramJson.code(line.net.basis()))
        .column("fixing", line -> fixing(line.net));
  }

  private static Optional<String> fixing(NetPosition net) {
    return net.fixing().map(one -> one.name().toString());
  }

  public Listing<?> nets(List<NetPosition> nets) {
    return of(nets.stream().flatMap(net -> lines(net, desk.scales()).stream()).toList(), "net")
        .column("cut off", line -> line.net.cutOff().truncatedTo(ChronoUnit.SECONDS).toString())
        .text("trades", BilateralView::someTrades)
        .field("trades", NetLine::parts)
        .field("settled_here", line -> line.net.isSettledHere());
  }

  private static String someTrades(NetLine line) {
    int more = line.parts.size() - TRADES_SHOWN;
    return line.parts.stream().limit(TRADES_SHOWN).map(Part::trade).collect(Collectors.joining(" "))
        + (more > 0 ? " and " + more + " more" : "");
  }

  /** A row for each trade and currency, with the net that it is part of. */
  public void csv(List<NetPosition> nets, TableWriter table) throws IOException {
    table.row(
        "counterparty",
        "value_date",
        "currency",
        "net",
        "method",
        "fixing",
        "cut_off",
        "trade",
        "amount");
    for (NetPosition net : nets) {
      for (NetLine line : lines(net, desk.scales())) {
        for (Part part :
            line.parts.isEmpty() ? List.of(new Part("", line.amount.minor())) : line.parts) {
          table.row(
              net.counterparty(),
              net.valueDate().toString(),
              line.amount.currency(),
              line.amount.units().toPlainString(),
              ProgramJson.code(net.basis()),
              fixing(net).orElse(""),
              net.cutOff().truncatedTo(ChronoUnit.SECONDS).toString(),
              part.trade,
              line.amount.with(part.amount).units().toPlainString());
        }
      }
    }
  }

  /** Each payment that is still to be made or received, fixed or not. */
  public Listing<?> payments() {
    return of(
        NetPosition.all(desk).stream()
            .flatMap(net -> net.open().stream().map(amount -> new NetLine(net, amount, List.of())))
            .toList(),
        "amount");
  }

  public static Listing<?> ladders(List<Rung> rungs) {
    return listing(rungs, rung -> rung.funds().cash())
        .column("nostro", rung -> rung.funds().nostro())
        .column("currency", rung -> rung.funds().cash().currency())
        .column("date", Rung::date)
        .amountField("cash", rung -> rung.funds().cash().minor())
        .amount("credit line", rung -> rung.funds().creditLine())
        .amount("opening cash", Rung::opening)
        .amount("to pay", Rung::payables)
        .amount("unconfirmed", Rung::unconfirmed)
        .amount("to receive", Rung::receipts)
        .amount("needed", Rung::needed);
  }

  public static void laddersCsv(List<Rung> rungs, TableWriter table) throws IOException {
    table.row(
        "nostro",
        "currency",
        "date",
        "credit_line",
        "opening_cash",
        "to_pay",
        "unconfirmed",
        "to_receive",
        "needed");
    for (Rung rung : rungs) {
      Funds funds = rung.funds();
      table.row(
          Stream.concat(
                  Stream.of(funds.nostro(), funds.cash().currency(), rung.date().toString()),
                  Stream.of(
                          funds.creditLine(),
                          rung.opening(),
                          rung.payables(),
                          rung.unconfirmed(),
                          rung.receipts(),
                          rung.needed())
                      .map(minorUnits -> rung.amount(minorUnits).units().toPlainString()))
              .toArray(String[]::new));
    }
  }

  public static Listing<?> risks(List<SettlementRisk> risks) {
    return listing(risks, SettlementRisk::limit)
        .column("counterparty", SettlementRisk::counterparty)
        .column("currency", risk -> risk.limit().currency())
        .amount("exposure", risk -> risk.exposure().minor())
        .amount("limit", risk -> risk.limit().minor())
        .amount("overdue", risk -> risk.overdue().minor())
        .text("missing rates", risk -> String.join(" ", risk.missingRates()))
        .field("missing_rates", SettlementRisk::missingRates);
  }

  private record LegLine(Fixing fixing, Amount amount, Optional<Leg> leg) {}

  /** A row for each payable and receivable. */
  public Listing<?> fixings(List<Fixing> fixings, PayableWaits waits) {
    List<LegLine> lines =
        fixings.stream()
            .flatMap(
                one ->
                    one.terms().amounts().stream()
                        .map(amount -> new LegLine(one, amount, one.leg(amount.currency()))))
            .toList();
    return listing(lines, LegLine::amount)
        .column("fixing", line -> line.fixing.name().toString())
        .field("counterparty", line -> line.fixing.name().counterparty())
        .column("value date", line -> line.fixing.valueDate())
        .column("method", line -> ProgramJson.code(line.fixing.terms().basis()))
        .column("currency", line -> line.amount.currency())
        .amount("amount", line -> line.amount.minor())
        .amount("open", line -> line.leg.map(leg -> leg.open().minor()).orElse(0L))
        .amountField(
            "written_off",
            line -> line.leg.map(leg -> leg.amount().sized(leg.writtenOff()).minor()).orElse(0L))
        .field("agreed", line -> !line.fixing.has(Mark.VOID) && line.fixing.isAgreed())
        .column("state", line -> state(line.fixing, line.leg, waits));
  }

  /** A word in snake_case. That of a payable that waits is the code of its first reason. */
  public String state(Fixing fixing, Optional<Leg> ofCurrency, PayableWaits waits) {
    if (ofCurrency.isEmpty()) {
      return fixing.has(Mark.VOID) ? "void" : "flat";
    }
    Leg leg = ofCurrency.get();
    if (!leg.isOpen()
        && leg.offset().size() > 0
        && leg.paidOut() + leg.applied() + leg.writtenOff() == 0) {
      return "offset";
    }
    if (!leg.isOpen()) {
      return leg.writtenOff() > 0 ? "written_off" : leg.isPayable() ? "ordered" : "received";
    }
    if (leg.isPayable()) {
      return waits.of(new OrderSteps.Payable(fixing, leg)).stream()
          .findFirst()
          .map(wait -> wait.reason().code())
          .orElse("due");
    }
    if (leg.isClaim()) {
      return "claim";
    }
    return SettlementRisk.isOverdue(fixing, leg, desk.timetable(), desk.clock().instant())
        ? "overdue"
        : "expected";
  }
}
