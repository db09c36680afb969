package io.tallystick.fx.console;

import io.tallystick.base.Lazy;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.defaults.DefaultStatus.Defaulter;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.funding.bank.AnnouncedPayOuts;
import io.tallystick.fx.funding.bank.OpenDesk;
import io.tallystick.fx.load.Member;
import io.tallystick.fx.position.PositionReader;
import io.tallystick.fx.risk.RiskTest;
import io.tallystick.fx.settle.Settlement;
import io.tallystick.fx.settle.Waiting;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.nostro.console.NostroAccounts;
import io.tallystick.program.console.Cell;
import io.tallystick.program.console.Downloads;
import io.tallystick.program.console.PageClock;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.time.LocalDate;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;

/** The desk at one reading of a page. Each figure is computed when it is first used. */
public final class DeskDay {
  private final Ledger ledger;
  private final Desk desk;
  private final DeskRules rules;
  private final NostroAccounts nostros;
  private final PageClock clock;
  private final List<String> folderOption;
  private final Downloads downloads;
  private final AnnouncedPayOuts announced;
  private final Lazy<Funding> funding = new Lazy<>(() -> Funding.of(desk(), ledger()));
  private final Lazy<List<Waiting>> waiting = new Lazy<>(this::readWaiting);
  private final Lazy<List<Defaulter>> defaulters =
      new Lazy<>(() -> desk().defaults().status().defaulters());

  /**
   * A reading.
   *
   * @param folderOption for commands, to use the same folder as the pages
   */
  public DeskDay(
      Ledger ledger,
      OpenDesk open,
      NostroAccounts nostros,
      Instant now,
      List<String> folderOption,
      Downloads downloads,
      AnnouncedPayOuts announced) {
    this.announced = announced;
    this.downloads = downloads;
    this.ledger = ledger;
    this.desk = open.desk();
    this.rules = open.rules();
    this.nostros = nostros;
    this.clock = new PageClock(now, rules.matching().zone());
    this.folderOption = folderOption;
  }

  Ledger ledger() {
    return ledger;
  }

  Desk desk() {
    return desk;
  }

  DeskRules rules() {
    return rules;
  }

  NostroAccounts nostros() {
    return nostros;
  }

  public PageClock clock() {
    return clock;
  }

  Collection<Member> banks() {
    return rules.tables().members().values();
  }

  List<String> folderOption() {
    return folderOption;
  }

  List<Payment> payOutsWithoutOrder() {
    return announced.withoutOrder(desk);
  }

  Downloads downloads() {
    return downloads;
  }

  Cell money(long minorUnits, String currency) {
    return Cell.money(minorUnits, currency, rules.scales().of(currency));
  }

  /** An amount with its currency, for a sentence. */
  String named(long minorUnits, String currency) {
    return money(minorUnits, currency).phrase();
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

  PositionReader balances() {
    return new PositionReader(ledger, rules.tables(), rules.scales(), clock::now);
  }

  /** Trades of open value dates that cannot settle, each with the first test that it would fail. */
  List<Waiting> waiting() {
    return waiting.get();
  }

  private List<Waiting> readWaiting() {
    List<LocalDate> open = desk.openDays();
    return Settlement.waiting(
        desk.settleable().filter(trade -> open.contains(trade.valueDate())).toList(),
        balances().available());
  }

  List<Waiting> waitingFor(String bank) {
    return waiting().stream().filter(one -> one.bank().equals(bank)).toList();
  }

  /** A trade by its label or id; empty also for a text that is neither. */
  Optional<TradeView> find(String label) {
    TradeId id;
    try {
      id = TradeId.ofLabel(label);
    } catch (TallystickException malformed) {
      return Optional.empty();
    }
    return desk.find(id);
  }
}
