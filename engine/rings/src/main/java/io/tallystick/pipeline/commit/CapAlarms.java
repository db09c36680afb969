package io.tallystick.pipeline.commit;

import io.tallystick.ledger.member.PositionReads;
import io.tallystick.ledger.member.PositionView;
import java.util.HashSet;
import java.util.Set;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Logs positions that reach half of the default net debit cap. Each is logged once until the node
 * restarts, so that a participant cannot flood the log. For the apply thread.
 */
final class CapAlarms {
  private static final Logger LOG = LoggerFactory.getLogger(CapAlarms.class);

  private record Logged(int participant, int ledger) {}

  private final Set<Logged> logged = new HashSet<>();

  void report(PositionReads positions) {
    for (PositionView found : positions.takeAlarms()) {
      if (logged.add(new Logged(found.participant(), found.ledger()))) {
        LOG.warn(
            "participant {} has a net debit of {} minor units in {}, at least half of the default cap: check its transfers, then suspend it or set a cap with participant update --cap",
            found.participantCode(),
            found.netDebit(),
            found.ledgerCode());
      }
    }
  }
}
