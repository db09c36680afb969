package io.tallystick.cards.settlement.payment;

import io.tallystick.cards.scheme.event.settlement.PositionCorrected;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.EvidenceStated;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.TransferRow;
import io.tallystick.program.treasury.EqualPayIns;
import java.util.List;
import java.util.stream.Stream;

/** Finds the corrections that a new one may repeat under another reference. */
final class EqualCorrections {
  private static final int NAMED_MAX = 3;

  private EqualCorrections() {}

  /** A warning for the approver; none without an equal correction that is recent or waits. */
  static Evidence of(Ledger ledger, PositionCorrected own) {
    // Read first, so that one which is approved meanwhile is not missed. Only earlier requests
    // count, so that a repeat of a waiting correction is the same request.
    List<PositionCorrected> waiting =
        corrections(ledger.awaitingApproval()).takeWhile(other -> !other.equals(own)).toList();
    long nowNs = ledger.newestNs();
    Query recent =
        Query.of(Code.CORRECTION).between(Math.max(0, nowNs - EqualPayIns.RECENT.toNanos()), nowNs);
    List<String> named =
        Stream.concat(corrections(ledger.find(recent)), waiting.stream())
            .filter(other -> other.movement().equals(own.movement()))
            .map(PositionCorrected::note)
            .distinct()
            .limit(NAMED_MAX)
            .toList();
    return named.isEmpty()
        ? Evidence.NONE
        : Evidence.NONE.and(
            "%s: the same amount between these members is booked or awaits approval (%s)."
                .formatted(EvidenceStated.DUPLICATE, String.join("; ", named)));
  }

  private static Stream<PositionCorrected> corrections(List<? extends TransferRow> rows) {
    return rows.stream()
        .filter(row -> row.code() == Code.CORRECTION)
        .flatMap(row -> PositionCorrected.read(row).stream());
  }
}
