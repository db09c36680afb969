package io.tallystick.batch;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.batch.verify.BatchFailure;
import io.tallystick.batch.verify.BatchVerifier;
import io.tallystick.batch.verify.ConcatenatedBatchSource;
import io.tallystick.batch.verify.LedgerRecordReplay;
import io.tallystick.batch.verify.VerifyPlan;
import io.tallystick.batch.verify.VerifyResult;
import io.tallystick.ledger.Ledger;
import io.tallystick.ledger.LedgerLimits;
import io.tallystick.ledger.format.SideKind;
import io.tallystick.protocol.member.KeyLimit;
import java.io.ByteArrayOutputStream;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Format 6, in a recorded chain: a batch of format 1, a salted one, and an empty salted one. */
class SaltTest {
  private static final Salt SALT = new Salt(0x0706050403020100L, 0x0f0e0d0c0b0a0908L);

  private final List<byte[]> sealed = GoldenBatchTest.golden("golden-salted-v6.txt", "sealed");

  private VerifyResult verify() {
    ByteArrayOutputStream all = new ByteArrayOutputStream();
    sealed.forEach(all::writeBytes);
    Ledger ledger = new Ledger(new LedgerLimits(1_000, 1_000, 10), new RecordsInMemory());
    VerifyPlan plan = VerifyPlan.fromGenesis().replay(new LedgerRecordReplay(ledger));
    return new BatchVerifier(plan, new ConcatenatedBatchSource(all.toByteArray(), "golden"))
        .verify();
  }

  @Test
  void the_chain_verifies_with_its_balances() {
    VerifyResult result = verify();
    assertThat(result.failure()).isEmpty();
    assertThat(result.heights()).isEqualTo(3);
  }

  @ParameterizedTest
  @CsvSource({
    // height, offset in the sealed batch, new value, fault
    "3, 208, 7, balance_check",
    "3, 263, 7, balance_check",
    "3, 256, 1, side_salt",
    "3, 257, 1, side_salt",
    "3, 261, 15, side_salt",
    "3, 0, 5, side_kind",
    "1, 0, 6, side_salt"
  })
  void a_forgery_with_fitting_hashes_is_found(int height, int offset, byte value, String fault) {
    byte[] batch = sealed.get(height - 1);
    batch[offset] = value;
    TestBatches.rehash(batch);
    BatchFailure failure = verify().failure().orElseThrow();
    assertThat(failure.height()).isEqualTo(height);
    assertThat(failure.toString()).contains(fault);
  }

  @Test
  void the_salt_takes_no_room_from_a_full_side_section() {
    int rows = BatchLimits.SIDE_BYTES_MAX / 1_024;
    byte[] note = new byte[1_024 - SideWriter.itemBytes(0)];
    EntryWriter writer = new EntryWriter(0);
    writer.addBody(1, rows, new byte[rows * BatchLimits.REQUEST_BYTES], 0);
    SideWriter sealedSide = new SideWriter();
    sealedSide.addSalt(SALT);
    for (int row = 0; row < rows; row++) {
      writer.addSide(SideKind.NOTE, row, note, 0, note.length);
      sealedSide.add(SideKind.NOTE, row, note, 0, note.length);
    }
    writer.salt(SALT);
    int length = writer.finish(GoldenBatch.STAMP_NS, 0);

    EntryReader reader = new EntryReader();
    reader.wrap(writer.buffer(), 0, length);
    assertThat(reader.salt()).contains(SALT);
    assertThat(reader.side().next()).isTrue();
    assertThat(reader.side().kind()).isEqualTo(SideKind.NOTE);
    assertThat(sealedSide.length()).isEqualTo(BatchLimits.SALTED_SIDE_BYTES_MAX);
  }

  @Test
  void a_confined_limit_is_never_written_without_a_salt() {
    byte[] limits = KeyLimit.write(List.of(KeyLimit.parse("hold:1:1:1:own")));
    EntryWriter writer = new EntryWriter(0);
    writer.addBody(5, 1, new byte[BatchLimits.REQUEST_BYTES], 0);
    writer.addSide(SideKind.LIMITS, 0, limits, 0, limits.length);
    assertThatThrownBy(() -> writer.finish(GoldenBatch.STAMP_NS, 0)).hasMessageContaining("salt");
  }
}
