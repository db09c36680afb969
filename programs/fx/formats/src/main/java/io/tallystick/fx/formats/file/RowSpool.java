package io.tallystick.fx.formats.file;

import io.tallystick.fx.formats.file.CapturedFile.Row;
import io.tallystick.fx.formats.file.CapturedFile.Sink;
import io.tallystick.fx.trades.book.TradeState;
import java.io.BufferedInputStream;
import java.io.BufferedOutputStream;
import java.io.Closeable;
import java.io.DataInputStream;
import java.io.DataOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.UnaryOperator;

/** Results of rows in a temporary file, which keeps memory use constant. */
final class RowSpool implements Closeable {
  private final Path file;
  private final DataOutputStream out;
  private final UnaryOperator<Row> now;
  private long rows;

  /**
   * Creates an empty spool.
   *
   * @param now updates a row when it is read, since later rows may have matched it
   */
  RowSpool(UnaryOperator<Row> now) throws IOException {
    this.now = now;
    this.file = Files.createTempFile("tallystick-", ".rows");
    this.out = new DataOutputStream(new BufferedOutputStream(Files.newOutputStream(file)));
  }

  void add(Row row) throws IOException {
    out.writeLong(row.number());
    out.writeByte(row.state().map(TradeState::ordinal).orElse(-1));
    write(row.trade());
    write(row.match());
    write(row.code());
    write(row.message());
    rows++;
  }

  private void write(String text) throws IOException {
    byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
    out.writeInt(bytes.length);
    out.write(bytes);
  }

  /** Frees the file's descriptor; no row is added afterwards. */
  void finish() throws IOException {
    out.close();
  }

  /** Requires {@link #finish}. */
  void read(Sink each) throws IOException {
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(Files.newInputStream(file)))) {
      for (long row = 0; row < rows; row++) {
        each.accept(now.apply(row(in)));
      }
    }
  }

  private static Row row(DataInputStream in) throws IOException {
    long number = in.readLong();
    int state = in.readByte();
    return new Row(
        number,
        text(in),
        state < 0 ? Optional.empty() : Optional.of(TradeState.values()[state]),
        text(in),
        text(in),
        text(in));
  }

  private static String text(DataInputStream in) throws IOException {
    return new String(in.readNBytes(in.readInt()), StandardCharsets.UTF_8);
  }

  @Override
  public void close() throws IOException {
    try (out) {
      Files.deleteIfExists(file);
    }
  }
}
