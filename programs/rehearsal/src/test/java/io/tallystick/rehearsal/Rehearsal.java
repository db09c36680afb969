package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.program.ledger.Ledger;
import java.time.DayOfWeek;
import java.time.LocalDate;
import java.time.LocalTime;
import java.time.temporal.TemporalAdjusters;
import java.util.ArrayList;
import java.util.List;

/**
 * One seeded run: busy days with faults, spread over some weeks, and then calm days until every
 * member has left. It throws a {@link Check.Violation} as soon as a check fails.
 */
final class Rehearsal {
  private static final LocalDate FIRST_DAY = LocalDate.parse("2027-01-04");
  private static final LocalTime MORNING = LocalTime.of(7, 0);

  /** After the close of the cards' window. */
  private static final LocalTime EVENING = LocalTime.of(18, 0);

  private static final List<LocalTime> BUSY_DAY =
      List.of(MORNING, LocalTime.of(10, 0), LocalTime.of(13, 30), Scheme.DESK_CLOSES, EVENING);
  private static final int CALM_DAYS_MAX = 30;
  private static final int STEPS_AT_ONCE = 3;
  private static final List<Program> SERVERS = List.of(Program.CARDS, Program.FX);

  private final World world;
  private final Dice dice;
  private final Office office;
  private final SettlementBank bank;
  private final Payers payers;
  private final CardMembers cards;
  private final DeskMembers desk;
  private final Auditor auditor;
  private final Clerk clerk;
  private final Approver approver;
  private final Departure departure;
  private final Books books;
  private final Funding funding;
  private final Creditors creditors;

  /**
   * Sets up the scheme.
   *
   * @param ledger what the programs get for the world's ledger
   */
  Rehearsal(World world, Ledger ledger) {
    this.world = world;
    this.dice = world.newDice("calendar");
    world.passTo(FIRST_DAY.plusDays(dice.below(7)), LocalTime.of(5, 0));
    if (dice.chance(25)) {
      world.ledger.keepSnapshotsIn(world.folder.resolve("data/snapshots"));
    }
    CardKeys keys = TokenKeys.create(world);
    office = new Office(world, ledger);
    bank = new SettlementBank(world);
    Scheme scheme = new Scheme(world, office);
    scheme.load(bank.accounts);
    payers = new Payers(world, bank, scheme);
    cards = new CardMembers(world, office, scheme, keys, ledger);
    desk = new DeskMembers(world, office);
    desk.fundQueue();
    auditor = new Auditor(world, bank, desk);
    clerk = new Clerk(world, office, bank, payers, auditor);
    approver = new Approver(world, auditor);
    departure = new Departure(world.newDice("departures"), office, bank, clerk, auditor);
    books = new Books(world, office, bank, cards, desk, auditor);
    funding = new Funding(world, desk, auditor);
    creditors = new Creditors(world, office, bank, desk, auditor);
    auditor.share(funding::read);
    auditor.share(creditors::read);
    office.observe(bank::observe);
    office.observe(cards::observe);
    office.observe(auditor::observe);
  }

  void play() {
    world.setCalm(false);
    payers.deposit();
    LocalDate day = world.today();
    for (int busyDays = 2 + dice.below(5); busyDays > 0; busyDays--) {
      busyDay(day);
      day = day.plusDays(1);
      if (dice.chance(20)) {
        loadAllReports();
        day = day.plusDays(dice.below(10));
      }
    }
    world.setCalm(true);
    loadAllReports();
    windUp(day);
    StoredNotes.check(world.ledger);
  }

  /**
   * A case that few seeds reach by chance: D stays short at a close, the provider pays in, and A is
   * paid before any cover. It requires a seed that gives D a short limit.
   */
  void playUnusedPayIn() {
    LocalDate day = world.today().with(TemporalAdjusters.nextOrSame(DayOfWeek.MONDAY));
    begin(day, MORNING, SERVERS);
    desk.conclude("D", "A", 10_000_00, day);
    bank.account("SGD").receive("A", 10_000_00);
    bank.account("HKD").receive("D", 6_000_00);
    bookAndApprove();
    begin(day, Scheme.DESK_CLOSES, SERVERS);
    bookAndApprove();
    begin(day.plusDays(1), MORNING, SERVERS);
    bank.account("HKD").receive(Scheme.PROVIDER, 50_000_00);
    bookAndApprove();
  }

