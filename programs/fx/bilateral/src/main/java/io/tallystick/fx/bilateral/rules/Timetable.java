package io.tallystick.fx.bilateral.rules;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.calendar.CutOff;
import io.tallystick.fx.trades.load.DeskTables;
import io.tallystick.fx.trades.load.OwnBank;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.calendar.Calendars;
import java.time.Instant;
import java.time.LocalDate;
import java.time.ZonedDateTime;
import java.util.Comparator;
import java.util.Optional;
import java.util.function.BinaryOperator;
import java.util.function.Predicate;
import java.util.stream.Stream;

/** When trades are fixed, and on which date their amounts are paid. */
public record Timetable(DeskTables tables, BankTables banks, Calendars calendars) {
  public OwnBank ownBank() {
    return tables.ownBank().orElseThrow();
  }

  public boolean isOurs(Trade side) {
    return side.party().equals(ownBank().member());
  }

  /** Whether both currencies of our trade are netted with its counterparty. */
  public boolean nets(Trade ours) {
    return currencies(ours)
        .allMatch(one -> ownBank().netting(ours.counterparty(), one).isPresent());
  }

  /**
   * When the first leg of our trade is due to be fixed: at the earlier netting cut-off of its
   * currencies. A gross trade is fixed when the settlement day before its value date begins, so
   * that its order can be approved during that day.
   */
  Instant fixingTime(Trade ours, boolean nets) {
    LocalDate valueDate = ours.terms().valueDate();
    return currencies(ours)
        .map(
            currency ->
                nets
                    ? nettingCutOff(ours.counterparty(), currency, valueDate)
                    : beginning(currency, before(currency, valueDate, 1)))
        .min(Comparator.naturalOrder())
        .orElseThrow();
  }

  Instant nettingCutOff(String counterparty, String currency, LocalDate valueDate) {
    OwnBank.Netting netting = ownBank().netting(counterparty, currency).orElseThrow();
    return netting.cutOff().on(before(currency, valueDate, netting.daysBefore()));
  }

  private LocalDate before(String currency, LocalDate date, int settlementDays) {
    LocalDate day = date;
    for (int left = settlementDays; left > 0; ) {
      day = day.minusDays(1);
      left -= calendars.isClosed(currency, day) ? 0 : 1;
    }
    return day;
  }

  /**
   * Whether the desk settles our trade: both currencies have a nostro account whose first day is
   * not after the value date.
   */
  public boolean settles(Trade ours) {
    return currencies(ours)
        .allMatch(
            one -> firstDay(one).filter(day -> !day.isAfter(ours.terms().valueDate())).isPresent());
  }

  /**
   * Whether our trade is left to the bank's former system: the desk had no nostro account at all on
   * the value date, or that of one of its currencies begins later.
   */
  public boolean isSettledElsewhere(Trade ours) {
    Predicate<LocalDate> isLater = day -> day.isAfter(ours.terms().valueDate());
    return banks.nostros().stream().map(Nostro::from).allMatch(isLater)
        || currencies(ours).anyMatch(one -> firstDay(one).filter(isLater).isPresent());
  }

  private Optional<LocalDate> firstDay(String currency) {
    return banks.nostros().stream()
        .filter(one -> one.currency().equals(currency))
        .map(Nostro::from)
        .min(Comparator.naturalOrder());
  }

  /** By when our trade has to be confirmed, so that it settles on its value date as agreed. */
  public Instant confirmationDeadline(Trade ours) {
    return nets(ours)
        ? fixingTime(ours, /* nets= */ true)
        : currencies(ours)
            .map(one -> tables.cutOffs().get(one).on(ours.terms().valueDate()))
            .min(Comparator.naturalOrder())
            .orElseThrow();
  }

  public Optional<Nostro> nostro(String currency) {
    return banks.payingFrom(currency, Nostro.Use.FX);
  }

