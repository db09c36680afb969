package io.tallystick.cards.file;

import io.tallystick.base.Checks;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.stream.Collectors;

/** Writes a clearing file: header, records, and the trailer at its end. */
public final class FileWriter implements Closeable {
  private final OutputStream out;
  private final Totals totals = new Totals();
  private final Sha256 digest = new Sha256();

  /** Writes the header. The stream should be buffered. */
  public FileWriter(OutputStream out, FileHeader header) throws IOException {
    this.out = out;
    write(
        "H|" + Tcf.NAME + '|' + header.member() + '|' + header.sequence() + '|' + header.created());
  }

  /** Adds a record. */
  public void add(RecordDraft record) throws IOException {
    Checks.that(record.arn().length() == Tcf.ARN_DIGITS, "an ARN has 23 digits");
    totals.add(record.arn(), record.kind(), record.reversal(), record.currency(), record.amount());
    write(record.line());
  }

  /** Adds an existing record with another token for its card. */
  public void add(Presentment record, String token) throws IOException {
    totals.add(record.arn(), record.kind(), record.reversal(), record.currency(), record.amount());
    write(record.note().replace(record.card().token(), token));
  }

  /** Adds a step of a dispute. */
  public void add(DisputeRecord record) throws IOException {
    totals.add(record.arn());
    write(record.note());
  }

  private void write(String text) throws IOException {
    byte[] bytes = (text + '\n').getBytes(StandardCharsets.UTF_8);
    digest.add(bytes, 0, bytes.length);
    out.write(bytes);
  }

  /** Writes the trailer and closes the stream. */
  @Override
  public void close() throws IOException {
    String currencies =
        totals.currencies().stream().map(CurrencyTotal::toString).collect(Collectors.joining(";"));
    String trailer =
        "T|"
            + totals.records()
            + '|'
            + currencies
            + '|'
            + totals.hash()
            + '|'
            + HexFormat.of().formatHex(digest.finish())
            + '\n';
    try (out) {
      out.write(trailer.getBytes(StandardCharsets.UTF_8));
    }
  }
}
