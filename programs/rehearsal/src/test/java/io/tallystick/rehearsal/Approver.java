package io.tallystick.rehearsal;

import io.tallystick.program.ledger.Posting;
import io.tallystick.program.memory.InMemoryLedger;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.Collectors;

/** The second person, who approves, declines, or lets requests lapse. */
record Approver(World world, Auditor auditor) {
  private static final int NOTES_SHOWN = 160;

  void act() {
    List<InMemoryLedger.Request> waiting = new ArrayList<>(world.ledger.waiting());
    Collections.shuffle(waiting, world.random);
    for (InMemoryLedger.Request request : waiting) {
      // Some requests are never looked at.
      if (!world.isCalm() && (Math.floorMod(request.id().low(), 10) == 0 || world.chance(35))) {
        continue;
      }
      // Each approval takes time, in which a later request can lapse.
      if (request.expiresNs() <= world.ledger.newestNs()) {
        continue;
      }
      if (world.fault(15)) {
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
