package io.tallystick.nostro.match;

import java.util.List;
import java.util.stream.Stream;

/**
 * A booked entry of a statement that is being loaded.
 *
 * @param details the payments of a batch; empty for a single payment
 * @param payOuts those whose orders a debit names; empty for a credit
 */
public record StatementLine(Report report, List<Report> details, List<String> payOuts) {
  Stream<Report> payments() {
    return details.isEmpty() ? Stream.of(report) : details.stream();
  }
}
