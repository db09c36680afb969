package io.tallystick.cards.mailbox;

import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.dispute.DisputeStep;
import io.tallystick.cards.file.DisputeRecord;
import io.tallystick.cards.file.FileHeader;
import io.tallystick.cards.file.FileWriter;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.WireNames;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.channels.Channels;
import java.nio.channels.FileChannel;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;

/** Records for a member in a temporary file, where the member cannot disturb their writing. */
final class RecordSpool implements Closeable {
  private static final String MATCH_COLUMNS =
      "arn,kind,reversal,amount,currency,match,network_id,authorised\n";

  private static final String REFUNDED_COLUMNS = "arn,case,chargeback,refunded,currency\n";

  private final FileChannel channel;
  private final OutputStream out;

  /** Null in a CSV file. */
  private FileWriter writer;

  /**
   * A clearing file.
   *
   * @param folder of the temporary file; no member may write to it
   */
  static RecordSpool ofRecords(Path folder, FileHeader header) throws IOException {
    RecordSpool spool = new RecordSpool(folder);
    spool.writer = new FileWriter(spool.out, header);
    return spool;
  }

  /** A CSV file that marks each record against its authorisation. */
  static RecordSpool ofMatches(Path folder) throws IOException {
    return ofTable(folder, MATCH_COLUMNS);
  }

  /** A CSV file that marks the sales that are both refunded and charged back. */
  static RecordSpool ofRefunded(Path folder) throws IOException {
    return ofTable(folder, REFUNDED_COLUMNS);
  }

  private static RecordSpool ofTable(Path folder, String columns) throws IOException {
    RecordSpool spool = new RecordSpool(folder);
    spool.out.write(columns.getBytes(StandardCharsets.US_ASCII));
    return spool;
  }

  private RecordSpool(Path folder) throws IOException {
    channel =
        FileChannel.open(
            Files.createTempFile(folder, ".spool-", ""),
            StandardOpenOption.READ,
            StandardOpenOption.WRITE,
            StandardOpenOption.DELETE_ON_CLOSE);
    out =
        new BufferedOutputStream(Channels.newOutputStream(channel)) {
          @Override
          public void close() throws IOException {
            flush();
          }
        };
  }

  FileWriter writer() {
    return writer;
  }

  void add(Presentment record, PresentmentNote note) throws IOException {
    String line =
        String.join(
            ",",
            record.arn(),
            WireNames.of(record.kind()),
            record.reversal() ? "R" : "",
            Long.toString(record.amount()),
            record.currency(),
            WireNames.of(note.match()),
            note.networkId() == 0 ? "," : note.networkId() + "," + note.authorised());
    out.write((line + '\n').getBytes(StandardCharsets.US_ASCII));
  }

  void add(DisputeStep step, long refunded) throws IOException {
    DisputeRecord record = step.record();
    String line =
        String.join(
            ",",
            record.arn(),
            record.reference(),
            Long.toString(step.chargeback()),
            Long.toString(refunded),
            record.currency());
    out.write((line + '\n').getBytes(StandardCharsets.US_ASCII));
  }

  /** Writes the rest, with any trailer, and leaves this spool open. */
  void finish() throws IOException {
    (writer == null ? out : writer).close();
  }

  void copyTo(OutputStream out) throws IOException {
    Channels.newInputStream(channel.position(0)).transferTo(out);
  }

  @Override
  public void close() throws IOException {
    channel.close();
  }
}
