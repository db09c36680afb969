package io.tallystick.cli.receipt;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.receipt.ReceiptExtra.Proved;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.receipt.LogProof;
import io.tallystick.transparency.receipt.SavedText;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/**
 * A file that proves the supply of an issued ledger. After its first line it has a line for each
 * record of the issue account, newest first: the record's number, then in Base64 its 176 bytes and
 * the hashes of its path. After an empty line follows the log proof of the ledger's record, whose
 * checkpoint all paths lead to.
 */
public final class SupplyReceipt {
  /** At about 1.5 KB each, they fit into {@link #BYTES_MAX} even as UTF-16. */
  static final int RECORDS_MAX = 20_000;

  private static final int BYTES_MAX = 64 << 20;
  private static final String FIRST = "tallystick supply receipt v1";

  /** Enough for empty lines and the first line in UTF-16. */
  private static final int HEAD_BYTES = 256;

  private final List<Proved> records;
  private final LogProof ledger;

  /**
   * @param ledger has the ledger's record as its extra data
   */
  SupplyReceipt(List<Proved> records, LogProof ledger) {
    this.records = List.copyOf(records);
    this.ledger = ledger;
  }

  List<Proved> records() {
    return records;
  }

  LogProof ledger() {
    return ledger;
  }

  /** The checkpoint that covers all its records. */
  public SignedNote checkpoint() {
    return ledger.checkpoint();
  }

  /** The file's text. */
  public String write() {
    Base64.Encoder base64 = Base64.getEncoder();
    StringBuilder text = new StringBuilder(FIRST).append('\n');
    for (Proved one : records) {
      ByteBuffer bytes =
          ByteBuffer.allocate(StoredRecord.BYTES + one.path().size() * Hash.BYTES)
              .put(one.record());
      one.path().forEach(hash -> bytes.put(hash.toBytes()));
      text.append(one.index())
          .append(' ')
          .append(base64.encodeToString(bytes.array()))
          .append('\n');
    }
    return text.append('\n').append(ledger.write()).toString();
  }

  /**
   * Reads a receipt's text, with the larger limit if it is a supply receipt. The file may be a
   * pipe.
   *
   * @throws TallystickException {@code file_too_large} (TOO_LARGE)
   */
  public static String readText(Path file) throws IOException {
    return Files.isRegularFile(file) && startsLikeOne(file)
        ? SavedText.read(file, BYTES_MAX)
        : SavedText.read(file);
  }

  private static boolean startsLikeOne(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1)
          .replace("\0", "")
          .contains(FIRST);
    }
  }

  /**
   * Parses a text; empty if it is not a supply receipt.
   *
   * @throws TallystickException INVALID: {@code receipt_malformed}, {@code proof_malformed}
   */
  public static Optional<SupplyReceipt> parse(String text) {
    Iterator<String> lines =
        text.lines()
            .map(line -> line.replace("\uFEFF", "").stripTrailing())
            .dropWhile(String::isEmpty)
            .iterator();
    if (!lines.hasNext() || !lines.next().equals(FIRST)) {
      return Optional.empty();
    }
    List<Proved> records = new ArrayList<>();
    for (String line = next(lines); !line.isEmpty(); line = next(lines)) {
      records.add(record(line, records.size() + 1));
    }
    StringBuilder rest = new StringBuilder();
    lines.forEachRemaining(line -> rest.append(line).append('\n'));
    return Optional.of(new SupplyReceipt(records, LogProof.read(rest.toString())));
  }

  private static String next(Iterator<String> lines) {
    if (!lines.hasNext()) {
      throw malformed("it ends before its checkpoint");
    }
    return lines.next();
  }

  private static Proved record(String line, int position) {
    try {
      int space = line.indexOf(' ');
      long index = Long.parseLong(line.substring(0, Math.max(0, space)));
      byte[] bytes = Base64.getDecoder().decode(line.substring(space + 1));
      if (index < 0
          || bytes.length < StoredRecord.BYTES
          || (bytes.length - StoredRecord.BYTES) % Hash.BYTES != 0) {
        throw malformed("record " + position + " is incomplete");
      }
      List<Hash> path = new ArrayList<>();
      for (int at = StoredRecord.BYTES; at < bytes.length; at += Hash.BYTES) {
        path.add(Hash.of(bytes, at));
      }
      return new Proved(Arrays.copyOf(bytes, StoredRecord.BYTES), index, path);
    } catch (IllegalArgumentException e) {
      throw malformed("record " + position + " cannot be read");
    }
  }

  private static TallystickException malformed(String what) {
    return TallystickException.of(
        ErrorKind.INVALID,
        "receipt_malformed",
        "The supply receipt is damaged: "
            + what
            + ". If a mail program or editor has wrapped lines, use the original file.");
  }
}
