package io.tallystick.toolkit.receipt;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.hash.Hash;
import io.tallystick.toolkit.error.ToolkitError;
import io.tallystick.toolkit.receipt.ReceiptExtra.Proved;
import io.tallystick.transparency.note.SignedNote;
import io.tallystick.transparency.receipt.LogProof;
import io.tallystick.transparency.receipt.SavedText;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.io.StringReader;
import java.io.Writer;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import java.util.function.Consumer;

/**
 * A file that proves the supply of an issued ledger. After its first line it has a line for each
 * record of the issue account, newest first: the record's number, then in Base64 its 176 bytes and
 * the hashes of its path. After an empty line follows the log proof of the ledger's record, whose
 * checkpoint all paths lead to.
 *
 * <p>Any holder can lengthen the history, so the records are never held in memory together.
 */
public final class SupplyReceipt {
  private static final String FIRST = "tallystick supply receipt v1";

  /** Enough for empty lines and the first line in UTF-16. */
  private static final int HEAD_BYTES = 256;

  /** Of a line, and of the log proof, which has 60 KiB with sixteen ML-DSA signatures. */
  private static final int CHARS_MAX = 1 << 20;

  private interface Text {
    Reader open() throws IOException;
  }

  private final Text text;
  private final LogProof ledger;

  private SupplyReceipt(Text text) throws IOException {
    this.text = text;
    try (Lines lines = new Lines(text.open())) {
      lines.records(record -> {});
      this.ledger = LogProof.read(lines.rest());
    }
  }

  /**
   * Reads a regular file of any size; empty if it is none, or does not begin as a supply receipt.
   *
   * @throws TallystickException INVALID: {@code receipt_malformed}, {@code proof_malformed}
   */
  public static Optional<SupplyReceipt> open(Path file) throws IOException {
    return Files.isRegularFile(file) && startsLikeOne(file)
        ? read(() -> SavedText.open(file))
        : Optional.empty();
  }

  /** Reads a receipt from a text, such as that of a pipe. */
  public static Optional<SupplyReceipt> parse(String text) throws IOException {
    return read(() -> new StringReader(text));
  }

  private static Optional<SupplyReceipt> read(Text text) throws IOException {
    try (Lines lines = new Lines(text.open())) {
      if (!lines.first().equals(FIRST)) {
        return Optional.empty();
      }
    }
    return Optional.of(new SupplyReceipt(text));
  }

  private static boolean startsLikeOne(Path file) throws IOException {
    try (InputStream in = Files.newInputStream(file)) {
      return new String(in.readNBytes(HEAD_BYTES), StandardCharsets.ISO_8859_1)
          .replace("\0", "")
          .contains(FIRST);
    }
  }

  /** Reads the records, newest first. */
  void forEachRecord(Consumer<Proved> each) throws IOException {
    try (Lines lines = new Lines(text.open())) {
      lines.records(each);
    }
  }

  /** Has the ledger's record as its extra data. */
  LogProof ledger() {
    return ledger;
  }

  /** The checkpoint that covers all its records. */
  public SignedNote checkpoint() {
    return ledger.checkpoint();
  }

  /** Writes the first line; {@link #add} and {@link #end} follow. */
  static void begin(Writer out) throws IOException {
    out.write(FIRST + '\n');
  }

  static void add(Proved one, Writer out) throws IOException {
    ByteBuffer bytes =
        ByteBuffer.allocate(StoredRecord.BYTES + one.path().size() * Hash.BYTES).put(one.record());
    one.path().forEach(hash -> bytes.put(hash.toBytes()));
    out.write(one.index() + " " + Base64.getEncoder().encodeToString(bytes.array()) + '\n');
  }

  static void end(LogProof ledger, Writer out) throws IOException {
    out.write('\n' + ledger.write());
  }

  /** One pass over the text, which ignores byte order marks and spaces at the ends of lines. */
  private static final class Lines implements Closeable {
    private final Reader in;
    private final char[] buffer = new char[8_192];
    private int at;
    private int end;
    private boolean isAfterReturn;

    Lines(Reader in) {
      this.in = in;
    }

    /** The first line that is not empty; empty if there is none. */
    String first() throws IOException {
      Optional<String> line = next();
      while (line.isPresent() && line.get().isEmpty()) {
        line = next();
      }
      return line.orElse("");
    }

    void records(Consumer<Proved> each) throws IOException {
      first();
      for (long position = 1; ; position++) {
        String line = next().orElseThrow(() -> malformed("it ends before its checkpoint"));
        if (line.isEmpty()) {
          return;
        }
        each.accept(record(line, position));
      }
    }

    String rest() throws IOException {
      StringBuilder rest = new StringBuilder();
      for (Optional<String> line = next(); line.isPresent(); line = next()) {
        requireShort(rest.append(line.get()).append('\n'));
      }
      return rest.toString();
    }

    /** A line ends with LF, CR or both. */
    private Optional<String> next() throws IOException {
      StringBuilder line = new StringBuilder();
      while (hasMore()) {
        char next = buffer[at++];
        boolean completesEnd = isAfterReturn && next == '\n';
        isAfterReturn = next == '\r';
        if (completesEnd || next == '\uFEFF') {
          continue;
        }
        if (next == '\n' || next == '\r') {
          return Optional.of(line.toString().stripTrailing());
        }
        requireShort(line.append(next));
      }
      return line.isEmpty() ? Optional.empty() : Optional.of(line.toString().stripTrailing());
    }

    private boolean hasMore() throws IOException {
      if (at == end) {
        at = 0;
        end = Math.max(0, in.read(buffer));
      }
      return at < end;
    }

    private static void requireShort(StringBuilder text) {
      if (text.length() > CHARS_MAX) {
        throw malformed("a line or its checkpoint is longer than 1 MiB");
      }
    }

    @Override
    public void close() throws IOException {
      in.close();
    }
  }

  private static Proved record(String line, long position) {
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
    return ToolkitError.RECEIPT_MALFORMED.error(
        "The supply receipt is damaged: "
            + what
            + ". If a mail program or editor has wrapped lines, use the original file.");
  }
}
