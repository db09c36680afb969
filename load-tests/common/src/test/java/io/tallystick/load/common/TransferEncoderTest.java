package io.tallystick.load.common;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.sun.management.ThreadMXBean;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferRequest;
import java.io.IOException;
import java.lang.management.ManagementFactory;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Test;

final class TransferEncoderTest {
  private static final ObjectMapper MAPPER = new ObjectMapper();

  private static TransferRow plain() {
    TransferRow row = new TransferRow();
    row.idHigh = 0x0123456789abcdefL;
    row.idLow = 0xfedcba9876543210L;
    row.debitLow = 7;
    row.creditLow = 1_000;
    row.amount = 99;
    row.ledgerCode = "EUR";
    row.code = 1;
    return row;
  }

  private static void assertJson(TransferRow row, String expected) throws IOException {
    TransferEncoder encoder = TransferEncoder.json();
    encoder.add(row);
    assertThat(MAPPER.readTree(encoder.toBytes()).get(0)).isEqualTo(MAPPER.readTree(expected));
  }

  @Test
  void paddedRowsHaveAFixedWidth() {
    TransferEncoder encoder = TransferEncoder.paddedJson(10, 4);
    encoder.add(new TransferRow());
    encoder.clear();
    encoder.add(plain());
    encoder.add(plain());
    String row =
        "{\"id\":\"01234567-89ab-cdef-fedc-ba9876543210\",\"debit_account_id\":\"0000000007\","
            + "\"credit_account_id\":\"0000001000\",\"amount\":\"0099\",\"ledger\":\"EUR\","
            + "\"code\":1}";
    assertThat(new String(encoder.toBytes(), UTF_8)).isEqualTo("[" + row + "," + row + "]");
  }

  @Test
  void jsonHasEveryFieldUpToItsMaximum() throws IOException {
    TransferRow row = plain();
    row.debitLow = -1;
    row.creditHigh = 2;
    row.amount = Long.MAX_VALUE;
    row.ledgerCode = "";
    row.ledger = -1;
    row.flags = TransferFlags.LINKED | TransferFlags.PENDING;
    row.timeoutSeconds = 60;
    row.userData128High = 1;
    row.userData64 = Long.MIN_VALUE;
    row.userData32 = -2;
    row.note = "\"Zoë\"\n\\";
    assertJson(
        row,
        """
        {"id":"01234567-89ab-cdef-fedc-ba9876543210","debit_account_id":"18446744073709551615",
         "credit_account_id":"0x000000000000000200000000000003e8","amount":"9223372036854775807",
         "ledger":4294967295,"code":1,"flags":["linked","pending"],"timeout":60,
         "user_data_128":"18446744073709551616","user_data_64":"9223372036854775808",
         "user_data_32":4294967294,"note":"\\"Zoë\\"\\n\\\\"}
        """);
  }

  @Test
  void aVoidStatesOnlyWhatItDoesNotInherit() throws IOException {
    TransferRow row = new TransferRow();
    row.idLow = 2;
    row.pendingLow = 1;
    row.debitLow = 5;
    row.internalAccounts = true;
    row.flags = TransferFlags.VOID_PENDING_TRANSFER;
    assertJson(
        row,
        """
        {"id":"00000000-0000-0000-0000-000000000002","flags":["void_pending_transfer"],
         "pending_id":"00000000-0000-0000-0000-000000000001",
         "debit_account_id":"0x00000000000000000000000000000005"}
        """);
  }

  @Test
  void recordsThatAreReadAreWrittenUnchanged() {
    byte[] records = new byte[5 * TransferRequest.BYTES];
    new Random(1).nextBytes(records);
    TransferEncoder encoder = TransferEncoder.binary();
    TransferRow row = new TransferRow();
    for (int at = 0; at < records.length; at += TransferRequest.BYTES) {
      int upper = at + TransferRequest.AMOUNT_UPPER;
      Arrays.fill(records, upper, upper + Long.BYTES, (byte) 0);
      TransferRequest.timestamp(records, at, 0);
      row.readRecord(records, at);
      encoder.add(row);
    }
    assertThat(encoder.toBytes()).isEqualTo(records);
  }

  @Test
  void plainRowsAllocateNothing() {
    ThreadMXBean threads = (ThreadMXBean) ManagementFactory.getThreadMXBean();
    TransferRow row = plain();
    int rows = 10_000;
    for (TransferEncoder encoder : List.of(TransferEncoder.binary(), TransferEncoder.json())) {
      encoder.add(row);
      long before = threads.getCurrentThreadAllocatedBytes();
      for (int i = 0; i < rows; i++) {
        encoder.clear();
        encoder.add(row);
      }
      assertThat(threads.getCurrentThreadAllocatedBytes() - before).isLessThan(rows);
    }
  }
}
