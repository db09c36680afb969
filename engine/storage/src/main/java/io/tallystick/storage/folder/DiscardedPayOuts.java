package io.tallystick.storage.folder;

import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.LedgerView;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.persistence.file.ChecksummedFile;
import io.tallystick.persistence.file.FileAccess;
import io.tallystick.persistence.file.StorageFailure;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.Restores;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.DiscardedTransfers.Transfer;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The pay-outs that a recovery discards, in files {@code discarded/EPOCH.PART}. A bank may have
 * made them, so the programs fetch the list and store it on the ledger. The node cannot do that: it
 * has no key with which to submit.
 */
public final class DiscardedPayOuts {
  /** With the longest notes a part stays below the limit of a checksummed file. */
  private static final int PART_ROWS = 5_000;

  private static final Pattern PART = Pattern.compile("([0-9]{1,18})\\.[0-9]+");

  private final Set<Transfer> transfers = new LinkedHashSet<>();

  /**
   * Lists a discarded transfer if it concerns a pay-out.
   *
   * @param reads the ledger after the transfer's batch
   * @param b has its stored record at {@code at}
   * @param note null for none
   */
  public void add(LedgerReads reads, byte[] b, int at, byte[] note) {
    if (!Restores.isListedForPrograms(TransferRequest.code(b, at))) {
      return;
    }
    long debitHigh = TransferRequest.debitAccountIdHigh(b, at);
    long debitLow = TransferRequest.debitAccountIdLow(b, at);
    String debit = reads.accountName(debitHigh, debitLow);
    String credit =
        reads.accountName(
            TransferRequest.creditAccountIdHigh(b, at), TransferRequest.creditAccountIdLow(b, at));
    LedgerView ledger = reads.ledger(TransferRequest.ledger(b, at));
    // Programs name all their accounts.
    if (debit != null && credit != null && ledger != null) {
      transfers.add(
          new Transfer(
              StoredRecord.timestamp(b, at),
              reads.account(reads.accountSlot(debitHigh, debitLow)).owner(),
              TransferRequest.code(b, at),
              debit,
              credit,
              StoredRecord.actualAmount(b, at),
              ledger.code(),
              new Id(TransferRequest.userData128High(b, at), TransferRequest.userData128Low(b, at)),
              note == null ? "" : new String(note, StandardCharsets.UTF_8)));
    }
  }

  /** Writes the list, even an empty one. It only ever adds to what the folder has. */
  public void write(NodeFolder folder, long epoch) {
    FileAccess files = FileAccess.standard();
    Set<Transfer> merged = new LinkedHashSet<>(read(folder).getOrDefault(epoch, List.of()));
    merged.addAll(transfers);
    List<Transfer> all = List.copyOf(merged);
    try {
      files.makeFolder(folder.discarded());
      for (int part = 0; part == 0 || part * PART_ROWS < all.size(); part++) {
        List<Transfer> rows =
            all.subList(part * PART_ROWS, Math.min(all.size(), (part + 1) * PART_ROWS));
        Path file = folder.discarded().resolve("%d.%06d".formatted(epoch, part));
        ChecksummedFile.write(files, file, encode(rows));
      }
      files.forceFolder(folder.root());
    } catch (IOException e) {
      throw StorageFailure.writing(folder.discarded(), e);
    }
  }

  /** The lists of all recoveries of a folder, by the epochs that they began. */
  public static SortedMap<Long, List<Transfer>> read(NodeFolder folder) {
    FileAccess files = FileAccess.standard();
    SortedMap<Long, List<Transfer>> lists = new TreeMap<>();
    if (!files.exists(folder.discarded())) {
      return lists;
    }
    try {
      for (Path file : files.list(folder.discarded()).stream().sorted().toList()) {
        Matcher name = PART.matcher(file.getFileName().toString());
        if (name.matches()) {
          lists
              .computeIfAbsent(Long.parseLong(name.group(1)), epoch -> new ArrayList<>())
              .addAll(decode(ChecksummedFile.read(files, file).orElseThrow()));
        }
      }
    } catch (IOException e) {
      throw StorageFailure.reading(folder.discarded(), e);
    }
    return lists;
  }

  private static byte[] encode(List<Transfer> rows) throws IOException {
    ByteArrayOutputStream bytes = new ByteArrayOutputStream();
    DataOutputStream out = new DataOutputStream(bytes);
    for (Transfer row : rows) {
      out.writeLong(row.timestampNs());
      out.writeInt(row.owner());
      out.writeInt(row.code());
      out.writeUTF(row.debit());
      out.writeUTF(row.credit());
      out.writeLong(row.amount());
      out.writeUTF(row.ledger());
      out.writeLong(row.userData128().high());
      out.writeLong(row.userData128().low());
      out.writeUTF(row.note());
    }
    return bytes.toByteArray();
  }

  private static List<Transfer> decode(byte[] bytes) throws IOException {
    DataInputStream in = new DataInputStream(new ByteArrayInputStream(bytes));
    List<Transfer> rows = new ArrayList<>();
    while (in.available() > 0) {
      rows.add(
          new Transfer(
              in.readLong(),
              in.readInt(),
              in.readInt(),
              in.readUTF(),
              in.readUTF(),
              in.readLong(),
              in.readUTF(),
              new Id(in.readLong(), in.readLong()),
              in.readUTF()));
    }
    return rows;
  }
}
