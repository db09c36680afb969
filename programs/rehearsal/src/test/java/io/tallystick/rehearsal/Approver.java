package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Policy;
import java.time.Duration;
import java.time.LocalTime;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The second person, who approves, declines, or lets requests lapse. Most approvers go home before
 * the closes, and for the weekend.
 */
final class Approver {
  private static final int NOTES_SHOWN = 160;
  private static final LocalTime ARRIVES = LocalTime.of(9, 0);
  private static final LocalTime LEAVES = LocalTime.of(15, 30);

  private final World world;
  private final Dice dice;
  private final Auditor auditor;
  private final boolean goesHome;

  /** Sets a policy under which a request lasts a night, or also a weekend. */
  Approver(World world, Auditor auditor) {
    this.world = world;
    this.dice = world.newDice("approver");
    this.auditor = auditor;
    goesHome = dice.chance(60);
    Duration lifetime = Duration.ofDays(dice.chance(60) ? 1 : 4);
    List<Id> keys = world.ledger.policy().orElseThrow().approvers();
    world.ledger.setPolicy(
        new Policy(
            false,
            Policy.NO_LIMIT,
            List.of(),
            List.of(),
            keys,
            1,
            0,
            lifetime.toSeconds(),
            1,
            false,
            Map.of()));
    world.log(
        "the approver %s, and requests last %d hours",
        goesHome ? "keeps office hours" : "is always there", lifetime.toHours());
  }

  private boolean isAtHome() {
    LocalTime time = world.timeOfDay();
    return goesHome
        && !world.isCalm()
        && (World.isWeekend(world.today()) || time.isBefore(ARRIVES) || time.isAfter(LEAVES));
  }

  void act() {
    if (isAtHome()) {
      return;
    }
    List<InMemoryLedger.Request> waiting = new ArrayList<>(world.ledger.waiting());
    dice.shuffle(waiting);
    for (InMemoryLedger.Request request : waiting) {
      // Some requests are never looked at.
      if (!world.isCalm() && (Math.floorMod(request.id().low(), 10) == 0 || dice.chance(35))) {
        continue;
      }
      // Each approval takes time, in which a later request can lapse.
      if (request.expiresNs() <= world.ledger.newestNs()) {
        continue;
      }
      if (dice.fault(15)) {
        world.ledger.decline(request);
        world.log("approver declines %s", notes(request));
      } else {
        world.log("approver approves %s: %s", notes(request), world.ledger.approve(request));
        auditor.observe();
      }
    }
  }

  private static String notes(InMemoryLedger.Request request) {
    String notes =
        request.rows().stream()
            .map(Posting::note)
            .filter(note -> !note.isEmpty())
            .distinct()
            .collect(Collectors.joining("; "));
    return '"' + notes.substring(0, Math.min(notes.length(), NOTES_SHOWN)) + '"';
  }
}
