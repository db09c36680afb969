package io.tallystick.client;

import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * Response to a list of transfers, which the ledger has stored durably.
 *
 * @param rows one result per transfer, in the same order
 * @param waiting the pending approvals; empty if none are required
 */
public record Submission(List<RowResult> rows, Optional<WaitingApproval> waiting)
    implements JsonRecord {
  public Submission {
    rows = List.copyOf(rows);
  }

  /** Whether every row is settled. */
  public boolean isSettled() {
    return rows.stream().allMatch(RowResult::isSettled);
  }

  @Override
  public Map<String, Object> toJson() {
    return new JsonFields().list("rows", rows).optional("waiting", waiting);
  }
}
