package io.tallystick.tables;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.CharBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.Charset;
import java.nio.charset.CharsetDecoder;
import java.nio.charset.CoderResult;
import java.nio.charset.CodingErrorAction;

/**
 * Decodes a stream of bytes. Invalid bytes become {@link #DAMAGE}, or cause an exception after the
 * characters before them have been read, so that the reader knows the line.
 */
final class DecodedText implements Closeable {
  /** Replaces invalid bytes. */
  static final char DAMAGE = '\uFFFD';

  private static final int BUFFER_BYTES = 1 << 13;

  private final InputStream in;
  private final CharsetDecoder decoder;
  private final boolean strict;
  private final ByteBuffer bytes = ByteBuffer.allocate(BUFFER_BYTES).flip();
  private boolean inputEnded;
  private boolean flushed;
  private CoderResult failure;

  /**
   * @param strict whether invalid bytes cause an exception
   */
  DecodedText(InputStream in, Charset charset, boolean strict) {
    CodingErrorAction action = strict ? CodingErrorAction.REPORT : CodingErrorAction.REPLACE;
    this.in = in;
    this.strict = strict;
    this.decoder = charset.newDecoder().onMalformedInput(action).onUnmappableCharacter(action);
  }

  /** Whether a text contains bytes of another encoding. */
  boolean isDamaged(String text) {
    return !strict && text.indexOf(DAMAGE) >= 0;
  }

  /**
   * Reads at least one character, or returns -1 at the end.
   *
   * @throws CharacterCodingException if the next bytes are invalid in this encoding
   */
  int read(char[] into, int offset, int length) throws IOException {
    CharBuffer chars = CharBuffer.wrap(into, offset, length);
    int start = chars.position();
    while (chars.position() == start) {
      if (failure != null) {
        failure.throwException();
      }
      if (flushed) {
        return -1;
      }
      decodeInto(chars);
    }
    return chars.position() - start;
  }

  private void decodeInto(CharBuffer chars) throws IOException {
    CoderResult result = decoder.decode(bytes, chars, inputEnded);
    if (result.isError()) {
      failure = result;
    } else if (result.isUnderflow()) {
      if (inputEnded) {
        flushed = decoder.flush(chars).isUnderflow();
      } else {
        fill();
      }
    }
  }

  private void fill() throws IOException {
    bytes.compact();
    int read = in.read(bytes.array(), bytes.position(), bytes.remaining());
    if (read < 0) {
      inputEnded = true;
    } else {
      bytes.position(bytes.position() + read);
    }
    bytes.flip();
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