  private void bookAndApprove() {
    for (int steps = 0; steps < STEPS_AT_ONCE; steps++) {
      clerk.recordUnlisted();
      approver.act();
      bank.act();
      loadAllReports();
    }
  }

  private void busyDay(LocalDate day) {
    for (LocalTime time : BUSY_DAY) {
      begin(day, time, SERVERS);
      if (time.equals(MORNING)) {
        desk.trade();
      } else if (time.equals(EVENING)) {
        desk.spend(auditor::deskBalance);
      }
      List<Runnable> actors =
          new ArrayList<>(
              List.of(
                  cards::act,
                  payers::act,
                  bank::act,
                  approver::act,
                  clerk::recordUnlisted,
                  () -> clerk.work(Program.CARDS),
                  () -> clerk.work(Program.FX),
                  () -> serve(Program.CARDS),
                  () -> serve(Program.FX)));
      if (dice.chance(30)) {
        actors.add(desk::useQueue);
      }
      if (dice.chance(15)) {
        actors.add(departure::payAny);
      }
      if (dice.chance(bank.account("GBP").isListed ? 5 : 40)) {
        actors.add(departure::withdrawFunds);
      }
      dice.shuffle(actors);
      actors.forEach(Runnable::run);
      departure.claimShares();
    }
    bank.endDay();
  }

  private void begin(LocalDate day, LocalTime time, List<Program> servers) {
    world.passTo(day, time);
    servers.forEach(this::serve);
    if (time.equals(Scheme.DESK_CLOSES)) {
      // The close waits for a round that has read the members' files, so a kill postpones it.
      boolean hasRead = office.isServing(Program.FX);
      serve(Program.FX);
      if (hasRead && office.isServing(Program.FX)) {
        auditor.noteClose();
        creditors.inspectClose();
      }
    }
    servers.stream().filter(office::isServing).forEach(creditors::inspect);
  }

  private void serve(Program program) {
    office.serve(program);
    if (program == Program.FX && office.isServing(program)) {
      funding.judge();
    }
  }

  private void loadAllReports() {
    do {
      bank.accounts.forEach(BankAccount::state);
      bank.accounts.forEach(account -> account.deliver(true));
      SERVERS.forEach(this::serve);
    } while (!bank.isReported());
    books.checkCash();
  }

  private void windUp(LocalDate first) {
    desk.cancelQueued();
    List<String> open = List.of();
    for (int days = 0; days < CALM_DAYS_MAX; days++) {
      calmDay(first.plusDays(days), open.isEmpty() && days > 0);
      open = tasks();
      if (open.isEmpty() && isSettled()) {
        books.checkCredits();
        if (books.leftovers().isEmpty()) {
          books.checkResults();
          return;
        }
      }
    }
    Check.WINDS_UP.that(
        false,
        "after %d calm days there are the tasks %s and %s",
        CALM_DAYS_MAX,
        open,
        books.leftovers());
  }

  private void calmDay(LocalDate day, boolean membersLeave) {
    begin(day, MORNING, SERVERS);
    cards.act();
    payers.act();
    if (membersLeave && cards.isIdle()) {
      cards.leave(Scheme.MEMBERS);
      departure.payAll();
    }
    workOffTasks();
    begin(day, Scheme.DESK_CLOSES, List.of(Program.FX));
    begin(day, EVENING, List.of(Program.CARDS));
    bank.act();
    loadAllReports();
    cards.readDecisions();
    cards.routed.ifPresent(RoutedCards::serve);
  }

  private void workOffTasks() {
    boolean hasWorked = true;
    for (int steps = 0; steps < STEPS_AT_ONCE && hasWorked; steps++) {
      hasWorked = false;
      for (Program program : SERVERS) {
        hasWorked |= clerk.work(program);
      }
      clerk.recordUnlisted();
      approver.act();
      bank.act();
      SERVERS.forEach(this::serve);
    }
  }

  private List<String> tasks() {
    return SERVERS.stream()
        .flatMap(program -> office.page(program, "now").tasks().findValuesAsText("what").stream())
        .toList();
  }

  /** Whether no record, order or manual pay-in is under way. */
  private boolean isSettled() {
    return cards.isIdle()
        && bank.orders().noneMatch(order -> order.state == BankOrder.State.RECEIVED)
        && bank.accounts.stream()
            .flatMap(account -> account.entries.stream().filter(entry -> !account.isListed))
            .allMatch(entry -> entry.amount() < 0 || auditor.isRecorded(entry));
  }
}
