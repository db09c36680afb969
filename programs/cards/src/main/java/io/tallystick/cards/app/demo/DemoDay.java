package io.tallystick.cards.app.demo;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.app.mailbox.ReportPage;
import io.tallystick.cards.app.mailbox.Statements.Written;
import io.tallystick.cards.app.mailbox.WindowReports;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts;
import io.tallystick.cards.settlement.bank.AutomaticPayOuts.Withheld;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.closing.ScheduledCloses;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.cards.settlement.closing.WindowDesk;
import io.tallystick.cards.settlement.closing.WindowRound;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.simulator.BankDay;
import io.tallystick.program.currency.Money;
import io.tallystick.program.currency.SettlementZones;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * What {@code serve} does by the tables {@code closes} and {@code funding}, with a clock that skips
 * ahead, and with members that pay in at a simulated bank.
 */
final class DemoDay implements WindowReports.Results, AutomaticPayOuts.Results {
  /** A demonstration that was stopped leaves few windows unsettled. */
  private static final int EARLIER_WINDOWS = 20;

  private static final String CURRENCY = DemoNetwork.CURRENCY;

  private final Ledger ledger;
  private final DemoRun.Place place;
  private final InstantSource clock;
  private final Consumer<String> screen;
  private final long shortBy;
  private final WindowClosing closing;
  private final Catalogue catalogue;
  private final WindowReads reads;
  private final ScheduledCloses schedule;
  private final WindowRound round;
  private final CardBank program = new CardBank();
  private final AutomaticPayOuts payOuts;
  private final List<Integer> windows = new ArrayList<>();
  private Instant now;

  /** The bank's bookings since its last statement, if there are any. */
  private Optional<BankDay> bank = Optional.empty();

  /**
   * A day that also funds the windows that an earlier one left unsettled.
   *
   * @param shortBy minor units that a member pays too little for the last window; above the highest
   *     interchange fee
   */
  DemoDay(
      Ledger ledger,
      DemoRun.Place place,
      InstantSource clock,
      long shortBy,
      Consumer<String> screen) {
    this.ledger = ledger;
    this.place = place;
    this.clock = clock;
    this.screen = screen;
    this.shortBy = shortBy;
    this.catalogue = new Catalogue(ledger);
    this.reads = new WindowReads(ledger);
    this.closing = new WindowClosing(ledger);
    this.schedule = new ScheduledCloses(ledger, closing);
    this.round = new WindowRound(ledger, closing);
    this.payOuts = new AutomaticPayOuts(ledger, program, place.folder(), clock, this, DemoRun.WHO);
    this.now = clock.instant().truncatedTo(ChronoUnit.HOURS);
    closing.netEarlier();
    var earlier = reads.statesFrom(Math.max(1, reads.latestClosed() - EARLIER_WINDOWS));
    earlier.forEach(
        (window, states) -> {
          if (states.containsKey(CURRENCY) && !states.get(CURRENCY).state().isLast()) {
            windows.add(0, window);
          }
        });
  }

  private BankDay bank() {
    LocalDate today = LocalDate.ofInstant(clock.instant(), SettlementZones.of(CURRENCY));
    Path files = place.folder().resolve("bank");
    bank = bank.or(() -> Optional.of(new BankDay(ledger, program, files, today, clock)));
    return bank.orElseThrow();
  }

  /** The bank sends a statement of its bookings, if it has any. */
  private void sendStatement() throws IOException {
    if (bank.isPresent()) {
      bank().close().forEach(account -> screen.accept(bank().summary(account)));
      bank = Optional.empty();
    }
  }

  /**
   * Closes the open window now, and holds it because a member pays too little.
   *
   * @param charge minor units that the bank debits on its statement
   */
  void closeAndHold(long charge) throws IOException {
    int window = closing.close(DemoRun.WHO);
    windows.add(window);
    round.advance(clock.instant());
    payIn();
    new WindowDesk(ledger).settle(window, CURRENCY, DemoRun.WHO);
    new WindowReports(ledger, place.out(), clock, this).run();
    bank().charge(CURRENCY, charge);
    sendStatement();
  }

  /** Closes, settles and pays out by the real clock. */
  void keepUp() throws IOException {
    now = clock.instant();
    Instant closed = reads.mark(reads.latestClosed()).orElseThrow().time();
    // Not by the schedule, whose next moments the clock that skips ahead has used up.
    if (catalogue.asOf(Long.MAX_VALUE).latestClose(now).filter(closed::isBefore).isPresent()) {
      closing.close(DemoRun.WHO);
      new WindowReports(ledger, place.out(), clock, this).run();
    }
    advance();
    sendStatement();
  }

