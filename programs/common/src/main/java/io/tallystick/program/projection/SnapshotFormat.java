package io.tallystick.program.projection;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;

/**
 * The encoding of a projection's state in its snapshot. Use a {@link KryoFormat} unless the bytes
 * must stay readable in later releases.
 */
public interface SnapshotFormat<S> {
  /** Changes whenever the encoding does. A snapshot of another version is never read. */
  String version();

  /** Writes all that the state requires to continue. It may close the stream. */
  void write(S state, OutputStream out) throws IOException;

  /**
   * Reads a state from bytes whose digest has been verified.
   *
   * @param empty a new state, which it may fill and return
   * @throws IOException if the bytes are no such state; the caller then reads the ledger instead
   */
  S read(InputStream in, S empty) throws IOException;
}
