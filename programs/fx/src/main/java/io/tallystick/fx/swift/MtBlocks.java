package io.tallystick.fx.swift;

import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a file into the text blocks of its MT messages. Envelopes are optional. Acknowledgements,
 * separators and padding between messages are skipped.
 */
final class MtBlocks implements Closeable {
  /** Longest text block, in characters. SWIFT allows an MT300 10,000. */
  static final int CHARS_MAX = 20_000;

  private static final int HEAD_BYTES = 4_096;
  private static final Pattern START =
      Pattern.compile("(?m)^[\\x00-\\x20$\\uFEFF]{0,600}(\\{[124]:|:(15A|20):)");
  private static final Pattern TABLE = Pattern.compile("(?i)trade.?id");

  /** The basic header of a message; service 21 is an acknowledgement. */
  private static final Pattern BASIC_HEADER = Pattern.compile("\\{1:(?![FAL]21)");

  private static final Pattern TYPE = Pattern.compile("\\{2:[IO]([0-9]{3})");

  /** The block 4 of an acknowledgement consists of further blocks. */
  private static final Pattern TEXT_BLOCK = Pattern.compile("\\{4:(?!\\{)");

  private static final Pattern FIELD = Pattern.compile(":[0-9]{2}[A-Z]?:");
  private static final String END = "-}";

  private final Reader in;
  private final char[] buffer = new char[1 << 13];
  private int at;
  private int limit;
  private boolean isAfterReturn;
  private long line;

  /** Whether the latest part of a line ended with the line. */
  private boolean isLineComplete = true;

  /** The rest of the current line, or null. */
  private String rest;

  /**
   * The fields of one message.
   *
   * @param type such as {@code 300}; empty without an envelope
   * @param text lines that end with CR LF
   * @param defect why it cannot be read; empty if it is complete
   */
  record Block(long line, String type, String text, String defect) {}

  MtBlocks(Path file) throws IOException {
    Charset charset = charset(head(file));
    this.in = new InputStreamReader(Files.newInputStream(file), charset);
  }

  /** Whether a file starts like MT messages, rather than like a table that quotes one. */
  static boolean isMt(Path file) throws IOException {
    if (!Files.isRegularFile(file)) {
      return false;
    }
    byte[] head = head(file);
    String text = new String(head, charset(head));
    Matcher start = START.matcher(text);
    return start.find() && !TABLE.matcher(text).region(0, start.start()).find();
  }

  private static byte[] head(Path file) throws IOException {
    try (InputStream bytes = Files.newInputStream(file)) {
      return bytes.readNBytes(HEAD_BYTES);
    }
  }

  /** SWIFT's characters are ASCII, so only UTF-16 makes a difference. */
  private static Charset charset(byte[] head) {
    if (head.length < 4 || (head[2] == 0) == (head[3] == 0)) {
      return StandardCharsets.UTF_8;
    }
    return head[2] == 0 ? StandardCharsets.UTF_16BE : StandardCharsets.UTF_16LE;
  }

  /** The next message, or null at the end. */
  Block next() throws IOException {
    String type = "";
    long first = 0;
    for (String text = nextLine(); text != null; text = nextLine()) {
      Matcher header = TYPE.matcher(text);
      Matcher block = TEXT_BLOCK.matcher(text);
      boolean begins = BASIC_HEADER.matcher(text).find();
      boolean hasType = header.find();
      if ((begins && first != 0) || (hasType && !type.isEmpty())) {
        rest = text;
        break;
      }
      type = hasType ? header.group(1) : type;
      first = first == 0 && (begins || hasType) ? line : first;
      boolean isEnclosed = block.find();
      if (isEnclosed || FIELD.matcher(text).lookingAt()) {
        rest = isEnclosed ? text.substring(block.end()).strip() : text;
        return fields(first == 0 ? line : first, type, isEnclosed);
      }
    }
    return first == 0
        ? null
        : new Block(first, type, "", "the message ends after its header: send it again");
  }

  private Block fields(long first, String type, boolean isEnclosed) throws IOException {
    StringBuilder fields = new StringBuilder();
    boolean isComplete = !isEnclosed;
    boolean hasReference = false;
    String defect = "";
    for (String text = nextLine(); text != null; text = nextLine()) {
      int end = text.equals("-") ? 0 : text.indexOf(END);
      boolean isNext =
          text.startsWith("$")
              || text.startsWith("{")
              || (!isEnclosed
                  && hasReference
                  && (text.startsWith(":15A:") || text.startsWith(":20:")));
      if (isNext) {
        rest = text.startsWith("$") ? text.substring(1) : text;
        break;
      }
      hasReference |= text.startsWith(":20:");
      String field = end < 0 ? text : text.substring(0, end);
      boolean beginsField = field.startsWith(":") || (fields.isEmpty() && !field.isEmpty());
      if (beginsField && !FIELD.matcher(field).lookingAt()) {
        defect = "line " + line + " does not begin with a tag such as :32B:";
      } else if (!field.isEmpty() && fields.length() <= CHARS_MAX) {
        fields.append(field).append("\r\n");
      }
      if (end >= 0) {
        rest = text.substring(Math.min(text.length(), end + END.length()));
        isComplete = true;
        break;
      }
    }
    if (fields.length() > CHARS_MAX) {
      defect = "the message has more than " + CHARS_MAX + " characters";
    } else if (!isComplete) {
      defect = "the message is cut off before its closing -}: send it again";
    }
    return new Block(first, type, fields.toString(), defect);
  }

  /**
   * A line without surrounding spaces and control characters; a long one comes in parts. Null at
   * the end.
   */
  private String nextLine() throws IOException {
    if (rest != null) {
      String text = rest;
      rest = null;
      return text;
    }
    line += isLineComplete ? 1 : 0;
    StringBuilder text = new StringBuilder();
    isLineComplete = false;
    while (!isLineComplete && text.length() <= CHARS_MAX) {
      int c = read();
      if (c < 0 && text.isEmpty()) {
        return null;
      }
      isLineComplete = c < 0 || c == '\r' || (c == '\n' && !isAfterReturn);
      isAfterReturn = c == '\r';
      if (c >= ' ' && c != '\uFEFF') {
        text.append(c == '\u00A0' ? ' ' : (char) c);
      }
    }
    return text.toString().strip();
  }

  private int read() throws IOException {
    if (at == limit) {
      at = 0;
      limit = Math.max(0, in.read(buffer));
    }
    return at < limit ? buffer[at++] : -1;
  }

  @Override
  public void close() throws IOException {
    in.close();
  }
}
