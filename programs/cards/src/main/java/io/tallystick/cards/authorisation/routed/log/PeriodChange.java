package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.program.ledger.Ledger;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;

/**
 * A routed authorisation that began or changed in a period, as it was at both ends. Amounts are
 * minor units.
 */
public record PeriodChange(RoutedAuthorisation before, RoutedAuthorisation after) {
  private static final int READ_AT_ONCE = 2_000;

  /**
   * Passes on each such authorisation once, in the order of their first changes. It takes constant
   * memory, and reads no other authorisation.
   *
   * @param afterNs the period begins after it, in nanoseconds since 1970
   * @param toNs its last nanosecond
   */
  public static void read(Ledger ledger, long afterNs, long toNs, Consumer<PeriodChange> each) {
    Map<RouteKey, Long> firstSteps = new LinkedHashMap<>();
    Runnable readLogs =
        () -> {
          for (RoutedAuthorisation log :
              new RouteLogs(ledger).read(List.copyOf(firstSteps.keySet()))) {
            long stepNs = firstSteps.get(log.key());
            boolean wasPassedOn =
                log.steps().stream()
                    .anyMatch(
                        one ->
                            one.timestampNs() > afterNs
                                && one.timestampNs() < stepNs
                                && counts(one.step()));
            if (log.hasMessage() && !wasPassedOn) {
              each.accept(new PeriodChange(log.asOf(afterNs), log.asOf(toNs)));
            }
          }
          firstSteps.clear();
        };
    ledger.transfersOf(
        RouteAccounts.STEPS,
        afterNs + 1,
        toNs,
        row -> {
          RouteStep.read(row)
              .filter(PeriodChange::counts)
              .ifPresent(step -> firstSteps.putIfAbsent(step.key(), row.timestampNs()));
          if (firstSteps.size() == READ_AT_ONCE) {
            readLogs.run();
          }
        });
    readLogs.run();
  }

  /** Repeats and late answers leave an authorisation as it is. */
  private static boolean counts(RouteStep step) {
    Change change = step.change();
    return change instanceof Change.Copied copied
        ? copied.step() == CopyRecorded.Step.WITHDRAWN
        : !(change instanceof Change.ApprovedLate || change instanceof Change.Redirected);
  }

  public boolean isNew() {
    return !before.hasMessage();
  }

  /** Negative if reversals outweigh approvals. */
  public long authorisedChange() {
    return after.authorised() - before.authorised();
  }

  /**
   * What the issuer holds at the end, once it has all messages and presentments. Its own expiry is
   * unknown here.
   */
  public long held() {
    return after.isReversible() && after.message().kind().isDebit()
        ? after.authorised() - after.presented()
        : 0;
  }
}
