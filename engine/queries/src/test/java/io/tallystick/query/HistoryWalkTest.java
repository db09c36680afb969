package io.tallystick.query;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.HistoryFilter;
import org.junit.jupiter.api.Test;

/**
 * A walk over an account's records is limited, and can be continued if the account keeps history.
 */
class HistoryWalkTest {
  private static final long ACCOUNT = 7;
  private static final int RECORDS = HistoryWalk.STEPS_MAX + 10;
  private static final HistoryFilter CREDITS =
      new HistoryFilter(0, Long.MAX_VALUE, false, true, null, 5);

  /** The first record credits the account; all others debit it. */
  private static void read(long number, byte[] into, int offset) {
    boolean credits = number == 0;
    TransferRequest.debitAccountId(into, offset, 0, credits ? 1 : ACCOUNT);
    TransferRequest.creditAccountId(into, offset, 0, credits ? ACCOUNT : 1);
    TransferRequest.timestamp(into, offset, number + 1);
    StoredRecord.tail(
        into, offset, RecordType.TRANSFER_CREATED, 0, 1, number - 1, number - 1, 0, -1);
  }

  private final HistoryWalk walk =
      new HistoryWalk(
          new SettledRecords((first, count, into, offset) -> read(first, into, offset)),
          0,
          ACCOUNT);

  @Test
  void aPageOfAnAccountWithHistoryEndsEarlyAndTheNextGoesOn() {
    HistoryWalk.Found first = walk.find(RECORDS - 1L, CREDITS, true);
    assertThat(first.steps()).isEmpty();
    assertThat(first.next()).isEqualTo(RECORDS - 1L - HistoryWalk.STEPS_MAX);
    HistoryWalk.Found second = walk.find(first.next(), CREDITS, true);
    assertThat(second.steps()).extracting(HistoryWalk.Step::number).containsExactly(0L);
    assertThat(second.next()).isEqualTo(StoredRecord.NONE);
  }

  @Test
  void anAccountWithoutHistoryIsToldThatItKeepsNone() {
    assertThatThrownBy(() -> walk.find(RECORDS - 1L, CREDITS, false))
        .isInstanceOfSatisfying(
            TallystickException.class,
            refused -> assertThat(refused.code()).isEqualTo("history_not_kept"));
  }
}
