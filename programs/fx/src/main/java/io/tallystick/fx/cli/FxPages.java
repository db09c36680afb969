package io.tallystick.fx.cli;

import io.tallystick.fx.bank.DeskBank;
import io.tallystick.fx.day.ScheduledDay;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.Schedule;
import io.tallystick.fx.net.Due;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.RiskView;
import io.tallystick.fx.report.ScheduleView;
import io.tallystick.fx.report.TradeList;
import io.tallystick.fx.risk.Room;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.nostro.cli.BankTasks;
import io.tallystick.options.TextTable;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PageContent;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.queue.cli.QueueTable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.function.Supplier;

/**
 * The pages of the currency desk for a browser. They have a desk of their own, opened when the
 * first page is read, since a desk is used by one thread.
 */
final class FxPages {
  static final String TITLE = "Currency desk";

  private static final int TRADES_MAX = 500;

  private final Ledger ledger;
  private final DeskFolder place;
  private final InstantSource clock;
  private final Supplier<Ledger> queueLedger;
  private final BankTasks banks;
  private Ledger queue;
  private Desk desk;
  private DeskRules rules;

  /**
   * Pages of a desk.
   *
   * @param queueLedger gives the same ledger as the liquidity-saving queue sees it
   */
  FxPages(Ledger ledger, Supplier<Ledger> queueLedger, DeskFolder place, InstantSource clock) {
    this.ledger = ledger;
    this.banks = new BankTasks(ledger);
    this.queueLedger = queueLedger;
    this.place = place;
    this.clock = clock;
  }

  /** All pages, the one with open tasks first. */
  List<ConsolePage> all() {
    return List.of(
        new ConsolePage("now", "Now", this::now),
        new ConsolePage("trades", "Trades", this::trades),
        new ConsolePage("positions", "Positions", this::positions),
        new ConsolePage("queue", "Queue", this::queue));
  }

  private Desk desk() {
    if (desk != null) {
      desk.catchUp();
    }
    if (desk == null || !desk.isUpToDate()) {
      try {
        rules = place.rules(ledger);
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      desk = Desk.open(ledger, rules, place.snapshot(), clock);
    }
    return desk;
  }

  private PageContent now() {
    Desk now = desk();
    PageContent page = new PageContent();
    Amounts amounts = new Amounts(rules.scales());
    Schedule schedule = now.schedule();
    addOverdue(page, schedule, amounts);
    for (Due due : schedule.dues()) {
      if (due.amount() > 0) {
        String bank = due.position().member();
        String currency = due.position().currency();
        page.task(
            bank + " has to pay in " + amounts.named(due.amount(), currency),
            "For value date " + due.position().valueDate() + ".",
            "./tallystick fx pay-in %s %s %s --reference REFERENCE"
                .formatted(bank, currency, amounts.plain(due.amount(), currency)));
      }
    }
    for (String bank : rules.tables().members().keySet()) {
      int alleged = now.book().allegedTo(bank).size();
      if (alleged > 0) {
        page.task(
            bank + " has not captured " + alleged + (alleged == 1 ? " trade" : " trades"),
            "Other banks captured them with " + bank + ".",
            "./tallystick fx alleged " + bank);
      }
    }
    DeskBank program = new DeskBank(new DeskOfFolder(place, clock));
    banks.addTo(page, program.money(ledger), rules.banks().nostros());
    return page;
  }

  private void addOverdue(PageContent page, Schedule schedule, Amounts amounts) {
    for (Schedule.LateInstalment late : schedule.late(clock.instant())) {
      page.task(
          late.position().member()
              + " is late with "
              + amounts.named(late.amount(), late.position().currency()),
          "Instalment " + late.number() + " was due at " + late.dueAt() + ".",
          "./tallystick fx schedule");
    }
    for (LocalDate open : desk.openDays()) {
      rules
          .hours()
          .map(hours -> hours.closing(open))
          .filter(closing -> ScheduledDay.isOverdue(closing, clock.instant()))
          .ifPresent(
              closing ->
                  page.task(
                      "Value date " + open + " waits for its close",
                      "It was due at " + closing + ".",
                      "./tallystick fx value-date close " + open));
    }
  }

  /** The latest trades, newest first. */
  private PageContent trades() {
    Deque<TradeView> latest = new ArrayDeque<>();
    desk()
        .book()
        .trades()
        .forEach(
            trade -> {
              if (latest.size() == TRADES_MAX) {
                latest.removeFirst();
              }
              latest.addLast(trade);
            });
    List<TradeView> newestFirst = new ArrayList<>(latest);
    Collections.reverse(newestFirst);
    return new PageContent()
        .table("Latest trades", new TradeList(rules.scales()).table(newestFirst));
  }

  private PageContent positions() {
    Schedule schedule = desk().schedule();
    ScheduleView view = new ScheduleView(new Amounts(rules.scales()));
    PageContent page = new PageContent();
    schedule
        .savings()
        .forEach(
            (valueDate, savings) ->
                page.table("Gross against net, value date " + valueDate, view.savings(savings)));
    return page.table("Nets and dues", view.dues(schedule.dues(), schedule))
        .table("Risk tests", riskTests());
  }

  private TextTable riskTests() {
    RiskView view = new RiskView(new Amounts(rules.scales()));
    TextTable table = new TextTable("member", "test", "currency", "headroom", "result");
    for (String bank : rules.tables().members().keySet()) {
      for (Room room : desk.risk(bank).rooms()) {
        table.row(
            bank,
            room.test().code(),
            room.currency(),
            view.text(room),
            room.holds() ? "passes" : "fails");
      }
    }
    return table;
  }

  private PageContent queue() {
    if (queue == null) {
      queue = queueLedger.get();
    }
    return new PageContent().table("Queued payments", QueueTable.open(queue, clock));
  }
}
