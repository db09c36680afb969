package io.tallystick.tables;

import java.io.IOException;

/** Bytes that prove the assumed encoding of a file wrong. */
final class UndecodableException extends IOException {
  private static final long serialVersionUID = 1L;

  private final long line;

  UndecodableException(long line, Throwable cause) {
    super("invalid bytes for this encoding in line " + line, cause);
    this.line = line;
  }

  /** Their line, from 1. */
  long line() {
    return line;
  }
}
