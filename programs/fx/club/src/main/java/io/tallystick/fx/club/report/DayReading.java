package io.tallystick.fx.club.report;

import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.report.DayFigures.BankFunding;
import io.tallystick.fx.club.settle.Settlement;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.event.trade.TradeEnded;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.rates.Valuation;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.EnumSet;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.ToLongFunction;

/** Reads the figures of one value date from the ledger. Used once. */
public final class DayReading {
  private static final long NANOS_PER_SECOND = 1_000_000_000;
  private static final Set<TradeState> MATCHED_ONCE =
      EnumSet.of(TradeState.MATCHED, TradeState.SETTLED, TradeState.FAILED);

  private final Ledger ledger;
  private final ClubDesk desk;
  private final DeskRules rules;
  private final PositionReader balances;
  private final LocalDate valueDate;
  private final DayTimeline timeline;

  /** Trades of the value date by their first side, in order of capture. */
  private final Map<TradeId, MatchedTrade> trades = new LinkedHashMap<>();

  private final Map<TradeId, Long> settledNs = new HashMap<>();

  private TradeBook book;
  private DayFunding funding;

  /** The first pay-in since the latest settlement; 0 if there is none. */
  private long newPayInNs;

  /** The first of the latest pay-ins that were followed by settlement; 0 if there were none. */
  private long decidingPayInNs;

  public DayReading(
      Ledger ledger, ClubDesk desk, DeskRules rules, PositionReader balances, LocalDate valueDate) {
    this.ledger = ledger;
    this.desk = desk;
    this.rules = rules;
    this.balances = balances;
    this.valueDate = valueDate;
    this.timeline = new DayTimeline(zone());
  }

  /**
   * Reads the figures; fails with {@code value_date_empty} if no trade of the value date was
   * matched.
   */
  public DayFigures read() {
    Nets nets = new Nets();
    book = desk.bookOf(valueDate);
    book.matched(MATCHED_ONCE)
        .filter(trade -> trade.valueDate().equals(valueDate))
        .forEach(
            trade -> {
              trades.put(trade.first().id(), trade);
              trade.sides().forEach(nets::add);
            });
    if (trades.isEmpty()) {
      throw DeskError.VALUE_DATE_EMPTY.field(
          "value_date",
          valueDate.toString(),
          "no trade with this value date was matched: ./tallystick fx trade list lists all trades");
    }
    LocalDate day = settledOn();
    Positions before = balances.availableAt(beginNs(day));
    funding =
        new DayFunding(
            nets.all(),
            (member, currency) -> before.find(member).map(one -> one.balance(currency)).orElse(0L));
    timeline.paidBefore(cents(BankFunding::paid));
    take(day);
    boolean isOver = desk.book().matched().noneMatch(one -> one.valueDate().equals(valueDate));
    if (!isOver && LocalDate.ofInstant(balances.now(), zone()).equals(day)) {
      timeline.reached(balances.now());
    }
    return new DayFigures(
        valueDate,
        state(),
        trades.keySet().stream().filter(trade -> is(trade, TradeState.SETTLED)).count(),
        funding.all(),
        trades.values().stream().filter(one -> is(one.first().id(), TradeState.FAILED)).toList(),
        timeline.points(cents(BankFunding::due), trades.size()),
        nets.savings(valueDate),
        DayFigures.waits(isOver ? waitedBeforeLastPayIns() : waitingNow()),
        isOver);
  }

  private boolean is(TradeId trade, TradeState state) {
    return book.get(trade).state() == state;
  }

  private DayFigures.State state() {
    if (desk.isClosed(valueDate)) {
      return DayFigures.State.CLOSED;
    }
    return desk.openDays().contains(valueDate) ? DayFigures.State.OPEN : DayFigures.State.NOT_OPEN;
  }

  /** The value date by the ledger's clock. The clock of a demonstration runs ahead of it. */
  private LocalDate settledOn() {
    return trades.keySet().stream()
        .filter(trade -> is(trade, TradeState.SETTLED))
        .findFirst()
        .flatMap(trade -> ledger.find(TradeEnded.id(trade)))
        .map(end -> instant(end).atZone(zone()).toLocalDate())
        .orElse(valueDate);
  }

  private static Instant instant(Settled settled) {
    return Instant.ofEpochSecond(settled.timestampNs() / NANOS_PER_SECOND);
  }

  /** Processes the pay-ins and final states of a day in order. */
  private void take(LocalDate day) {
    List<Settled> steps = new ArrayList<>();
    for (int code : List.of(Code.PAY_IN, Code.END)) {
      ledger.forEach(
          Query.of(code).between(beginNs(day), beginNs(day.plusDays(1)) - 1),
          step -> {
            if (code == Code.PAY_IN || trades.containsKey(TradeEnded.of(step).trade())) {
              steps.add(step);
            }
          });
    }
    steps.sort(Comparator.comparingLong(Settled::timestampNs));
    steps.forEach(this::take);
  }

  private void take(Settled settled) {
    Movement movement = settled.movement();
    Instant at = instant(settled);
    if (settled.code() == Code.PAY_IN && Accounts.isBalance(movement.credit())) {
      newPayInNs = newPayInNs == 0 ? settled.timestampNs() : newPayInNs;
      long counted = funding.paidIn(movement.credit(), movement.amount());
      long paid = funding.paid(movement.credit());
      // The difference of two totals: rounded one by one, payments would add up to less than is
      // due.
      timeline.paidIn(
          at, cents(movement.ledger(), paid) - cents(movement.ledger(), paid - counted));
    } else if (settled.code() == Code.END) {
      TradeEnded end = TradeEnded.of(settled);
      if (end.state() == TradeState.SETTLED && trades.containsKey(end.trade())) {
        settledNs.put(end.trade(), settled.timestampNs());
        decidingPayInNs = newPayInNs == 0 ? decidingPayInNs : newPayInNs;
        newPayInNs = 0;
        timeline.settled(at);
      }
    }
  }

  private List<Waiting> waitedBeforeLastPayIns() {
    if (decidingPayInNs == 0) {
      return List.of();
    }
    long atNs = decidingPayInNs - 1;
    return Settlement.waiting(
        trades.values().stream()
            .filter(trade -> settledNs.getOrDefault(trade.first().id(), Long.MAX_VALUE) > atNs)
            .toList(),
        balances.availableAt(atNs));
  }

  private List<Waiting> waitingNow() {
    return Settlement.waiting(
        desk.settleable().filter(one -> one.valueDate().equals(valueDate)).toList(),
        desk.positions().available());
  }

  private long cents(ToLongFunction<BankFunding> amount) {
    return funding.all().stream()
        .mapToLong(one -> cents(one.currency(), amount.applyAsLong(one)))
        .sum();
  }

  /** Uses one rate throughout, so that payments and dues are comparable. */
  private long cents(String currency, long amount) {
    Valuation valuation =
        rules.tables().rates().at(balances.now(), rules.scales()::of).get(currency);
    return valuation == null ? 0 : valuation.cents(amount);
  }

  private ZoneId zone() {
    return rules.matching().zone();
  }

  private long beginNs(LocalDate day) {
    return day.atStartOfDay(zone()).toEpochSecond() * NANOS_PER_SECOND;
  }
}
