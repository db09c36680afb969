package io.tallystick.fx.app.demo;

import static io.tallystick.fx.app.demo.BilateralMarket.COUNTERPARTIES;
import static io.tallystick.fx.app.demo.BilateralMarket.CURRENCIES;
import static io.tallystick.fx.app.demo.BilateralMarket.DIFFERING;
import static io.tallystick.fx.app.demo.BilateralMarket.FIRST;
import static io.tallystick.fx.app.demo.BilateralMarket.GROSS;
import static io.tallystick.fx.app.demo.BilateralMarket.OWN;
import static io.tallystick.fx.app.demo.BilateralMarket.SHORT;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.report.BilateralView;
import io.tallystick.fx.bilateral.rules.CashLadder;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.simulator.BankBooking;
import io.tallystick.program.demo.Screen;
import io.tallystick.program.error.ProgramError;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.LocalTime;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.random.RandomGenerator;

/**
 * Simulates a value date of one bank with four counterparties. Each further run on a ledger adds a
 * value date. Not thread-safe.
 */
public final class BilateralDemo {
  /** Each counterparty has this many trades, and {@code FIRST} all others too. */
  private static final int TRADES_EACH = 3;

  public static final int TRADES_MIN = 12;

  /** A file holds this many MT300. */
  public static final int TRADES_MAX = 20_000;

  /** Euro cents that {@code SHORT} pays too late. */
  private static final long SHORTFALL = 2_500_000;

  private static final String EUR = "EUR";

  private final DemoDesk opened;
  private final BilateralDesk desk;
  private final Screen screen;
  private final Path messages;
  private final DemoDay day;
  private final BilateralSteps steps;
  private final Map<String, DemoCounterparty> counterparties = new LinkedHashMap<>();

  /**
   * @param messages the folder of the desk's MT300 and MT370
   */
  public BilateralDemo(DemoDesk opened, Path inbox, Path messages, Screen screen) {
    this.opened = opened;
    this.desk = opened.own();
    this.screen = screen;
    this.messages = messages;
    Instant now = opened.clock().instant();
    LocalDate unused =
        desk.book()
            .trades()
            .map(view -> view.trade().terms().valueDate().plusDays(1))
            .max(Comparator.naturalOrder())
            .orElse(LocalDate.EPOCH);
    this.day = DemoDay.from(opened.rules(), now, unused);
    opened.clock().set(day.tradeDate(), LocalTime.of(15, 0));
    this.steps = new BilateralSteps(opened, day, inbox, messages);
  }

  /** Settles the whole day, and checks the result against the settlement banks' books. */
  public void run(int trades, RandomGenerator random) throws IOException {
    confirm(trades, random);
    at(8, 0, DIFFERING + " amends its confirmation");
    steps.deliver(
        counterparties.get(DIFFERING), "amendment", counterparties.get(DIFFERING).correction());
    fund();
    fix(List.of(FIRST, DIFFERING, SHORT));
    receive(List.of(FIRST, GROSS, DIFFERING, SHORT));
    at(16, 30, "the cut-off for euros has passed");
    showTasks();
    screen.show(BilateralView.risks(COUNTERPARTIES.stream().map(desk::risk).toList()).table());
    at(17, 0, "an operator applies the short credit, and " + SHORT + " pays the rest");
    FixingName net =
        desk.settlements().of(SHORT).fixings().stream()
            .filter(Fixing::isOpen)
            .findFirst()
            .orElseThrow()
            .name();
    desk.openItems().keySet().forEach(item -> desk.decisions().apply(item.name(), List.of(net)));
    steps
        .banks()
        .receive(SHORT, EUR, SHORTFALL, counterparties.get(SHORT).netReference() + " rest");
    steps.banks().report();
    round();
    check();
    opened.desk().save();
  }

  /** Stops at 11:00 with tasks, and lets the clock run at the speed of a real one. */
  public void begin(RandomGenerator random, InstantSource real) throws IOException {
    confirm(TRADES_MIN, random);
    at(8, 0, DIFFERING + " leaves its confirmation as it is");
    fund();
    fix(List.of(FIRST, SHORT));
    receive(List.of(SHORT));
    opened.clock().follow(real);
  }

  /** Books and executes the orders that operators have let go. */
  public void step() throws IOException {
    steps.round();
  }

