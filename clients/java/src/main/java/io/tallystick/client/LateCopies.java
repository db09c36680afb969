package io.tallystick.client;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/**
 * Decides which results still hold if a lost copy of the request arrives later. The table in
 * clients/cases/results.yaml has every result. One that a newer server adds proves nothing here.
 */
final class LateCopies {
  /** A chain fails with its deciding row, so {@code linked_event_failed} adds no doubt. */
  private static final Set<String> FINAL =
      Set.of(
          "created",
          "waiting",
          "linked_event_failed",
          "linked_event_chain_open",
          "id_already_failed",
          "reserved_field",
          "reserved_flag",
          "flags_are_mutually_exclusive",
          "timeout_reserved_for_pending_transfer",
          "escrow_needs_timeout",
          "account_not_owned",
          "pending_transfer_not_pending",
          "exceeds_pending_transfer_amount",
          "pending_transfer_expired",
          "agent_required",
          "escrow_not_yours",
          "fulfilment_wrong",
          "credit_account_restricted",
          "credit_account_guarded",
          "overflows_timeout",
          "ledger_not_private",
          "registrar_required",
          "history_required");

  private LateCopies() {}

  /**
   * Returns the results of transfers.
   *
   * @throws TallystickException {@code outcome_unknown} if a lost copy can still settle a refused
   *     row. Its cause has that row's position, and its result as the code
   */
  static List<RowResult> ofTransfers(List<RowResult> results, boolean followsLoss) {
    return checked(results, followsLoss, name -> isFinal(name) || TransferResult.burnsId(name));
  }

  /** The same where a refusal uses up nothing that a late copy requires, as for accounts. */
  static List<RowResult> ofRowsWithFreeIds(List<RowResult> results, boolean followsLoss) {
    return checked(results, followsLoss, LateCopies::isFinal);
  }

  private static boolean isFinal(String result) {
    return FINAL.contains(result)
        || result.startsWith(RowResult.EXISTS)
        || result.contains("_must_")
        || result.startsWith("pending_transfer_has_different_")
        || result.startsWith("pending_transfer_already_");
  }

  private static List<RowResult> checked(
      List<RowResult> results, boolean followsLoss, Predicate<String> isFinal) {
    for (int row = 0; followsLoss && row < results.size(); row++) {
      String result = results.get(row).result();
      if (!isFinal.test(result)) {
        throw unknown(row, result);
      }
    }
    return results;
  }

  private static TallystickException unknown(int row, String result) {
    return Outcomes.unknown(
        "A response was lost, and the retry was refused with "
            + result
            + ". The lost attempt may still settle, so do not use a new id.",
        TallystickException.field(ErrorKind.UNPROCESSABLE, result, null, null, row, result));
  }
}
