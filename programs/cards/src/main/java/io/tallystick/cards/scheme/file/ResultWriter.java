package io.tallystick.cards.scheme.file;

import io.tallystick.base.Checks;
import java.io.IOException;
import java.io.OutputStream;

/**
 * Writes the result file: {@code A|arn|transfer|window|fees} for what was accepted, {@code
 * R|line|arn|field|code|text} for what was rejected, and a trailer {@code
 * T|accepted|rejected|SHA-256 of all bytes before}.
 */
public final class ResultWriter {
  private final DigestedLines lines;
  private final int records;
  private int accepted;
  private int rejected;

  /** Starts the result of a file. The stream should be buffered. */
  public ResultWriter(OutputStream out, FileSummary file) throws IOException {
    this.lines = new DigestedLines(out);
    this.records = file.records();
    FileHeader header = file.header();
    lines.write(
        "H|" + Tcf.NAME + "R|" + header.member() + '|' + header.sequence() + '|' + file.digest());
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
    lines.write("A|" + arn + '|' + transfer + '|' + window + '|' + fees);
  }

  /** A record that was not cleared. */
  public void rejected(Rejection rejection) throws IOException {
    rejected++;
    lines.write(
        String.join(
            "|",
            "R",
            Integer.toString(rejection.line()),
            rejection.arn(),
            rejection.field(),
            rejection.code(),
            rejection.text()));
  }

  /** Writes the trailer. Requires one line for each record. */
  public void finish() throws IOException {
    Checks.equal(accepted + (long) rejected, records, "accepted and rejected records");
    lines.writeTrailer(accepted + "|" + rejected);
  }
}
