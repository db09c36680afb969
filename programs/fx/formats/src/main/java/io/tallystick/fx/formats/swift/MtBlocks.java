package io.tallystick.fx.formats.swift;

import com.prowidesoftware.swift.io.parser.SwiftParser;
import com.prowidesoftware.swift.model.Tag;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.error.BankError;
import java.io.Closeable;
import java.io.IOException;
import java.io.InputStream;
import java.io.InputStreamReader;
import java.io.Reader;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a file into MT messages and SWIFT's acknowledgements. Envelopes are optional. Padding
 * between messages is skipped.
 */
final class MtBlocks implements Closeable {
  /** Longest text block, in characters. SWIFT allows an MT300 10,000. */
  static final int CHARS_MAX = 20_000;

  private static final int HEAD_BYTES = 4_096;
  private static final Pattern START =
      Pattern.compile("(?m)^[\\x00-\\x20$\\uFEFF]{0,600}(\\{[124]:|:(15A|20):|:16R:GENL)");
  private static final Pattern TABLE = Pattern.compile("(?i)trade.?id");

  private static final String BASIC_HEADER = "{1:";
  private static final String APPLICATION_HEADER = "{2:";
  private static final Pattern AFTER_TRAILERS = Pattern.compile("\\{[124]:|^:[0-9]{2}[A-Z]?:");

  /** The block 4 of an acknowledgement consists of further blocks. */
  private static final Pattern TEXT_BLOCK = Pattern.compile("\\{4:(?!\\{)");

  private static final Pattern FIELD = Pattern.compile(":[0-9]{2}[A-Z]?:");
  private static final String ADVICE_START = ":16R:GENL";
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
   * One message or acknowledgement.
   *
   * @param text the fields, as lines that end with CR LF; empty for an acknowledgement
   * @param defect why it cannot be read; empty if it is complete
   */
  record Block(long line, Envelope envelope, String text, String defect) {
    boolean isAcknowledgement() {
      return text.isEmpty() && envelope.isAcknowledgement();
    }

    /** Such as {@code 300}. Without an envelope, only an MT370 can be told, by its first field. */
    String type() {
      String stated = envelope.type();
      return stated.isEmpty() && text.startsWith(ADVICE_START) ? Mt370File.TYPE : stated;
    }

    List<Tag> tags() {
      return SwiftParser.parseBlock4("{4:\r\n" + text.replace('{', '(').replace('}', ')') + END)
          .getTags()
          .stream()
          .filter(tag -> tag.getName() != null)
          .toList();
    }

    void requireComplete() {
      if (!defect.isEmpty()) {
        throw BankError.MESSAGE_MALFORMED.error(defect);
      }
    }

    /** A refusal of this message, with its line, its reference and the field in front. */
    TallystickException located(TallystickException refusal, String reference) {
      String message = reference.isEmpty() ? "" : ", message " + reference;
      String field =
          refusal.field() == null
              ? ""
              : ", "
                  + refusal.field()
                  + (refusal.value().isEmpty() ? "" : " \"" + refusal.value() + "\"");
      return refusal.withMessage("line " + line + message + field + ": " + refusal.getMessage());
    }
  }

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

  /** The next message or acknowledgement, or null at the end. */
  Block next() throws IOException {
    StringBuilder envelope = new StringBuilder();
    boolean isTyped = false;
    long first = 0;
    for (String text = nextHeaders(); text != null; text = nextHeaders()) {
      boolean begins = text.startsWith(BASIC_HEADER);
      boolean hasType = text.contains(APPLICATION_HEADER);
      if ((begins && first != 0) || (hasType && isTyped)) {
        rest = rest == null ? text : text + rest;
        break;
      }
      isTyped |= hasType;
      first = first == 0 && (begins || hasType) ? line : first;
      Matcher block = TEXT_BLOCK.matcher(text);
      boolean isEnclosed = block.find();
      if (isEnclosed || FIELD.matcher(text).lookingAt()) {
        addTo(envelope, isEnclosed ? text.substring(0, block.start()) : "");
        String fields = isEnclosed ? text.substring(block.end()).strip() : text;
        rest = rest == null ? fields : fields + rest;
        return fields(first == 0 ? line : first, envelope, isEnclosed);
      }
      addTo(envelope, text);
    }
    return first == 0
        ? null
        : new Block(
            first,
            new Envelope(envelope.toString()),
            "",
            "the message ends after its header: send it again");
  }

  /** A line up to the next basic header: an acknowledgement and its message can share a line. */
  private String nextHeaders() throws IOException {
    String text = nextLine();
    int next = text == null ? -1 : text.indexOf(BASIC_HEADER, 1);
    if (next < 0) {
      return text;
    }
    rest = text.substring(next);
    return text.substring(0, next);
  }

  private void readTrailers(StringBuilder envelope) throws IOException {
    for (String text = nextLine(); text != null; text = nextLine()) {
      Matcher next = AFTER_TRAILERS.matcher(text);
      if (next.find()) {
        addTo(envelope, text.substring(0, next.start()));
        rest = text.substring(next.start());
        return;
      }
      addTo(envelope, text);
    }
  }

  private static void addTo(StringBuilder envelope, String text) {
    if (envelope.length() <= CHARS_MAX) {
      envelope.append(text);
    }
  }

  private Block fields(long first, StringBuilder envelope, boolean isEnclosed) throws IOException {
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
                  && (text.startsWith(":15A:")
                      || text.startsWith(":20:")
                      || text.equals(ADVICE_START)));
      if (isNext) {
        rest = text.startsWith("$") ? text.substring(1) : text;
        break;
      }
      hasReference |= text.startsWith(":20:") || text.startsWith(":20C::SEME");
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
    readTrailers(envelope);
    return new Block(first, new Envelope(envelope.toString()), fields.toString(), defect);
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
