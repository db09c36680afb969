package io.tallystick.fx.bilateral.desk;

import io.tallystick.fx.bilateral.event.Amount;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * Puts a request's events into words for its approver, since their notes are JSON.
 *
 * @param title empty for a request about one item, whose first event is its title
 */
record Summary(Optional<String> title) {
  static final Summary OF_ONE = new Summary(Optional.empty());

  /**
   * Titles several items by their count and their total in each currency.
   *
   * @param action with {@code %d} for the count, such as {@code Release %d payables}
   * @param amounts are added without their signs, so that a debit hides no credit
   */
  static Summary of(String action, int count, Stream<Amount> amounts) {
    if (count < 2) {
      return OF_ONE;
    }
    String totals = Amount.sumText(amounts.map(one -> one.with(one.size())));
    return new Summary(
        Optional.of(action.formatted(count) + (totals.isEmpty() ? "" : ", total " + totals) + '.'));
  }

  /** The evidence, below the title and the texts of the rows' events. */
  Evidence above(Evidence evidence, List<Posting> rows) {
    List<String> lines = new ArrayList<>(title.stream().toList());
    rows.forEach(row -> BilateralEvents.read(row).map(Event::text).ifPresent(lines::add));
    if (lines.isEmpty()) {
      return evidence;
    }
    lines.set(0, Evidence.summary(lines.get(0)));
    return evidence.below(lines);
  }
}
