package io.tallystick.nostro.message;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.StandardCharsets;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The characters of an XML file, without the control bytes that file transfers add and XML forbids.
 * Bytes that are not valid in its encoding are read as Windows' Latin letters. Limits what the
 * parser reads for one event, since it keeps a whole comment or tag in memory.
 */
final class XmlText extends Reader {
  private static final int EVENT_MAX = 4 << 20;
  private static final int BUFFER = 8_192;
  private static final Charset WINDOWS = Charset.forName("windows-1252");
  private static final Pattern DECLARED =
      Pattern.compile("<\\?xml[^>]*encoding *= *[\"']([A-Za-z][\\w.-]*)");

  private final InputStream in;
  private final CharsetDecoder decoder;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER).limit(0);
  private final CharBuffer characters = CharBuffer.allocate(BUFFER).limit(0);
  private int sinceEvent;

  XmlText(InputStream in, Charset encoding) {
    this.in = in;
    this.decoder = encoding.newDecoder();
  }

  /** The encoding that a file declares in ASCII; UTF-16 cannot be declared that way. */
  static Charset declared(String start) {
    Matcher declared = DECLARED.matcher(start);
    boolean isUsable =
        declared.find()
            && Charset.isSupported(declared.group(1))
            && !declared.group(1).regionMatches(true, 0, "UTF", 0, 3);
    return isUsable ? Charset.forName(declared.group(1)) : StandardCharsets.UTF_8;
  }

  /** Called after each event of the parser. */
  void eventEnded() {
    sinceEvent = 0;
  }

  @Override
  public int read(char[] target, int offset, int length) throws IOException {
    int kept = 0;
    while (kept == 0 && length > 0 && (characters.hasRemaining() || fill())) {
      int count = Math.min(length, characters.remaining());
      characters.get(target, offset, count);
      for (int at = offset; at < offset + count; at++) {
        char next = target[at];
        if ((next >= ' ' && next != '\uFEFF') || next == '\n' || next == '\r' || next == '\t') {
          target[offset + kept++] = next;
        }
      }
    }
    return kept == 0 && length > 0 ? -1 : kept;
  }

  private boolean fill() throws IOException {
    bytes.compact();
    int read = in.readNBytes(bytes.array(), bytes.position(), bytes.remaining());
    bytes.position(bytes.position() + read).flip();
    sinceEvent += read;
    if (sinceEvent > EVENT_MAX) {
      throw new IOException("a tag, text or comment is longer than " + EVENT_MAX + " bytes");
    }
    characters.clear();
    CoderResult result = decoder.decode(bytes, characters, /* endOfInput= */ false);
    while (result.isError() && characters.hasRemaining()) {
      characters.put(new String(new byte[] {bytes.get()}, WINDOWS));
      result = decoder.decode(bytes, characters, /* endOfInput= */ false);
    }
    return characters.flip().hasRemaining();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
