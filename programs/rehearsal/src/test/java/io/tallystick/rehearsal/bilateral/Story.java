package io.tallystick.rehearsal.bilateral;

import io.tallystick.fx.bilateral.book.Fixing;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.tasks.BilateralTask;
import io.tallystick.fx.bilateral.tasks.BilateralTasks;
import io.tallystick.fx.bilateral.tasks.PayableWaits;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.rehearsal.Dice;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.Function;

/**
 * One seed: some rough days, perhaps a recovery or an absence, and then calm until all is wound up.
 */
final class Story {
  private static final int ROUGH_STEPS = 12;
  private static final int CALM_STEPS_MAX = 60;

  private final World world;
  private final Dice dice;
  private final Map<String, Site> sites = new TreeMap<>();
  private final Map<String, ScriptedBank> scripted = new TreeMap<>();
  private final List<Staff> staffs = new ArrayList<>();
  private final Bank bank;
  private final Dealers dealers;

  /** The tasks and open items of the last step. */
  private final List<String> open = new ArrayList<>();

  private record Staff(Site site, Site other, Clerk clerk, Recovery recovery) {}

  /** The defect gives a desk's view of its ledger. */
  Story(World world, Function<InMemoryLedger, Ledger> defect) {
    this.world = world;
    this.dice = world.newDice("story");
    bank = new Bank(world, sites);
    dealers = new Dealers(world, sites, scripted);
    Market.DESKS.forEach(name -> sites.put(name, new Site(world, name, bank, defect)));
    Market.SCRIPTED.forEach(name -> scripted.put(name, new ScriptedBank(world, name, sites, bank)));
    Relation ofDesks = new Relation(dice, 75);
    for (Site site : sites.values()) {
      Site other = sites.get(Market.others(site.name).get(0));
      site.relations.put(other.name, ofDesks);
      site.relations.put("C", new Relation(dice, 90));
      site.relations.put("D", new Relation(dice, 10));
      site.relations.get(dice.anyOf(Market.SCRIPTED)).isInDefault = dice.chance(15);
      staffs.add(
          new Staff(
              site,
              other,
              new Clerk(world, site, bank, dealers, sites),
              new Recovery(world, site, bank, dealers)));
    }
  }

  void play() {
    sites.values().forEach(Site::loadTables);
    staffs.forEach(staff -> staff.recovery.mark());
    for (int deals = 3 + dice.below(5); deals > 0; deals--) {
      world.within(dice, 30, dealers::deal);
    }
    int recoveryStep = dice.chance(50) ? 4 + dice.below(ROUGH_STEPS - 4) : -1;
    for (int step = 0; step < ROUGH_STEPS; step++) {
      step(2 + dice.below(5));
      if (step == recoveryStep) {
        dice.anyOf(staffs).recovery.happen();
      }
    }
    boolean isAbsent = dice.chance(12);
    world.calm();
    if (isAbsent) {
      leaveAlone(9);
    }
    windUp();
    if (!isAbsent && dice.chance(20)) {
      surpriseLate();
    }
  }

  /** Only the servers work for some days. */
  private void leaveAlone(int days) {
    world.log("the clerks and approvers are away for %d days", days);
    for (int hours : List.of(24, 24 * (days - 1), 2)) {
      pass(hours);
      for (Staff staff : staffs) {
        serve(staff).ifPresent(staff.site.auditor::checkTasks);
      }
    }
  }

  /** Once all trades have left the desks' memory, one is found late or a payment comes back. */
  private void surpriseLate() {
    leaveAlone(13);
    for (Site site : sites.values()) {
      Check.WINDS_UP.that(
          site.machine.server().desk.settlements().fixings().findAny().isEmpty(),
          "%s keeps fixings that are long settled",
          site.name);
    }
    for (int surprise = 0; surprise < 2; surprise++) {
      if (dice.chance(50)) {
        dealers.dealLate();
      } else {
        bank.takeAnyBack();
      }
    }
    windUp();
  }

  private void windUp() {
    int quietSteps = 0;
    for (int step = 0; quietSteps < 2; step++) {
      Check.WINDS_UP.that(step < CALM_STEPS_MAX, "these do not end: %s", open);
      step(quietSteps == 0 ? 5 : 24);
      boolean isReported = !world.hasAgenda() && Market.DESKS.stream().allMatch(bank::hasReported);
      boolean hasPaid = false;
      for (ScriptedBank one : scripted.values()) {
        hasPaid |= isReported && one.payBalances(dealers);
      }
      boolean isQuiet =
          isReported
              && !hasPaid
              && open.isEmpty()
              && (quietSteps == 0 || bank.hasStated())
              && sites.values().stream().allMatch(Story::isIdle);
      quietSteps = isQuiet ? quietSteps + 1 : 0;
    }
    sites.values().forEach(site -> site.auditor.checkEnd(dealers));
  }

  private static boolean isIdle(Site site) {
    return site.hasReadAll()
        && site.ledger.waiting().isEmpty()
        && !site.ledger.holdsPayOuts()
        // A refund has no task in its first five days.
        && site.machine.server().desk.settlements().fixings().noneMatch(Fixing::isOpen)
        && site.machine.server().desk.fixingRules().drafts().stream()
            .noneMatch(one -> one.isSettledHere());
  }

  private void pass(int hours) {
    world.pass(hours);
    sites.values().forEach(Site::keepTime);
    bank.endDay();
    world.runAgenda();
  }

  private void step(int hours) {
    pass(hours);
    if (!world.isCalm()) {
      scripted.values().forEach(one -> one.plan(dealers.deals));
    }
    open.clear();
    dice.shuffle(staffs);
    for (Staff staff : staffs) {
      bank.act();
      world.runAgenda();
      work(staff);
    }
    bank.act();
    world.runAgenda();
  }

  private void work(Staff staff) {
    Site site = staff.site;
    List<BilateralTask> tasks =
        serve(staff)
            .map(
                all -> {
                  site.auditor.checkTasks(all);
                  return all;
                })
            .orElse(List.of());
    tasks.forEach(task -> open.add(site.name + ' ' + task.code() + ": " + task.text()));
    staff.clerk.act(tasks);
    List<OpenItem> items = staff.clerk.assignItems();
    items.stream()
        .filter(item -> item.kind() != ItemKind.DIFFERENCE)
        .forEach(item -> open.add(site.name + ' ' + item));
    staff.clerk.rejectInDoubt(items);
    staff.clerk.rejectUnanswered().forEach(one -> open.add(site.name + " has no answer to " + one));
    if (staff.recovery.proceed(items) > 0) {
      open.add(site.name + " has undecided pay-outs");
    }
    staff.recovery.mark();
    boolean hasRequests = !site.ledger.waiting().isEmpty();
    site.approver.act();
    staff.recovery.mark();
    if (hasRequests && !dice.fault(50)) {
      round(staff);
    }
  }

  /** Imports the post and runs a round. Returns the tasks, unless the server was killed. */
  private Optional<List<BilateralTask>> serve(Staff staff) {
    staff.site.readPost();
    staff.recovery.mark();
    if (!round(staff)) {
      return Optional.empty();
    }
    Machine.Life server = staff.site.machine.server();
    BilateralDesk desk = server.desk;
    return Optional.of(BilateralTasks.of(desk, new PayableWaits(desk, server.money)));
  }

  private boolean round(Staff staff) {
    boolean isAlive = staff.site.machine.serve();
    staff.site.auditor.read();
    staff.recovery.mark();
    if (!dice.fault(15)) {
      staff.site.sendOrders();
      staff.site.sendMessages(staff.other);
    }
    return isAlive;
  }
}
