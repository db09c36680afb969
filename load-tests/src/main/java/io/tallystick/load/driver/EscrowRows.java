package io.tallystick.load.driver;

import io.tallystick.protocol.TransferFlags;

/**
 * Turns the holds of {@link TwoPhaseRows} into escrows, and their posts and voids into chains. The
 * first row of each chain is the agent's decision; the request of holds has a plain transfer there.
 */
final class EscrowRows implements RowSource {
  private static final int TIMEOUT_SECONDS = 3_600;

  private final RowSource rows;
  private final int chainRows;
  private final long agent;
  private int count;
  private int position;

  /**
   * @param agent an account; the next one is its contra account
   */
  EscrowRows(RowSource twoPhase, int chainRows, long agent) {
    this.rows = twoPhase;
    this.chainRows = chainRows;
    this.agent = agent;
  }

  @Override
  public void beginRequest(int requestRows) {
    rows.beginRequest(requestRows);
    count = requestRows;
    position = 0;
  }

  @Override
  public void next(Row row) {
    rows.next(row);
    boolean holds = row.flags == TransferFlags.PENDING;
    boolean decides = position % chainRows == 0;
    position++;
    row.agentAccount = 0;
    row.timeoutSeconds = 0;
    if (decides) {
      row.debitAccount = agent;
      row.creditAccount = agent + 1;
      row.amount = 1;
      row.pendingHigh = 0;
      row.pendingLow = 0;
      row.flags = 0;
    } else if (holds) {
      row.agentAccount = agent;
      row.timeoutSeconds = TIMEOUT_SECONDS;
      row.flags |= TransferFlags.ESCROW;
    }
    if (!holds && position % chainRows != 0 && position < count) {
      row.flags |= TransferFlags.LINKED;
    }
  }
}
