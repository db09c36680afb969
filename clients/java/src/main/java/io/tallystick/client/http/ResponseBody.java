package io.tallystick.client.http;

import java.io.EOFException;
import java.io.IOException;
import java.net.ProtocolException;
import java.util.List;
import java.util.regex.Pattern;

/** Finds the end of a body (RFC 9112, 6.3). A body that ends early is an error. */
final class ResponseBody {
  private static final Pattern LENGTH = Pattern.compile("\\d{1,18}");
  private static final Pattern CHUNK_SIZE = Pattern.compile("0*\\p{XDigit}{1,15}");
  private static final int NO_CONTENT = 204;
  private static final int NOT_MODIFIED = 304;

  private final Connection connection;
  private boolean endsWithConnection;
  private boolean hasMoreChunks;
  private boolean followsChunk;

  /** Of the body, or of its current chunk. */
  private long leftBytes;

  ResponseBody(Connection connection, ResponseHead head) throws ProtocolException {
    this.connection = connection;
    List<String> lengths = head.headers().allValues("Content-Length");
    if (head.status() == NO_CONTENT || head.status() == NOT_MODIFIED) {
      leftBytes = 0;
    } else if (head.isChunked()) {
      hasMoreChunks = true;
    } else if (lengths.isEmpty()) {
      endsWithConnection = true;
      leftBytes = Long.MAX_VALUE;
    } else if (LENGTH.matcher(lengths.get(0)).matches()
        && lengths.stream().allMatch(lengths.get(0)::equals)) {
      leftBytes = Long.parseLong(lengths.get(0));
    } else {
      throw new ProtocolException("the response's Content-Length is invalid");
    }
  }

  /** Whether the next byte of the connection would belong to another response. */
  boolean isComplete() {
    return leftBytes == 0 && !hasMoreChunks;
  }

  /** As {@link java.io.InputStream#read(byte[], int, int)}. */
  int read(byte[] target, int offset, int length) throws IOException {
    if (leftBytes == 0 && hasMoreChunks) {
      beginChunk();
    }
    if (leftBytes == 0) {
      return -1;
    }
    int bytes = connection.read(target, offset, (int) Math.min(length, leftBytes));
    if (bytes >= 0) {
      leftBytes -= bytes;
    } else if (!endsWithConnection) {
      throw new EOFException("the server closed the connection within the response");
    }
    return bytes;
  }

  private void beginChunk() throws IOException {
    if (followsChunk && !connection.readLine().isEmpty()) {
      throw new ProtocolException("a chunk of the response exceeds its size");
    }
    String size = connection.readLine().split(";", 2)[0].strip();
    if (!CHUNK_SIZE.matcher(size).matches()) {
      throw new ProtocolException("a chunk of the response has an invalid size");
    }
    followsChunk = true;
    leftBytes = Long.parseLong(size, 16);
    if (leftBytes == 0) {
      ResponseHead.readFields(connection);
      hasMoreChunks = false;
    }
  }
}
