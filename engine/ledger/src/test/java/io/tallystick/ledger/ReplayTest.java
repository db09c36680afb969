package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.LittleEndian;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Names;
import io.tallystick.protocol.TransferRequest;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A sealed batch whose records are impossible is refused, with the number of the record. */
class ReplayTest {
  private static final long SECOND_NANOS = 1_000_000_000L;
  private static final ApplyOutput OUT = new ApplyOutput();

  private static final String HISTORY =
      """
      ledger   1 EUR => created
      account  alice => created
      account  bob flags=history => created
      account  capped flags=debits_must_not_exceed_credits => created
      batch
      transfer t1 alice bob 10                                   => created
      transfer t2 alice bob 3 flags=pending timeout=2            => created
      transfer t3 alice bob 4 flags=pending                      => created
      transfer t4 capped bob 4                                   => exceeds_credits
      post     t5 of=t3 amount=2                                 => created
      tick 10
      transfer t6 bob alice 1                                    => created
      """;

  @Test
  void everyByteBehindTheRequestIsChecked() {
    Harness harness = Script.run(HISTORY).harness;
    for (int batch = 0; batch < harness.log.batches.size(); batch++) {
      MemoryLog.Sealed sealed = harness.log.batches.get(batch);
      for (int record = 0; record < sealed.count(); record++) {
        for (int i = StoredRecord.ACTUAL_AMOUNT; i < StoredRecord.BYTES; i++) {
          int at = record * StoredRecord.BYTES + i;
          // The result of a refusal is accepted as stored if it is one that burns ids.
          boolean taken =
              i == StoredRecord.RESULT
                  && StoredRecord.type(sealed.records(), record * StoredRecord.BYTES)
                      == RecordType.TRANSFER_REFUSED;
          if (!taken) {
            assertDamaged(harness, batch, at, sealed.firstNumber() + record);
          }
        }
      }
    }
  }

  @Test
  void amountsAccountsAndTimesAreChecked() {
    Harness harness = Script.run(HISTORY).harness;
    int[] offsets = {
      TransferRequest.AMOUNT, TransferRequest.DEBIT_ACCOUNT_ID, TransferRequest.TIMESTAMP + 7
    };
    for (int offset : offsets) {
      assertDamaged(harness, 1, offset, harness.log.batches.get(1).firstNumber());
    }
  }

  @Test
  void aMissingRecordIsNoticed() {
    Harness harness = Script.run(HISTORY).harness;
    MemoryLog.Sealed expiring = harness.log.batches.get(2);
    assertThat(StoredRecord.type(expiring.records(), 0)).isEqualTo(RecordType.PENDING_EXPIRED);
    Ledger ledger = replayed(harness, 2);
    assertThatThrownBy(
            () ->
                ledger.replay(
                    expiring.timestamp(),
                    expiring.firstNumber() + 1,
                    expiring.records(),
                    StoredRecord.BYTES,
                    expiring.count() - 1,
                    Names.EMPTY,
                    OUT))
        .satisfies(e -> assertThat(((TallystickException) e).kind()).isEqualTo(ErrorKind.DAMAGED));
  }

  @Test
  void holdsAreReleasedWhenTheyAreDueAndNeitherBeforeNorInPart() {
    Harness harness =
        Script.run(
                """
                ledger   1 EUR => created
                account  alice => created
                account  bob => created
                transfer t1 alice bob 3 flags=pending timeout=5 => created
                transfer t2 alice bob 4 flags=pending timeout=5 => created
                """)
            .harness;
    harness.clock += 10 * SECOND_NANOS;
    harness.batch(List.of());
    int batch = harness.log.batches.size() - 1;
    MemoryLog.Sealed releases = harness.log.batches.get(batch);
    assertThat(releases.count()).isEqualTo(2);

    assertThatThrownBy(() -> replay(harness, batch, releases.records(), 1, 0))
        .hasMessageContaining("an expired pending transfer was not released");
    byte[] early = releases.records().clone();
    for (int i = 0; i < 2; i++) {
      int at = i * StoredRecord.BYTES + TransferRequest.TIMESTAMP;
      LittleEndian.putLong(early, at, LittleEndian.getLong(early, at) - 8 * SECOND_NANOS);
    }
    assertThatThrownBy(() -> replay(harness, batch, early, 2, 8 * SECOND_NANOS))
        .hasMessageContaining("no pending transfer had expired");
    byte[] apart = releases.records().clone();
    apart[StoredRecord.BYTES + TransferRequest.TIMESTAMP + 1]++;
    assertThatThrownBy(() -> replay(harness, batch, apart, 2, 0))
        .hasMessageContaining("released out of order");
    replay(harness, batch, releases.records(), 2, 0);
  }

