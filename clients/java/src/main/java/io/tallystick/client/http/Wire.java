package io.tallystick.client.http;

import java.io.IOException;
import java.nio.ByteBuffer;

/** The bytes of a connection, with or without TLS. Both methods block. */
interface Wire {
  /** Reads at least one byte; false at the end of the input. */
  boolean read(ByteBuffer target) throws IOException;

  /** Writes all remaining bytes. */
  void write(ByteBuffer source) throws IOException;
}
