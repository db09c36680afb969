package io.tallystick.cards.file;

import io.tallystick.base.Checks;
import java.io.IOException;
import java.io.OutputStream;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;

/**
 * Writes the result file: {@code A|arn|transfer|window|fees} for what was accepted, {@code
 * R|line|arn|field|code|text} for what was rejected, and a trailer {@code
 * T|accepted|rejected|SHA-256 of all bytes before}.
 */
public final class ResultWriter {
  private final OutputStream out;
  private final Sha256 digest = new Sha256();
  private final int records;
  private int accepted;
  private int rejected;

  /** Starts the result of a file. The stream should be buffered. */
  public ResultWriter(OutputStream out, FileSummary file) throws IOException {
    this.out = out;
    this.records = file.records();
    FileHeader header = file.header();
    write("H|" + Tcf.NAME + "R|" + header.member() + '|' + header.sequence() + '|' + file.digest());
  }

  /**
   * A record that was cleared.
   *
   * @param arn its acquirer reference number
   * @param transfer id of the principal's transfer, for commands
   * @param window the window that it is netted in
   * @param fees interchange, and a dispute's fee, in minor units; negative if the file's sender
   *     pays
   */
  public void accepted(String arn, String transfer, int window, long fees) throws IOException {
    accepted++;
    write("A|" + arn + '|' + transfer + '|' + window + '|' + fees);
  }

  /** A record that was not cleared. */
  public void rejected(Rejection rejection) throws IOException {
    rejected++;
    write(
        "R|"
            + rejection.line()
            + '|'
            + rejection.arn()
            + '|'
            + rejection.field()
            + '|'
            + rejection.code()
            + '|'
            + rejection.text());
  }

  /** Writes the trailer. Requires one line for each record. */
  public void finish() throws IOException {
    Checks.equal(accepted + (long) rejected, records, "accepted and rejected records");
    String sums = "T|" + accepted + '|' + rejected + '|';
    out.write(
        (sums + HexFormat.of().formatHex(digest.finish()) + '\n').getBytes(StandardCharsets.UTF_8));
    out.flush();
  }

  private void write(String text) throws IOException {
    byte[] bytes = (text + '\n').getBytes(StandardCharsets.UTF_8);
    digest.add(bytes, 0, bytes.length);
    out.write(bytes);
  }
}
