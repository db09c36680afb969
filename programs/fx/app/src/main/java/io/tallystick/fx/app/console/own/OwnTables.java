package io.tallystick.fx.app.console.own;

import io.tallystick.fx.app.console.Links;
import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.book.Leg;
import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.rules.CashLadder.Rung;
import io.tallystick.fx.bilateral.rules.SettlementRisk;
import io.tallystick.fx.bilateral.rules.Timetable;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.NetPosition;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.Bars;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Table;
import io.tallystick.program.console.Tone;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** The figures of a bank's own desk. */
final class OwnTables {
  private static final int ROWS = 10;

  private static final Set<String> OF_CONFIRMATIONS =
      Set.of(
          DeskError.TRADE_UNCONFIRMED.code(),
          DeskError.CONFIRMATION_DIFFERS.code(),
          DeskError.CONFIRMATION_UNMATCHED.code(),
          DeskError.CHANGE_UNCONFIRMED.code(),
          DeskError.CHANGE_REQUESTED.code());

  /** One currency of a net. */
  private record Payment(NetPosition net, Amount amount, Instant cutOff, String state) {}

  record Overdue(Fixing fixing, Leg leg) {}

  private final OwnDay own;
  private final Predicate<String> isWanted;

  /**
   * @param isWanted selects counterparties by their id
   */
  OwnTables(OwnDay own, Predicate<String> isWanted) {
    this.own = own;
    this.isWanted = isWanted;
  }

  List<BilateralTask> unconfirmedTrades() {
    return own.tasks().stream()
        .filter(one -> OF_CONFIRMATIONS.contains(one.code()) && isWanted.test(one.counterparty()))
        .toList();
  }

  Table<?> unconfirmed() {
    return new Table<>("unconfirmed", "Unconfirmed trades", unconfirmedTrades())
        .note("A trade is not paid until it is confirmed.")
        .text("Trade", one -> Cell.text(one.subject()).to(Address.of(Links.TRADES, one.subject())))
        .text("With", one -> Links.bank(one.counterparty()))
        .number("We pay", one -> ourAmount(one, /* isPaid= */ true))
        .number("We receive", one -> ourAmount(one, /* isPaid= */ false))
        .text("Confirm by", one -> one.deadline().map(own.clock()::deadline).orElse(Cell.EMPTY))
        .state("State", one -> Cell.badge(one.code(), Tone.WARN))
        .rowsPerPage(ROWS)
        .orElse("Every trade is confirmed.");
  }

  private Cell ourAmount(BilateralTask task, boolean isPaid) {
    Trade side = own.find(task.subject()).orElseThrow().trade();
    return isPaid == own.desk().timetable().isOurs(side)
        ? own.money(side.paidAmount(), side.paidCurrency())
        : own.money(side.receivedAmount(), side.receivedCurrency());
  }

  Table<?> nets() {
    LocalDate today = own.clock().today();
    List<Payment> payments =
        NetPosition.all(own.desk()).stream()
            .filter(net -> isWanted.test(net.counterparty()))
            .filter(
                net ->
                    !net.valueDate().isBefore(today)
                        || (net.isSettledHere() && !net.open().isEmpty()))
            .flatMap(net -> net.amounts().stream().map(amount -> payment(net, amount)))
            .toList();
    return new Table<>("nets", "Nets and gross payments", payments)
        .note("From today on, and earlier ones that are still open.")
        .text("With", one -> Links.bank(one.net.counterparty()))
        .text("Booked as", OwnTables::fixing)
        .text("Value date", one -> Links.valueDate(one.net.valueDate()))
        .number("We pay", one -> one.amount.minor() < 0 ? amount(one) : Cell.EMPTY)
        .number("We receive", one -> one.amount.minor() > 0 ? amount(one) : Cell.EMPTY)
        .text("Cut-off", this::cutOff)
        .state("State", one -> Cell.badge(OwnTasks.kind(one.state), tone(one.state)))
        .rowsPerPage(ROWS)
        .orElse("No confirmed trade is left to settle.");
  }

  private Payment payment(NetPosition net, Amount amount) {
    if (net.fixing().isEmpty()) {
      return new Payment(
          net, amount, net.cutOff(), net.isSettledHere() ? "not_fixed" : "not_paid_here");
    }
    Fixing fixing = net.fixing().get();
    return new Payment(
        net,
        amount,
        own.desk().timetable().deadline(fixing, amount.currency()),
        new BilateralView(own.desk()).state(fixing, fixing.leg(amount.currency()), own.waits()));
  }

  private static Cell amount(Payment one) {
    Cell whole = OwnDay.money(one.amount);
    return one.net
        .fixing()
        .flatMap(fixing -> fixing.leg(one.amount.currency()))
        .map(Leg::open)
        .filter(open -> open.minor() != 0 && !open.equals(one.amount))
        .map(open -> whole.over(open.text() + " open"))
        .orElse(whole);
  }

