package io.tallystick.fx.history;

import io.tallystick.fx.history.SnapshotCopies.Copy;
import io.tallystick.fx.trade.TradeBook;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.projection.SnapshotFile;
import io.tallystick.program.projection.SnapshotFile.Restored;
import java.io.BufferedReader;
import java.io.BufferedWriter;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.OutputStream;
import java.io.OutputStreamWriter;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Supplier;
import java.util.zip.Deflater;
import java.util.zip.GZIPInputStream;
import java.util.zip.GZIPOutputStream;

/**
 * The desk's state in a {@link SnapshotFile} and, less often, on the ledger, which spares reading
 * the whole history at each start. Both hold the same {@link SnapshotText}, compressed.
 */
public final class Snapshot {
  /** Fewest transfers between two copies on the ledger; reading them takes half a second. */
  private static final long COPIED_AFTER = 20_000;

  private static final String NAME = "desk-1";
  private static final int BUFFER_BYTES = 65_536;

  private final Path file;
  private final int keptMax;

  /**
   * A snapshot in a file.
   *
   * @param keptMax most trades of closed value dates in memory, counting each side
   */
  public Snapshot(Path file, int keptMax) {
    this.file = file;
    this.keptMax = keptMax;
  }

  /**
   * The newest state that is in the file or on the ledger, or an empty one.
   *
   * @param books creates empty books
   */
  public History read(Ledger ledger, Supplier<TradeBook> books) {
    SnapshotFile saved = new SnapshotFile(ledger, NAME, Optional.of(file));
    SnapshotCopies copies = new SnapshotCopies(ledger);
    Supplier<Optional<History>> own =
        () -> saved.read(in -> parse(in, ledger, saved, books.get())).map(Restored::state);
    // The heap may hold only one book, so an old file is dropped before the copy is read, and read
    // again if the copy is damaged.
    return own.get()
        .flatMap(history -> unlessOlderThanCopy(history, copies))
        .or(
            () ->
                copies
                    .after(0)
                    .flatMap(copies::read)
                    .flatMap(text -> restore(text, ledger, saved, books.get())))
        .or(own)
        .orElseGet(() -> History.begin(ledger, saved, books.get(), new PastDays(keptMax)));
  }

  private static Optional<History> unlessOlderThanCopy(History own, SnapshotCopies copies) {
    Optional<Copy> copy = copies.after(own.lastCopy().number());
    if (copy.isPresent() && !own.includes(copy.get())) {
      return Optional.empty();
    }
    copy.ifPresent(included -> own.copied(new LastCopy(included.number(), 0)));
    return Optional.of(own);
  }

  /** A copy is checked by its own digest. It replaces the file. */
  private Optional<History> restore(
      byte[] text, Ledger ledger, SnapshotFile saved, TradeBook book) {
    try {
      History history = parse(new ByteArrayInputStream(text), ledger, saved, book);
      history.save(out -> out.write(text));
      return Optional.of(history);
    } catch (IOException unusable) {
      return Optional.empty();
    }
  }

  private History parse(InputStream in, Ledger ledger, SnapshotFile saved, TradeBook book)
      throws IOException {
    InputStream leftOpen =
        new FilterInputStream(in) {
          @Override
          public void close() {}
        };
    try (BufferedReader lines =
        new BufferedReader(
            new InputStreamReader(
                new GZIPInputStream(leftOpen, BUFFER_BYTES), StandardCharsets.UTF_8))) {
      return SnapshotText.read(lines, ledger, saved, book, new PastDays(keptMax));
    } catch (RuntimeException unknown) {
      // Such as the text of a later release. The state can be rebuilt from the ledger.
      throw new IOException(unknown);
    }
  }

  /**
   * Replaces the file.
   *
   * @return whether it was written; a failure, such as a full disk, only slows the next start
   */
  public boolean write(History history) {
    return history.save(out -> write(history, out));
  }

  private static void write(History history, OutputStream out) throws IOException {
    try (BufferedWriter lines =
        new BufferedWriter(new OutputStreamWriter(new FastGzip(out), StandardCharsets.UTF_8))) {
      SnapshotText.write(history, lines);
    }
  }

  /** The default level takes three times as long, during which the desk pauses. */
  private static final class FastGzip extends GZIPOutputStream {
    FastGzip(OutputStream out) throws IOException {
      super(out, BUFFER_BYTES);
      def.setLevel(Deflater.BEST_SPEED);
    }
  }

  /**
   * Copies the state to the ledger, and to the file, if the last copy is long ago. A large state is
   * copied less often, so that copies stay a small part of the ledger.
   *
   * @return whether there is a new copy
   */
  public boolean copy(Ledger ledger, History history) {
    LastCopy last = history.lastCopy();
    if (last.transfersSince() < COPIED_AFTER + history.book().size()) {
      return false;
    }
    history.copied(new LastCopy(last.number() + 1, 0));
    byte[] text = text(history);
    if (new SnapshotCopies(ledger).add(last.number() + 1, text)) {
      history.save(out -> out.write(text));
      return true;
    }
    // Refused, as while an account is closed: the history remains readable without a copy.
    history.copied(new LastCopy(last.number(), 0));
    return false;
  }

  private static byte[] text(History history) {
    ByteArrayOutputStream text = new ByteArrayOutputStream();
    try {
      write(history, text);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
    return text.toByteArray();
  }
}