  private void confirm(int trades, RandomGenerator random) throws IOException {
    if (!steps.tasks().isEmpty()) {
      throw ProgramError.DEMO_REFUSED.error(
          "an earlier run has left tasks on this ledger: run the demonstration without --data and --url");
    }
    for (String bank : COUNTERPARTIES) {
      int count = bank.equals(FIRST) ? trades - TRADES_MIN + TRADES_EACH : TRADES_EACH;
      counterparties.put(bank, DemoCounterparty.dealing(bank, count, day, random));
    }
    steps.capture(counterparties.values().stream().flatMap(one -> one.ours().stream()).toList());
    steps.round();
    screen.tell(
        "%s captures %,d trades in EUR/USD for value date %s", OWN, trades, day.valueDate());
    screen.tell("  its MT300 are in %s", messages);
    for (DemoCounterparty one : counterparties.values()) {
      steps.deliver(one, "confirmations", one.confirmations());
    }
    screen.tell("%s confirm by MT300", String.join(", ", COUNTERPARTIES));
    showTasks();
  }

  private void fund() throws IOException {
    List<CashLadder.Rung> needs =
        steps.ladders().stream().filter(one -> one.date().equals(day.valueDate())).toList();
    screen.tell("%s funds its nostro accounts with what they need:", OWN);
    screen.show(BilateralView.ladders(needs).table());
    for (CashLadder.Rung need : needs) {
      if (need.needed() > 0) {
        steps
            .banks()
            .receive(
                OWN, need.funds().cash().currency(), need.needed(), "funding " + day.valueDate());
      }
    }
    steps.banks().report();
    screen.tell("%s settles gross, and its limit lets %s pay first", GROSS, OWN);
    round();
  }

  private void fix(List<String> advising) throws IOException {
    at(
        10,
        1,
        "the nets are fixed, and %s agree them by MT370".formatted(String.join(", ", advising)));
    steps.round();
    for (String bank : advising) {
      DemoCounterparty one = counterparties.get(bank);
      steps.deliver(one, "advice", one.advice(opened.clock().instant()));
    }
    round();
    showTasks();
  }

  private void receive(List<String> payers) throws IOException {
    at(11, 0, "payments arrive from %s; %s pays short".formatted(String.join(", ", payers), SHORT));
    for (String bank : payers) {
      DemoCounterparty payer = counterparties.get(bank);
      if (bank.equals(GROSS)) {
        payer
            .ours()
            .forEach(
                one ->
                    steps
                        .banks()
                        .receive(
                            bank, one.receivedCurrency(), one.receivedAmount(), one.id().id()));
      } else {
        long amount = payer.owes(EUR) - (bank.equals(SHORT) ? SHORTFALL : 0);
        steps.banks().receive(bank, EUR, amount, payer.netReference());
      }
    }
    steps.banks().report();
    round();
  }

  private void check() throws IOException {
    screen.tell("");
    for (Reconciliation account : steps.banks().close()) {
      screen.tell("%s", steps.banks().summary(account));
      if (!account.isEven()) {
        throw BilateralSteps.failed("the statement of " + account.nostro() + " differs");
      }
    }
    for (DemoCounterparty one : counterparties.values()) {
      for (String currency : CURRENCIES) {
        long passed =
            steps.banks().bookings(currency).stream()
                .filter(entry -> entry.party().account().equals(one.bank() + '-' + currency))
                .mapToLong(BankBooking::signed)
                .sum();
        if (passed != one.owes(currency)) {
          throw BilateralSteps.failed(
              "the %s of %s differ from its trades".formatted(currency, one.bank()));
        }
      }
    }
    List<BilateralTask> left = steps.tasks();
    if (!left.isEmpty()) {
      throw BilateralSteps.failed(left.get(0).text());
    }
    screen.tell(
        "by the settlement banks' books, the cash that passed equals each counterparty's trades; no task is left");
  }

  private void at(int hour, int minute, String event) {
    LocalTime time = LocalTime.of(hour, minute);
    opened.clock().set(day.valueDate(), time);
    screen.tell("");
    screen.tell("%s %s", time, event);
  }

  private void round() throws IOException {
    Amounts amounts = new Amounts(opened.rules().scales());
    for (PayOut order : steps.round()) {
      screen.tell(
          "  paid: %s to %s, by the order %s",
          amounts.named(order.amount(), order.currency()), order.member(), order.reference());
    }
  }

  private void showTasks() {
    steps.tasks().forEach(task -> screen.tell("  %s: %s", task.code(), task.text()));
  }
}