  /** The value date, or the next settlement day whose cut-off has not passed at a moment. */
  public LocalDate paymentDate(String currency, LocalDate valueDate, Instant moment) {
    CutOff cutOff = tables.cutOffs().get(currency);
    LocalDate today = LocalDate.ofInstant(moment, cutOff.zone());
    LocalDate day =
        calendars.businessDayFrom(currency, today.isAfter(valueDate) ? today : valueDate);
    return cutOff.isOver(day, moment) ? calendars.businessDayFrom(currency, day.plusDays(1)) : day;
  }

  /** The first date on which an order can still settle. */
  public LocalDate firstDate(String currency, Instant moment) {
    return paymentDate(currency, LocalDate.EPOCH, moment);
  }

  /** The next settlement day after that of a moment in the currency's time zone. */
  public LocalDate nextDay(String currency, Instant moment) {
    return dayAfter(currency, LocalDate.ofInstant(moment, tables.cutOffs().get(currency).zone()));
  }

  public LocalDate dayAfter(String currency, LocalDate day) {
    return calendars.businessDayFrom(currency, day.plusDays(1));
  }

  /**
   * The earliest time at which the order of a value date is booked. None is booked before the
   * nostro account's first day, since the reconciliation begins with that day's opening balance.
   */
  public Instant bookingTime(String currency, LocalDate valueDate, Instant moment) {
    Optional<Instant> ofCurrency =
        ownBank()
            .paymentTimes()
            .get(currency)
            .leaving()
            .map(time -> time.on(paymentDate(currency, valueDate, moment)));
    Optional<Instant> firstDay =
        nostro(currency).map(one -> Instant.ofEpochSecond(0, one.startNs(one.from())));
    return Stream.concat(ofCurrency.stream(), firstDay.stream())
        .reduce(moment, BinaryOperator.maxBy(Comparator.naturalOrder()));
  }

  /** The cut-off by which an amount has to be paid. A late fixing gets the next possible one. */
  public Instant deadline(Fixing fixing, String currency) {
    return tables.cutOffs().get(currency).on(dueDate(fixing, currency));
  }

  /**
   * When a receipt counts as missing: at its cut-off, or once that day's statement is due. A bank
   * that sends no notices reports a punctual payment no earlier. A counterparty's instructions may
   * name any of the currency's accounts, so the latest statement counts.
   */
  Instant receiptDeadline(Fixing fixing, String currency) {
    return statementDue(fixing, currency).orElseGet(() -> deadline(fixing, currency));
  }

  /** Whether a receipt has until its day's statement is due. */
  public boolean awaitsStatement(Fixing fixing, String currency) {
    return statementDue(fixing, currency).isPresent();
  }

  private Optional<Instant> statementDue(Fixing fixing, String currency) {
    LocalDate day = dueDate(fixing, currency);
    return banks.nostros().stream()
        .filter(account -> account.currency().equals(currency) && !account.from().isAfter(day))
        .flatMap(account -> banks.statementDue(account, day).stream())
        .map(ZonedDateTime::toInstant)
        .max(Comparator.naturalOrder());
  }

  private LocalDate dueDate(Fixing fixing, String currency) {
    return paymentDate(currency, fixing.valueDate(), Instant.ofEpochSecond(0, fixing.madeNs()));
  }

  /** When a day begins in the time zone of a currency's cut-off. */
  public Instant beginning(String currency, LocalDate day) {
    return day.atStartOfDay(tables.cutOffs().get(currency).zone()).toInstant();
  }

  static Stream<String> currencies(Trade trade) {
    return Stream.of(trade.receivedCurrency(), trade.paidCurrency());
  }

  /** The shortfall of a receipt that leaves only a claim, in minor units. */
  public long claimTolerance(String currency) {
    return banks.nostros().stream()
        .filter(one -> one.currency().equals(currency))
        .mapToLong(one -> one.receipts().claimTolerance())
        .max()
        .orElse(0);
  }
}
