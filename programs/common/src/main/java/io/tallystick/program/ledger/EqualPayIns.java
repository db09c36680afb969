package io.tallystick.program.ledger;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

/** Finds the pay-ins that a manual one may repeat under another reference. */
public final class EqualPayIns {
  /** Spans a weekend. */
  public static final Duration RECENT = Duration.ofDays(4);

  private static final int NAMED_MAX = 3;

  private EqualPayIns() {}

  /** A warning for the approver; none without an equal pay-in of the member. */
  static Evidence of(Ledger ledger, Posting payIn) {
    Movement movement = payIn.movement();
    // Read first, so that one which is approved meanwhile is not missed. Only earlier requests
    // count, so that a repeat of a waiting pay-in is the same request.
    List<String> waiting =
        ledger.awaitingApproval().stream()
            .filter(row -> row.code() == payIn.code() && row.amount() == movement.amount())
            .filter(row -> row.credit().equals(movement.credit()))
            .map(WaitingRow::note)
            .takeWhile(note -> !note.equals(payIn.note()))
            .toList();
    List<String> notes = new ArrayList<>();
    long nowNs = ledger.newestNs();
    ledger.transfersOf(
        movement.debit(),
        Math.max(0, nowNs - RECENT.toNanos()),
        nowNs,
        row -> {
          if (row.code() == payIn.code() && row.movement().amount() == movement.amount()) {
            notes.add(row.note());
          }
        });
    notes.addAll(waiting);
    List<String> named = notes.stream().distinct().limit(NAMED_MAX).toList();
    return named.isEmpty()
        ? Evidence.NONE
        : Evidence.NONE.and(
            "Possible duplicate: the same amount of this member is booked or awaits approval (%s)."
                .formatted(String.join("; ", named)));
  }
}