  private static Cell fixing(Payment one) {
    return Cell.text(one.net.fixing().map(fixing -> fixing.name().toString()).orElse("None yet"))
        .over(Cell.words(one.net.basis().name()));
  }

  /** That of the netting until the fixing, and then that of the payment. */
  private Cell cutOff(Payment one) {
    if (one.net.fixing().isEmpty()) {
      return Cell.text(own.clock().text(one.cutOff)).over("to be booked");
    }
    boolean isOpen =
        one.net.fixing().get().leg(one.amount.currency()).filter(Leg::isOpen).isPresent();
    return isOpen ? own.clock().deadline(one.cutOff) : Cell.EMPTY;
  }

  private static Tone tone(String state) {
    return switch (state) {
      case "received", "ordered" -> Tone.GOOD;
      case "expected", "due", "not_fixed" -> Tone.INFO;
      case "flat", "offset", "written_off", "not_paid_here" -> Tone.PLAIN;
      case "overdue" -> Tone.BAD;
      default -> Tone.WARN;
    };
  }

  Table<?> cash() {
    List<Rung> rungs =
        own.waits().outlook().ladders().stream().sorted(Comparator.comparing(Rung::date)).toList();
    return new Table<>("cash", "Cash that each nostro needs", rungs)
        .note(
            "The need counts on the credit line and on earlier dates' receipts, and includes unconfirmed trades.")
        .text("Nostro", one -> Links.nostro(one.funds().nostro()))
        .text("Date", one -> Cell.text(one.date()))
        .number("Opening cash", one -> own.money(one.opening(), one.funds().cash().currency()))
        .number("Credit line", one -> OwnDay.unlessZero(one.amount(one.funds().creditLine())))
        .number("To pay", one -> OwnDay.unlessZero(one.amount(one.payables())))
        .number("Unconfirmed", one -> OwnDay.unlessZero(one.amount(one.unconfirmed())))
        .number("To receive", one -> OwnDay.unlessZero(one.amount(one.receipts())))
        .number("Needed", one -> OwnDay.unlessZero(one.amount(one.needed())))
        .state(
            "State",
            one ->
                one.needed() > 0
                    ? Cell.badge("to fund", Tone.WARN)
                    : Cell.badge("covered", Tone.GOOD))
        .rowsPerPage(ROWS)
        .orElse("No nostro account is loaded, so the desk books and pays nothing.");
  }

  /** Those above their limit first, then the largest exposures. */
  List<SettlementRisk> risks() {
    return own.counterparties().stream()
        .map(Member::id)
        .filter(isWanted)
        .map(own.desk()::risk)
        .sorted(
            Comparator.comparing(SettlementRisk::isAboveLimit)
                .thenComparingLong(risk -> risk.exposure().minor())
                .reversed())
        .toList();
  }

  static Bars exposure(List<SettlementRisk> risks) {
    String rest =
        risks.size() > ROWS
            ? " The page Counterparties has the other " + (risks.size() - ROWS) + '.'
            : "";
    Bars bars =
        new Bars(
                "Exposure against limit",
                "Still owed to us on deals that we have paid, in USD." + rest,
                "No counterparty is loaded.")
            .means(Tone.PLAIN, "within the limit")
            .means(Tone.BAD, "above the limit, or overdue");
    for (SettlementRisk risk : risks.subList(0, Math.min(ROWS, risks.size()))) {
      String missing =
          risk.missingRates().isEmpty() ? "" : ", without " + String.join(" ", risk.missingRates());
      long exposure = risk.exposure().minor();
      bars.share(
          Links.bank(risk.counterparty()),
          Cell.text(
              OwnDay.money(risk.exposure()).text()
                  + " of "
                  + OwnDay.money(risk.limit()).text()
                  + missing),
          exposure,
          Math.max(1, Math.max(exposure, risk.limit().minor())),
          risk.isAboveLimit() || risk.isOverdue() ? Tone.BAD : Tone.PLAIN);
    }
    return bars;
  }

  List<Overdue> overdueReceipts() {
    Timetable timetable = own.desk().timetable();
    return own.desk()
        .settlements()
        .fixings()
        .filter(fixing -> isWanted.test(fixing.name().counterparty()))
        .flatMap(fixing -> fixing.legs().stream().map(leg -> new Overdue(fixing, leg)))
        .filter(one -> SettlementRisk.isOverdue(one.fixing, one.leg, timetable, own.clock().now()))
        .toList();
  }

  Table<?> overdue(List<Overdue> receipts) {
    Timetable timetable = own.desk().timetable();
    return new Table<>("overdue", "Overdue receipts", receipts)
        .text("From", one -> Links.bank(one.fixing.name().counterparty()))
        .text("Booked as", one -> Cell.text(one.fixing.name()))
        .text(
            "Was due",
            one -> own.clock().deadline(timetable.deadline(one.fixing, one.leg.currency())))
        .number("Missing", one -> OwnDay.money(one.leg.open()))
        .rowsPerPage(ROWS)
        .orElse("No receipt is overdue.");
  }
}
