package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.Seeds;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import org.junit.jupiter.api.Test;

/** Pending transfers that expire at the same time are released in limited steps. */
class MassExpiryTest {
  private static final int ACCOUNTS = 1_000;
  private static final int BATCHES = Seeds.size(12, 123);
  private static final int TIMEOUT_SECONDS = 3_600;

  /** A ledger with full batches of pending transfers, all of them overdue. */
  static Bulk overdue(int batches) {
    Bulk bulk = new Bulk(LedgerLimits.defaults());
    bulk.accounts(ACCOUNTS, 0);
    for (int i = 0; i < batches; i++) {
      bulk.fill(ACCOUNTS, TransferFlags.PENDING, TIMEOUT_SECONDS);
      bulk.apply();
    }

    bulk.clock += (TIMEOUT_SECONDS + 1) * 1_000_000_000L;
    return bulk;
  }

  @Test
  void expiriesAtOneInstantAreReleasedABatchAtATime() {
    Bulk bulk = overdue(BATCHES);
    assertThat(bulk.ledger.reads().openPendings()).isEqualTo(BATCHES * Bulk.ROWS);
    assertThat(bulk.ledger.reads().nextExpiry()).isPositive();
    long previousRelated = -1;
    for (int i = 1; i <= BATCHES; i++) {
      bulk.applyNothing();
      assertThat(bulk.out.expiredCount()).isEqualTo(Bulk.ROWS);
      for (int r = 0; r < Bulk.ROWS; r++) {
        long related = StoredRecord.related(bulk.out.records(), r * StoredRecord.BYTES);
        assertThat(related > previousRelated).isTrue();
        previousRelated = related;
      }
    }
    assertThat(bulk.ledger.reads().openPendings()).isZero();
    assertThat(bulk.ledger.reads().nextExpiry()).isZero();
    assertThat(bulk.ledger.reads().ledger(1).debitsPending()).isZero();
  }

  @Test
  void expiriesInAnyOrderAreReleasedSoonestFirst() {
    Bulk bulk = new Bulk(LedgerLimits.defaults());
    bulk.accounts(ACCOUNTS, 0);
    for (int i = 0; i < 6; i++) {
      bulk.fill(ACCOUNTS, TransferFlags.PENDING, 0);
      for (int row = 0; row < Bulk.ROWS; row++) {
        TransferRequest.timeout(bulk.rows, row * 128, bulk.random.nextInt(1_000));
      }
      bulk.apply();
      if (i == 3) {
        bulk.turnIntoPosts();
        bulk.apply();
      }
    }
    bulk.clock += 2_000 * 1_000_000_000L;
    assertThat(bulk.ledger.reads().nextExpiry()).isPositive();
    long before = 0;
    while (bulk.ledger.reads().nextExpiry() != 0) {
      long next = bulk.ledger.reads().nextExpiry();
      assertThat(next).isGreaterThanOrEqualTo(before);
      before = next;
      bulk.applyNothing();
      assertThat(bulk.out.expiredCount()).isPositive();
    }
  }
}
