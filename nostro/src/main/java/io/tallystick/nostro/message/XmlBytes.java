package io.tallystick.nostro.message;

import java.io.FilterInputStream;
import java.io.IOException;
import java.io.InputStream;

/**
 * The bytes of an XML file, without the control bytes that file transfers add and XML forbids.
 * Limits what the parser reads for one event, since it keeps a whole comment or tag in memory.
 */
final class XmlBytes extends FilterInputStream {
  private static final int EVENT_MAX = 4 << 20;

  private final boolean isUtf16;
  private int sinceEvent;

  XmlBytes(InputStream in, boolean isUtf16) {
    super(in);
    this.isUtf16 = isUtf16;
  }

  /** Called after each event of the parser. */
  void eventEnded() {
    sinceEvent = 0;
  }

  @Override
  public int read() throws IOException {
    byte[] one = new byte[1];
    return read(one, 0, 1) < 0 ? -1 : one[0] & 0xFF;
  }

  @Override
  public int read(byte[] bytes, int offset, int length) throws IOException {
    int kept = 0;
    while (kept == 0 && length > 0) {
      int read = in.read(bytes, offset, length);
      if (read < 0) {
        return -1;
      }
      sinceEvent += read;
      if (sinceEvent > EVENT_MAX) {
        throw new IOException("a tag, text or comment is longer than " + EVENT_MAX + " bytes");
      }
      for (int at = offset; at < offset + read; at++) {
        byte next = bytes[at];
        if (next >= ' ' || next < 0 || next == '\n' || next == '\r' || next == '\t' || isUtf16) {
          bytes[offset + kept++] = next;
        }
      }
    }
    return kept;
  }
}
