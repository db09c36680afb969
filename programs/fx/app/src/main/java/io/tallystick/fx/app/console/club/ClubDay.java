package io.tallystick.fx.app.console.club;

import io.tallystick.base.Lazy;
import io.tallystick.fx.app.console.DeskDay;
import io.tallystick.fx.club.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.risk.RiskTest;
import io.tallystick.fx.club.settle.Settlement;
import io.tallystick.fx.club.settle.Waiting;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeBook;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.program.console.Cell;
import java.time.LocalDate;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** A club at one reading of a page. The costly figures are computed on first use. */
public final class ClubDay extends DeskDay {
  private final ClubDesk desk;
  private final Lazy<Funding> funding;
  private final Lazy<List<Waiting>> waiting;
  private final Lazy<List<Defaulter>> defaulters;

  public ClubDay(ClubDesk desk, Reading reading) {
    super(reading);
    this.desk = desk;
    this.funding = new Lazy<>(() -> Funding.of(desk, desk.ledger()));
    this.waiting = new Lazy<>(() -> waiting(desk));
    this.defaulters = new Lazy<>(() -> desk.defaults().status().defaulters());
  }

  @Override
  public ClubDesk desk() {
    return desk;
  }

  @Override
  protected String matchedWord() {
    return "matched";
  }

  /** An amount of a risk test. Those across currencies count US cents, even without dollars. */
  Cell ofTest(String test, long amount, String currency) {
    return test.equals(RiskTest.SHORT_POSITION_LIMIT.code())
        ? money(amount, currency)
        : Cell.money(amount, "USD");
  }

  Funding funding() {
    return funding.get();
  }

  /**
   * The earliest open value date that no short bank holds; else the earliest other one that is open
   * or has unsettled trades; else today.
   */
  LocalDate valueDate() {
    Set<LocalDate> held = desk.defaults().book().held();
    return Stream.of(
            desk.openDays().stream().filter(date -> !held.contains(date)),
            desk.openDays().stream(),
            funding().savings().keySet().stream().filter(date -> !desk.isClosed(date)))
        .flatMap(dates -> dates)
        .findFirst()
        .orElse(desk.currentDay());
  }

  List<Defaulter> defaulters() {
    return defaulters.get();
  }

  Optional<Defaulter> defaulter(String bank) {
    return defaulters().stream().filter(one -> one.bank().equals(bank)).findFirst();
  }

  /** Trades of open value dates that cannot settle, each with the first test that it would fail. */
  List<Waiting> waiting() {
    return waiting.get();
  }

  private static List<Waiting> waiting(ClubDesk desk) {
    List<LocalDate> open = desk.openDays();
    return Settlement.waiting(
        desk.settleable().filter(trade -> open.contains(trade.valueDate())).toList(),
        desk.positions().available());
  }

  List<Waiting> waitingFor(String bank) {
    return waiting().stream().filter(one -> one.bank().equals(bank)).toList();
  }

  /** A pending replacement of a matched pair is none: it waits for the other bank's consent. */
  Stream<Trade> unmatched() {
    TradeBook book = desk().book();
    return book.trades(TradeState.ALLEGED)
        .filter(trade -> !book.get(trade.id()).change().isPending());
  }
}