  /** A hold that expired shortly before the last batch is released only after that batch. */
  @Test
  void aReleaseLiesBehindTheBatchBeforeAndNotBehindItsOwn() {
    Harness harness =
        Script.run(
                """
                ledger   1 EUR => created
                account  alice => created
                account  bob => created
                transfer t1 alice bob 3 flags=pending timeout=5 => created
                """)
            .harness;
    long due = harness.clock + 5 * SECOND_NANOS;
    harness.clock = due + 10;
    harness.batch(List.of());
    harness.clock += SECOND_NANOS;
    harness.batch(List.of());
    int batch = harness.log.batches.size() - 1;
    MemoryLog.Sealed release = harness.log.batches.get(batch);
    assertThat(release.count()).isEqualTo(1);

    byte[] early = release.records().clone();
    LittleEndian.putLong(early, TransferRequest.TIMESTAMP, due + 5);
    assertThatThrownBy(() -> replay(harness, batch, early, 1, 0))
        .hasMessageContaining("released out of order");
    assertThatThrownBy(() -> replay(harness, batch, release.records(), 1, SECOND_NANOS / 2))
        .hasMessageContaining("released out of order");
  }

  @Test
  void timeRunsForwardsFromRecordToRecordAndFromBatchToBatch() {
    Harness harness = Script.run(HISTORY).harness;
    MemoryLog.Sealed sealed = harness.log.batches.get(1);
    long before = harness.log.batches.get(0).timestamp();
    long first = StoredRecord.timestamp(sealed.records(), 0);
    assertNoOrder(harness, 1, 0, before);
    assertNoOrder(harness, 1, 1, first);
    assertNoOrder(harness, 1, sealed.count() - 1, sealed.timestamp() + 1);
    long released = StoredRecord.timestamp(harness.log.batches.get(2).records(), 0);
    assertNoOrder(harness, 2, 1, released);
    byte[] none = {};
    Ledger ledger = replayed(harness, 1);
    assertThatThrownBy(
            () -> ledger.replay(before, sealed.firstNumber(), none, 0, 0, Names.EMPTY, OUT))
        .hasMessageContaining("time runs backwards");
  }

  private static void assertNoOrder(Harness harness, int batch, int record, long timestamp) {
    byte[] records = harness.log.batches.get(batch).records().clone();
    int at = record * StoredRecord.BYTES + TransferRequest.TIMESTAMP;
    LittleEndian.putLong(records, at, timestamp);
    int count = harness.log.batches.get(batch).count();
    assertThatThrownBy(() -> replay(harness, batch, records, count, 0))
        .hasMessageContaining("timestamps are out of order");
  }

  @Test
  void numbersHaveNoGap() {
    Harness harness = Script.run(HISTORY).harness;
    MemoryLog.Sealed sealed = harness.log.batches.get(1);
    long next = sealed.firstNumber() + 1;
    Ledger ledger = replayed(harness, 1);
    assertThatThrownBy(
            () ->
                ledger.replay(
                    sealed.timestamp(),
                    next,
                    sealed.records(),
                    0,
                    sealed.count(),
                    Names.EMPTY,
                    OUT))
        .hasMessageContaining("numbers have a gap");
  }

  @ParameterizedTest
  @CsvSource({
    // the id given to the hold of 5 | reason
    "2, its id is used twice in the batch",
    "1, it is already open",
  })
  void anIdDoesNotMoveMoneyTwice(long id, String reason) {
    Harness harness =
        Script.run(
                """
                ledger   1 EUR => created
                account  alice => created
                account  bob => created
                transfer 1 alice bob 3 flags=pending => created
                batch
                transfer 2 alice bob 4               => created
                transfer 3 alice bob 5 flags=pending => created
                """)
            .harness;
    byte[] records = harness.log.batches.get(1).records().clone();
    TransferRequest.id(records, StoredRecord.BYTES, 0, id);

    assertThatThrownBy(() -> replay(harness, 1, records, 2, 0)).hasMessageContaining(reason);
  }

  private static void replay(
      Harness harness, int batch, byte[] records, int count, long earlierNanos) {
    MemoryLog.Sealed sealed = harness.log.batches.get(batch);
    replayed(harness, batch)
        .replay(
            sealed.timestamp() - earlierNanos,
            sealed.firstNumber(),
            records,
            0,
            count,
            Names.EMPTY,
            OUT);
  }

  private static void assertDamaged(Harness harness, int batch, int at, long number) {
    MemoryLog.Sealed sealed = harness.log.batches.get(batch);
    byte[] changed = Arrays.copyOf(sealed.records(), sealed.records().length);
    changed[at] ^= 1;
    Ledger ledger = replayed(harness, batch);
    assertThatThrownBy(
            () ->
                ledger.replay(
                    sealed.timestamp(),
                    sealed.firstNumber(),
                    changed,
                    0,
                    sealed.count(),
                    sealed.nameSource(),
                    OUT))
        .as("byte %d of batch %d", at, batch)
        .isInstanceOfSatisfying(
            TallystickException.class,
            e -> {
              assertThat(e.kind()).isEqualTo(ErrorKind.DAMAGED);
              if (e.code().equals("record_damaged")) {
                assertThat(e).hasMessageContaining("record " + number + " ");
              }
            });
  }

  private static Ledger replayed(Harness harness, int batches) {
    Ledger ledger = new Ledger(harness.limits, new Harness.NoLookup());
    for (MemoryLog.Sealed s : harness.log.batches.subList(0, batches)) {
      ledger.replay(s.timestamp(), s.firstNumber(), s.records(), 0, s.count(), s.nameSource(), OUT);
    }
    return ledger;
  }
}
