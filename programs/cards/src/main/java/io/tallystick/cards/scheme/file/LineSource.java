package io.tallystick.cards.scheme.file;

import io.tallystick.cards.scheme.error.ClearingError;
import java.io.IOException;
import java.io.InputStream;
import java.util.Arrays;

/**
 * Lines of a stream in one buffer. Errors name typical changes during transmission: other line
 * endings, a byte order mark, compression.
 */
final class LineSource implements AutoCloseable {
  private static final int BUFFER_BYTES = 1 << 16;

  private final InputStream in;
  private final byte[] buffer = new byte[BUFFER_BYTES];
  private int next;
  private int limit;
  private int number;
  private boolean ended;

  LineSource(InputStream in) throws IOException {
    this.in = in;
    fill();
    refuseForeignStart();
  }

  /** Advances to the next line; false at the end. */
  boolean next(Line line) throws IOException {
    int end = lineFeed(next);
    if (end < 0 && !ended) {
      fill();
      end = lineFeed(next);
    }
    if (end < 0 && next == limit) {
      return false;
    }
    int to = end < 0 ? limit : end;
    number++;
    int bytesMax = buffer[next] == 'T' ? Tcf.TRAILER_BYTES_MAX : Tcf.LINE_BYTES_MAX;
    if (to - next > bytesMax) {
      throw ClearingError.FILE_LINE_TOO_LONG.error(
          "line " + number + " has more than " + bytesMax + " bytes");
    }
    if (to > next && buffer[to - 1] == '\r') {
      throw ClearingError.FILE_LINE_ENDS.error(
          "line "
              + number
              + " ends in CR LF, and TCF1 has LF alone: send the file in binary mode, as written");
    }
    line.set(buffer, next, to, number);
    next = end < 0 ? limit : end + 1;
    return true;
  }

  private int lineFeed(int from) {
    for (int at = from; at < limit; at++) {
      if (buffer[at] == '\n') {
        return at;
      }
    }
    return -1;
  }

  /** Moves the remaining bytes to the front and fills the buffer. */
  private void fill() throws IOException {
    System.arraycopy(buffer, next, buffer, 0, limit - next);
    limit -= next;
    next = 0;
    while (limit < buffer.length) {
      int read = in.read(buffer, limit, buffer.length - limit);
      if (read < 0) {
        ended = true;
        return;
      }
      limit += read;
    }
  }

  private void refuseForeignStart() {
    int first = limit > 1 ? (buffer[0] & 0xFF) << 8 | (buffer[1] & 0xFF) : 0;
    switch (first) {
      case 0xEFBB ->
          throw ClearingError.FILE_BYTE_ORDER_MARK.error(
              "the file starts with a byte order mark: save it as UTF-8 without one");
      case 0xFEFF, 0xFFFE ->
          throw ClearingError.FILE_ENCODING.error("the file is UTF-16: save it as UTF-8");
      case 0x1F8B, 0x504B ->
          throw ClearingError.FILE_COMPRESSED.error("the file is compressed: unpack it");
      default -> {}
    }
  }

  /** Wipes the buffer, since it contained card numbers. */
  @Override
  public void close() throws IOException {
    Arrays.fill(buffer, (byte) 0);
    in.close();
  }
}