  /** Advances the clock to the next close. Returns a line about it. */
  String close() {
    Optional<Integer> window = Optional.empty();
    while (window.isEmpty()) {
      now = now.plus(Duration.ofHours(1));
      window = schedule.run(now, DemoRun.WHO);
    }
    windows.add(window.get());
    return now + ": window " + window.get() + " is closed";
  }

  /**
   * The amount of a sale with a member's card that makes it pay in more than its shortfall for the
   * open window. Its nets vary from run to run, since windows close while files are cleared.
   */
  long saleThatNeedsFunding(String member) {
    long funds = reads.funds(List.of(member), CURRENCY).get(member).available();
    String account = Accounts.position(member, CURRENCY);
    long open = ledger.balance(account).net();
    for (int window : windows) {
      long net = reads.nets(window, CURRENCY).of(member);
      funds = Math.max(0, funds + net);
      open -= net;
    }
    // Twice, since the issuer earns interchange.
    return Math.max(0, funds + open) + 2 * shortBy;
  }

  /**
   * Funds and settles the windows. A member that pays in for the last one pays too little at first.
   */
  void settle() throws IOException {
    windows.forEach(this::showNets);
    round.advance(clock.instant());
    new WindowReports(ledger, place.out(), clock, this).run();
    payIn();
    int last = windows.get(windows.size() - 1);
    Instant closed = reads.mark(last).orElseThrow().time();
    now =
        catalogue.asOf(Long.MAX_VALUE).settlementDay(CURRENCY, closed).orElseThrow().fundingUntil();
    screen.accept(now + ": funding ends");
    for (Shortfall shortfall : advance()) {
      String member = shortfall.member();
      bank().receive(member, CURRENCY, shortfall.missing(), member + "/rest-" + last);
      bank().report();
      screen.accept("  " + member + " pays in the rest");
    }
    advance();
    sendStatement();
  }

  /** Returns the members that are short. */
  private List<Shortfall> advance() throws IOException {
    List<Shortfall> shortfalls = new ArrayList<>();
    for (WindowDesk.Step step : round.advance(now)) {
      tell(step.state());
      shortfalls.addAll(step.shortfalls());
    }
    payOuts.run();
    return shortfalls;
  }

  /** Debtors pay what their earlier windows do not cover. */
  private void payIn() throws IOException {
    Map<String, Long> funds = new HashMap<>();
    for (int window : windows) {
      long less = window == windows.get(windows.size() - 1) ? shortBy : 0;
      Nets nets = reads.nets(window, CURRENCY);
      reads
          .funds(nets, CURRENCY)
          .forEach((member, own) -> funds.putIfAbsent(member, own.available()));
      for (String member : nets.byMember().keySet()) {
        long lacks = -funds.merge(member, nets.of(member), Long::sum);
        if (lacks > 0) {
          long withheld = lacks > less ? less : 0;
          bank().receive(member, CURRENCY, lacks - withheld, member + "/window-" + window);
          funds.put(member, 0L);
          less -= withheld;
        }
      }
    }
    bank().report();
  }

  private void showNets(int window) {
    tell(reads.netted(window, CURRENCY));
    for (var net : reads.nets(window, CURRENCY).byMember().entrySet()) {
      screen.accept("  %-8s%16s".formatted(net.getKey(), Money.format(net.getValue(), CURRENCY)));
    }
  }

  private void tell(StateChange state) {
    screen.accept("window " + state.window() + ' ' + state.state() + ": " + state.reason());
  }

  @Override
  public void written(int window, List<Written> statements) throws IOException {
    Path page =
        new ReportPage(ledger, place.out())
            .write(window, statements, place.folder().resolve("reports"));
    screen.accept(
        "statements of window " + window + " are in " + place.out() + ", charts in " + page);
  }

  @Override
  public void failed(int window, String reason) {
    throw ProgramError.FILES_NOT_WRITTEN.error("statements of window " + window + ": " + reason);
  }

  @Override
  public void ordered(PayOut payment, Path file) {
    bank().execute(payment);
    String amount = Money.format(payment.amount(), CURRENCY);
    screen.accept("  " + payment.member() + " is paid " + amount + " as " + payment.reference());
  }

  @Override
  public void withheld(Withheld part) {}

  @Override
  public void awaitsApproval(PayOut payment) {
    screen.accept("  pay-out " + payment.reference() + " waits for a second person");
  }

  @Override
  public void refused(PayOut payment, TallystickException reason) {
    screen.accept("  pay-out " + payment.reference() + " is refused: " + reason.getMessage());
  }

  @Override
  public void notWritten(PayOut payOut, String cause) {
    screen.accept("  pay-out " + payOut.reference() + " lacks its file: " + cause);
  }
}
