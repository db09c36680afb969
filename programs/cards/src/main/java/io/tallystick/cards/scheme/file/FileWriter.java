package io.tallystick.cards.scheme.file;

import io.tallystick.base.Checks;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.util.stream.Collectors;

/** Writes a clearing file: header, records, and the trailer at its end. */
public final class FileWriter implements Closeable {
  private final OutputStream out;
  private final DigestedLines lines;
  private final Totals totals = new Totals();
  private final Line line = new Line();

  /** Writes the header. The stream should be buffered. */
  public FileWriter(OutputStream out, FileHeader header) throws IOException {
    this.out = out;
    this.lines = new DigestedLines(out);
    lines.write(
        "H|" + Tcf.NAME + '|' + header.member() + '|' + header.sequence() + '|' + header.created());
  }

  public void add(RecordDraft record) throws IOException {
    Checks.that(record.get(Field.ARN).length() == Tcf.ARN_DIGITS, "an ARN has 23 digits");
    add(record.line());
  }

  /** Adds an existing record with another token for its card. */
  public void add(Presentment record, String token) throws IOException {
    add(record.note().replace(record.card().token(), token));
  }

  public void add(DisputeRecord record) throws IOException {
    add(record.note());
  }

  /** Counts a record as its reader will. */
  private void add(String record) throws IOException {
    byte[] bytes = lines.write(record);
    line.set(bytes, 0, bytes.length - 1, 0);
    totals.add(line);
  }

  /** Writes the trailer and closes the stream. */
  @Override
  public void close() throws IOException {
    String currencies =
        totals.currencies().stream().map(CurrencyTotal::toString).collect(Collectors.joining(";"));
    try (out) {
      lines.writeTrailer(totals.records() + "|" + currencies + '|' + totals.hash());
    }
  }
}
