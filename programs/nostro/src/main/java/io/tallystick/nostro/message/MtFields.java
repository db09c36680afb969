package io.tallystick.nostro.message;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.io.InputStream;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Splits a file into MT messages and their fields. Skips whatever stands between messages. */
final class MtFields {
  private static final Pattern TAG = Pattern.compile("\\s*:([0-9]{2}[A-Za-z]?|NS):");
  private static final Pattern ENVELOPE = Pattern.compile("\\{2:[IO] ?([0-9]{3})");
  private static final Pattern UETR = Pattern.compile("\\{121:([0-9a-f-]{36})}");

  /** A header line with the type, in place of an envelope: {@code :940:} or {@code 940 00}. */
  private static final Pattern TYPE_LINE = Pattern.compile(":?(9[0-9]{2})(:| [0-9]{2})?");

  /** The rest of a time of day, such as {@code :20:15}, after a line break in field 86. */
  private static final Pattern TIME = Pattern.compile(":[0-5][0-9]:[0-5][0-9](?![0-9]).*");

  private static final Set<String> NARRATIVES = Set.of("86", "NS");

  /** SWIFT allows 2,000 characters per message, but field 86 of some banks is longer. */
  private static final int FIELD_MAX = 100_000;

  private final MtLines lines;
  private final String name;
  private final Handler handler;
  private boolean isInMessage;

  /** Whether an opening balance was read, but not its closing balance. */
  private boolean isAmongEntries;

  private boolean hasMessages;
  private String type = "";
  private String uetr = "";
  private String tag;
  private int tagLine;
  private final StringBuilder value = new StringBuilder();

  /** Receives messages field by field. */
  interface Handler {
    /**
     * A message begins.
     *
     * @param messageType such as {@code 940}; empty without an envelope or header line
     * @param uetr of the envelope (field 121); empty for none
     */
    void begin(String messageType, String uetr);

    void field(String tag, String value, int lineNumber);

    void end(int lineNumber);
  }

  private MtFields(MtLines lines, String name, Handler handler) {
    this.lines = lines;
    this.name = name;
    this.handler = handler;
  }

  /** Reads a file; returns whether it held a message. */
  static boolean read(InputStream in, String name, Handler handler) throws IOException {
    MtFields fields = new MtFields(new MtLines(in), name, handler);
    fields.run();
    return fields.hasMessages;
  }

  private void run() throws IOException {
    while (lines.next()) {
      if (!lines.isTooLong()) {
        take(lines.text());
      } else if (hasMessages) {
        throw refused("a line is longer than " + MtLines.LINE_MAX + " characters");
      } else {
        return;
      }
    }
    endMessage();
  }

  /** A line may end one message and begin the next. */
  private void take(String line) {
    int end = line.indexOf("-}");
    if (end >= 0) {
      body(envelope(line.substring(0, end)));
      endMessage();
    }
    body(envelope(end < 0 ? line : line.substring(end + "-}".length())));
  }

  /** Reads the blocks before a message's fields; returns the rest of the line. */
  private String envelope(String line) {
    if (line.indexOf('{') < 0) {
      return line;
    }
    Matcher header = ENVELOPE.matcher(line);
    if (header.find()) {
      endMessage();
      type = header.group(1);
    }
    Matcher tracking = UETR.matcher(line);
    if (!isInMessage && tracking.find()) {
      uetr = tracking.group(1);
    }
    int body = line.indexOf("{4:");
    return body < 0 || isInMessage ? line : line.substring(body + "{4:".length());
  }

  private void body(String line) {
    Matcher field = TAG.matcher(line);
    if (field.lookingAt() && !isWrappedTime(line)) {
      beginField(field.group(1).toUpperCase(Locale.ROOT));
      value.append(line, field.end(), line.length());
    } else if (line.strip().equals("-")) {
      // Some banks also write it between the lines of a statement.
      if (!isAmongEntries) {
        endMessage();
      }
    } else if (tag == null) {
      Matcher header = TYPE_LINE.matcher(line.strip());
      type = type.isEmpty() && header.matches() ? header.group(1) : type;
    } else if (!line.isEmpty() && value.length() + line.length() < FIELD_MAX) {
      value.append('\n').append(line);
    }
  }

  private boolean isWrappedTime(String line) {
    return isAmongEntries && NARRATIVES.contains(tag) && TIME.matcher(line).matches();
  }

  private void beginField(String next) {
    if (next.equals("20")) {
      endMessage();
    }
    if (!isInMessage) {
      isInMessage = true;
      hasMessages = true;
      handler.begin(type, uetr);
    }
    endField();
    tag = next;
    tagLine = lines.number();
    isAmongEntries = next.startsWith("60") || (isAmongEntries && !next.startsWith("62"));
  }

  private void endField() {
    if (tag != null) {
      handler.field(tag, value.toString().stripTrailing(), tagLine);
    }
    tag = null;
    value.setLength(0);
  }

  private void endMessage() {
    if (isInMessage) {
      endField();
      handler.end(tagLine);
      isInMessage = false;
      isAmongEntries = false;
      type = "";
      uetr = "";
    }
  }

  private TallystickException refused(String what) {
    return TallystickException.of(
        ErrorKind.INVALID, "message_malformed", name + " line " + lines.number() + ": " + what);
  }
}
