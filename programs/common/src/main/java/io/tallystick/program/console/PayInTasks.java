package io.tallystick.program.console;

import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.WaitingRow;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.stream.Stream;

/**
 * Makes the tasks of missing funds. A pay-in that waits for approval is not offered again. Used for
 * one page, with the earliest dues first.
 */
public final class PayInTasks {
  private final List<WaitingRow> waiting;
  private final int payInCode;

  /** Minor units of waiting pay-ins that earlier dues have used, by account. */
  private final Map<String, Long> used = new HashMap<>();

  /**
   * @param waiting from {@link Ledger#awaitingApproval}
   * @param payInCode code of the program's pay-ins
   */
  public PayInTasks(List<WaitingRow> waiting, int payInCode) {
    this.waiting = waiting;
    this.payInCode = payInCode;
  }

  private Stream<WaitingRow> payIns(String account) {
    return waiting.stream().filter(row -> row.code() == payInCode && row.credit().equals(account));
  }

  /** The part of a missing amount that waiting pay-ins to an account will cover, in minor units. */
  public long takeWaiting(String account, long missing) {
    long left =
        payIns(account).mapToLong(WaitingRow::amount).sum() - used.getOrDefault(account, 0L);
    long taken = Math.min(left, missing);
    used.merge(account, taken, Long::sum);
    return taken;
  }

  /**
   * The first free reference of {@code STEM}, {@code STEM-2} and so on. It stays the same until it
   * is used, so a command that is copied twice books once.
   */
  public String reference(String account, String stem, Predicate<String> isBooked) {
    for (int number = 1; ; number++) {
      String reference = number == 1 ? stem : stem + '-' + number;
      String note = "pay-in " + reference + " by ";
      if (payIns(account).noneMatch(row -> row.note().startsWith(note))
          && !isBooked.test(reference)) {
        return reference;
      }
    }
  }

  /** Adds the step of the second person to a task. */
  public static Task withApproval(Task task, String what) {
    return task.command(
        what + " awaits approval. A second person finds it with",
        List.of("account", "approvals", Ops.CONTROL));
  }
}
