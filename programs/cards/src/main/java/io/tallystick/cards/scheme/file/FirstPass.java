package io.tallystick.cards.scheme.file;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.program.ledger.KeyedIds;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.StandardCharsets;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks a file's structure and totals. Any mismatch refuses the whole file. */
public final class FirstPass {
  private final LineSource lines;
  private final Supplier<CardRanges> ranges;
  private final Line line = new Line();
  private final Totals totals = new Totals();
  private final MessageDigest digest = KeyedIds.sha256();

  private FirstPass(LineSource lines, Supplier<CardRanges> ranges) {
    this.ranges = ranges;
    this.lines = lines;
  }

  /**
   * Reads the stream to its end and closes it.
   *
   * @param ranges called only for a refusal that quotes the file
   */
  public static FileSummary read(InputStream in, Supplier<CardRanges> ranges) throws IOException {
    try (LineSource lines = new LineSource(in)) {
      return new FirstPass(lines, ranges).read();
    }
  }

  /** Reads only the header and closes the stream; empty if the first line is not a header. */
  public static Optional<FileHeader> header(InputStream in) throws IOException {
    try (LineSource lines = new LineSource(in)) {
      Line first = new Line();
      return lines.next(first) ? Optional.of(FileHeader.of(first)) : Optional.empty();
    } catch (TallystickException e) {
      return Optional.empty();
    }
  }

  private FileSummary read() throws IOException {
    if (!lines.next(line)) {
      throw ClearingError.FILE_EMPTY.error("the file is empty");
    }
    FileHeader header = FileHeader.of(line);
    digestLine();
    while (true) {
      if (!lines.next(line)) {
        throw ClearingError.FILE_TRAILER_MISSING.error(
            "the file ends after " + totals.records() + " records without a trailer: it was cut");
      }
      if (line.isType('T')) {
        break;
      }
      if (!line.isType('P') && !line.isType('D')) {
        throw ClearingError.FILE_LINE_UNKNOWN.error(
            "line " + line.number() + " begins with none of P|, D| and T|");
      }
      totals.add(line);
      digestLine();
    }
    FileTrailer trailer = FileTrailer.of(line);
    refuseMore();
    String found = HexFormat.of().formatHex(digest.digest());
    compare(trailer, found);
    return new FileSummary(header, totals.records(), totals.disputes(), totals.currencies(), found);
  }

  private void digestLine() {
    digest.update(line.bytes(), line.from(), line.to() - line.from());
    digest.update((byte) '\n');
  }

  private void refuseMore() throws IOException {
    while (lines.next(line)) {
      if (line.to() > line.from()) {
        throw ClearingError.FILE_TRAILER_NOT_LAST.error(
            "line " + line.number() + " follows the trailer");
      }
    }
  }

  private void compare(FileTrailer trailer, String found) {
    if (trailer.records() != totals.records()) {
      throw mismatch(
          ClearingError.TRAILER_COUNT_MISMATCH, "records", trailer.records(), totals.records());
    }
    compareCurrencies(trailer.currencies(), totals.currencies());
    if (trailer.hash() != totals.hash()) {
      throw mismatch(
          ClearingError.TRAILER_HASH_MISMATCH, "sum of ARNs", trailer.hash(), totals.hash());
    }
    if (!trailer.digest().equals(found)) {
      throw mismatch(
          ClearingError.FILE_DIGEST_MISMATCH,
          "the file was changed after its trailer was written; SHA-256",
          trailer.digest(),
          found);
    }
  }

  private void compareCurrencies(List<CurrencyTotal> said, List<CurrencyTotal> found) {
    int at = Arrays.mismatch(said.toArray(), found.toArray());
    if (at < 0) {
      return;
    }
    boolean isOfCount =
        at < Math.min(said.size(), found.size())
            && said.get(at).currency().equals(found.get(at).currency())
            && said.get(at).count() != found.get(at).count();
    throw mismatch(
        isOfCount ? ClearingError.TRAILER_COUNT_MISMATCH : ClearingError.TRAILER_AMOUNT_MISMATCH,
        "currency:count:debits:credits",
        at < said.size() ? said.get(at) : "nothing more",
        at < found.size() ? found.get(at) : "nothing more");
  }

  private TallystickException mismatch(ErrorCode code, String what, Object said, Object found) {
    // A malformed trailer may contain a card number in place of a total.
    String sent = said.toString();
    byte[] value = sent.getBytes(StandardCharsets.UTF_8);
    CardNumbers.mask(value, 0, value.length);
    String shown =
        CardNumbers.withIssuedMasked(sent, new String(value, StandardCharsets.UTF_8), ranges.get());
    return code.error(what + ": the trailer says " + shown + ", the file holds " + found);
  }
}
