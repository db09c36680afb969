package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.CoverPaid;
import io.tallystick.fx.club.event.defaults.DefaultEvents;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.event.EvidenceStated;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.treasury.EqualPayIns;
import java.util.List;
import java.util.stream.Stream;

/** Finds the covers that a new one may repeat under another reference. */
final class EqualCovers {
  private static final int NAMED_MAX = 3;

  private EqualCovers() {}

  /** Adds a warning if a recent or waiting cover gives the bank the same amount. */
  static Evidence warn(Evidence evidence, Ledger ledger, CoverOrdered cover) {
    // Read first, so that one which is approved meanwhile is not missed. Only earlier requests
    // count, so that a repeat of a waiting cover is the same request.
    List<CoverOrdered> waiting =
        ledger.awaitingApproval().stream()
            .flatMap(row -> DefaultEvents.order(row).stream())
            .filter(CoverOrdered.class::isInstance)
            .map(CoverOrdered.class::cast)
            .takeWhile(other -> !other.equals(cover))
            .toList();
    long fromNs = Math.max(0, ledger.newestNs() - EqualPayIns.RECENT.toNanos());
    Stream<CoverOrdered> booked =
        ledger.find(Query.of(Code.COVER).between(fromNs, Long.MAX_VALUE)).stream()
            .map(row -> CoverPaid.of(row).order());
    List<String> references =
        Stream.concat(booked, waiting.stream())
            .filter(other -> other.bank().equals(cover.bank()))
            .filter(other -> other.currency().equals(cover.currency()))
            .filter(other -> other.amount().compareTo(cover.amount()) == 0)
            .map(CoverOrdered::reference)
            .distinct()
            .limit(NAMED_MAX)
            .toList();
    return references.isEmpty()
        ? evidence
        : evidence.and(
            EvidenceStated.DUPLICATE
                + ": a cover of the same amount for this bank is booked or awaits approval (%s)."
                    .formatted(String.join("; ", references)));
  }
}
