package io.tallystick.toolkit.receipt;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.RecordType;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.LedgerRequest;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.protocol.hash.MerkleHasher;
import io.tallystick.toolkit.receipt.ReceiptExtra.Proved;
import io.tallystick.transparency.note.CheckpointText;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.receipt.LogProof;
import java.io.IOException;
import java.io.InputStream;
import java.io.Writer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Supply receipts without a node; the signatures of their checkpoints are checked elsewhere. */
class SupplyReceiptTest {
  private static final Id ISSUE = new Id(0, 1);

  /** Nine records: an issue, a post in each direction, an expiry, their holds, and two of 0. */
  private static final int RELEASED_RECORDS = 9;

  @TempDir Path folder;

  private static List<String> released() throws IOException {
    try (InputStream in = SupplyReceiptTest.class.getResourceAsStream("supply-77c28c75.txt")) {
      return new ArrayList<>(
          new String(in.readAllBytes(), StandardCharsets.UTF_8).lines().toList());
    }
  }

  private static CheckedSupply check(List<String> lines) throws IOException {
    return CheckedSupply.of(SupplyReceipt.parse(String.join("\n", lines)).orElseThrow());
  }

  private static void refused(List<String> lines, String... codes) {
    assertThatThrownBy(() -> check(lines))
        .isInstanceOfSatisfying(
            TallystickException.class, e -> assertThat(e.code()).isIn(List.of(codes)));
  }

  @Test
  void aReleasedReceiptChecksInEveryEncoding() throws IOException {
    assertThat(check(released()).supply()).isEqualTo(1000 + 30 - 150);
    for (String end : List.of("\n", "\r", " \r\n")) {
      for (var charset : List.of(StandardCharsets.UTF_8, StandardCharsets.UTF_16)) {
        Path file = folder.resolve("saved.txt");
        Files.writeString(file, "\uFEFF" + end + String.join(end, released()), charset);
        assertThat(CheckedSupply.of(SupplyReceipt.open(file).orElseThrow()))
            .isEqualTo(check(released()));
      }
    }
  }

  @Test
  void noOmissionPasses() throws IOException {
    // Each bit keeps a record. The newest stays: without it, a receipt is one of an earlier time.
    for (int kept = 0; kept < (1 << (RELEASED_RECORDS - 1)) - 1; kept++) {
      List<String> lines = released();
      for (int line = RELEASED_RECORDS; line > 1; line--) {
        if ((kept >> (line - 2) & 1) == 0) {
          lines.remove(line);
        }
      }
      refused(lines, "record_omitted");
    }
  }

  @Test
  void noRecordCountsTwiceOrOutOfOrder() throws IOException {
    for (int line = 2; line <= RELEASED_RECORDS; line++) {
      List<String> doubled = released();
      doubled.add(line, doubled.get(line));
      refused(doubled, "record_foreign");
      List<String> swapped = released();
      Collections.swap(swapped, line - 1, line);
      refused(swapped, "record_omitted", "record_foreign");
    }
  }

  @Test
  void aCutOrEndlessTextIsMalformed() throws IOException {
    refused(released().subList(0, 4), "receipt_malformed");
    refused(List.of(released().get(0), "1".repeat(2 << 20)), "receipt_malformed");
  }

  @Tag("ci")
  @Test
  void transfersOfZeroDoNotEndReceipts() throws IOException {
    int count = 1 << 15;
    List<byte[]> records = IntStream.range(0, count).mapToObj(SupplyReceiptTest::record).toList();
    List<List<Hash>> levels = levels(records);
    String checkpoint = new CheckpointText("test", count, levels.get(15).get(0)).write();
    SignedNote signed =
        new SignedNote(
            checkpoint,
            SupplyReceipt.parse(String.join("\n", released()))
                .orElseThrow()
                .checkpoint()
                .signatures());
    Path file = folder.resolve("long.txt");
    try (Writer out = Files.newBufferedWriter(file)) {
      SupplyReceipt.begin(out);
      for (int number = count - 1; number > 0; number--) {
        SupplyReceipt.add(new Proved(records.get(number), number, path(levels, number)), out);
      }
      SupplyReceipt.end(new LogProof(records.get(0), 0, path(levels, 0), signed), out);
    }
    CheckedSupply checked = CheckedSupply.of(SupplyReceipt.open(file).orElseThrow());
    assertThat(checked.supply()).isEqualTo(500);
    assertThat(checked.records()).isEqualTo(count - 1);
  }

  /** The ledger, an issue of 500, and then transfers of 0 to the issue account. */
  private static byte[] record(int number) {
    byte[] record = new byte[StoredRecord.BYTES];
    long none = StoredRecord.NONE;
    if (number == 0) {
      LedgerRequest.write(record, 0, 978, "EUR", 2);
      LedgerRequest.issueAccount(record, 0, ISSUE);
      StoredRecord.tail(record, 0, RecordType.LEDGER_DECLARED, 0, 0, none, none, 0, none);
    } else if (number == 1) {
      TransferRequest.debitAccountId(record, 0, ISSUE.high(), ISSUE.low());
      StoredRecord.tail(record, 0, RecordType.TRANSFER_CREATED, 0, 500, none, none, 0, none);
    } else {
      TransferRequest.creditAccountId(record, 0, ISSUE.high(), ISSUE.low());
      StoredRecord.tail(record, 0, RecordType.TRANSFER_CREATED, 0, 0, none, number - 1, 0, none);
    }
    return record;
  }

  /** The hashes of a complete tree, from its leaves up. */
  private static List<List<Hash>> levels(List<byte[]> records) {
    MerkleHasher hasher = new MerkleHasher();
    List<List<Hash>> levels = new ArrayList<>();
    levels.add(records.stream().map(one -> hasher.leaf(one, 0, one.length)).toList());
    for (int size = records.size() / 2; size > 0; size /= 2) {
      List<Hash> below = levels.get(levels.size() - 1);
      levels.add(
          IntStream.range(0, size)
              .mapToObj(at -> hasher.node(below.get(2 * at), below.get(2 * at + 1)))
              .toList());
    }
    return levels;
  }

  private static List<Hash> path(List<List<Hash>> levels, int leaf) {
    return IntStream.range(0, levels.size() - 1)
        .mapToObj(level -> levels.get(level).get((leaf >> level) ^ 1))
        .toList();
  }
}
