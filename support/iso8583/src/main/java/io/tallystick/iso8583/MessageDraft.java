package io.tallystick.iso8583;

import io.tallystick.base.Checks;
import java.nio.charset.StandardCharsets;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.Arrays;
import java.util.Locale;

/** A message to be sent, with its elements in canonical form. Not thread-safe. */
public final class MessageDraft {
  /** Size of the big-endian length before each message of the default dialect. */
  public static final int LENGTH_BYTES = 2;

  private static final DateTimeFormatter TRANSMITTED =
      DateTimeFormatter.ofPattern("MMddHHmmss", Locale.ROOT).withZone(ZoneOffset.UTC);

  /** By element; null for an absent one. */
  private final byte[][] values = new byte[Elements.LAST + 1][];

  private String step = "";

  /**
   * An empty message.
   *
   * @param type the message type indicator as a number, such as 110
   */
  public MessageDraft(int type) {
    set(Elements.TYPE, type);
  }

  /** Sets an element. A fixed one is padded with spaces. */
  public MessageDraft set(int element, String text) {
    return set(element, text.getBytes(StandardCharsets.ISO_8859_1));
  }

  /** Sets an element to a copy of a text in ISO 8859-1. A fixed one is padded with spaces. */
  public MessageDraft set(int element, byte[] text) {
    Checks.that(text.length <= Elements.lengthMax(element), "a text fits into its element");
    byte[] value = Arrays.copyOf(text, Math.max(text.length, Elements.length(element)));
    Arrays.fill(value, text.length, value.length, (byte) ' ');
    erase(element);
    values[element] = value;
    return this;
  }

  /** Sets a fixed element, padded with zeros. */
  public MessageDraft set(int element, long number) {
    return set(element, digits(number, Elements.length(element)));
  }

  /** Sets the text of {@link Dialect#stepElement}, whichever element that is. */
  public void setStep(String text) {
    step = text;
  }

  /** Sets the time of transmission. */
  public MessageDraft sentAt(Instant time) {
    return set(Elements.TRANSMITTED, TRANSMITTED.format(time));
  }

  /** A number with leading zeros. */
  public static String digits(long number, int length) {
    String text = Long.toString(number);
    Checks.that(number >= 0 && text.length() <= length, "a number fits into its digits");
    return "0".repeat(length - text.length()) + text;
  }

  /** The message after its length, in the default dialect. */
  public byte[] frame() {
    return frame(Dialect.DEFAULT);
  }

  /**
   * The message after its length and header. It omits an element that the dialect cannot carry,
   * such as spaces in BCD: see {@link CopiedElements#lostIn}.
   */
  public byte[] frame(Dialect dialect) {
    byte[][] all = values;
    if (!step.isEmpty()) {
      all = values.clone();
      all[dialect.stepElement()] = step.getBytes(StandardCharsets.ISO_8859_1);
    }
    return new FrameWriter(dialect, all).write();
  }

  /** Overwrites the elements with zeros and removes them. The caller erases its frames. */
  public void erase() {
    for (int element = Elements.CARD_NUMBER; element <= Elements.LAST; element++) {
      erase(element);
    }
  }

  private void erase(int element) {
    if (values[element] != null) {
      Arrays.fill(values[element], (byte) 0);
      values[element] = null;
    }
  }
}
