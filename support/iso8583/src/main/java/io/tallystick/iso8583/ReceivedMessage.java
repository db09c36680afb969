package io.tallystick.iso8583;

import io.tallystick.base.Checks;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import java.util.OptionalInt;

/**
 * A message with its elements in canonical form, whatever its dialect. If it is malformed, the
 * elements before the fault are still available, so that the response can be matched with it.
 */
public final class ReceivedMessage {
  /** Maximum size of a message with its header, without its length. */
  public static final int BYTES_MAX = 8_192;

  private static final byte[] ABSENT = {};
  private static final int EXPIRY_DIGITS = 4;

  private final byte[] wire;
  private final Dialect dialect;

  /** By element; null for an absent one. */
  private final byte[][] values;

  private final int type;
  private final OptionalInt fault;

  /** A message in the default dialect. */
  public ReceivedMessage(byte[] wire) {
    this(wire, Dialect.DEFAULT);
  }

  /** Takes over the bytes that follow the length. Never fails, whatever they are. */
  public ReceivedMessage(byte[] wire, Dialect dialect) {
    Checks.inRange(wire.length, 0, BYTES_MAX, "bytes of a message");
    this.wire = wire;
    this.dialect = dialect;
    this.values = new byte[Elements.LAST + 1][];
    this.fault = new MessageParser(wire, dialect, values).parse();
    this.type = (int) number(Elements.TYPE);
  }

  /** The dialect in which it arrived. */
  public Dialect dialect() {
    return dialect;
  }

  private byte[] value(int element) {
    return has(element) ? values[element] : ABSENT;
  }

  /** Up to 18 characters of an element as a number; negative unless all are there and digits. */
  public long number(int element, int from, int to) {
    return has(element) && to <= length(element) ? Digits.parse(values[element], from, to) : -1;
  }

  /** An element of up to 18 digits; negative if it is absent or has other characters. */
  public long number(int element) {
    return number(element, 0, length(element));
  }

  /** The message type indicator as a number, such as 100; negative if it is not four digits. */
  public int type() {
    return type;
  }

  /**
   * The first element that could not be read; the last one if bytes follow it. The sender knows it
   * by its {@link Dialect#renumbered} number.
   */
  public OptionalInt fault() {
    return fault;
  }

  public boolean has(int element) {
    return values[element] != null;
  }

  /** Characters of an element; 0 if it is absent. */
  public int length(int element) {
    return value(element).length;
  }

  /** Whether an element is present and has only digits. */
  public boolean isDigits(int element) {
    return length(element) > 0 && Digits.areDecimal(values[element], 0);
  }

  /** An element in ISO 8859-1; empty if it is absent. */
  public String text(int element) {
    Checks.that(element != Elements.CARD_NUMBER, "a card number never becomes a string");
    return new String(value(element), StandardCharsets.ISO_8859_1);
  }

  /** A copy of an element, which the caller must erase; empty if it is absent. */
  public byte[] bytes(int element) {
    return value(element).clone();
  }

  /**
   * The expiry as YYMM: element 14, or without it that of track 2. Empty if there is none, or if
   * the track has another card number than element 2.
   */
  public String expiry() {
    if (has(Elements.EXPIRY)) {
      return text(Elements.EXPIRY);
    }
    byte[] track = value(Elements.TRACK_2);
    int separator = length(Elements.CARD_NUMBER);
    int from = separator + 1;
    boolean hasExpiry =
        number(Elements.TRACK_2, from, from + EXPIRY_DIGITS) >= 0
            && "=Dd".indexOf(track[separator]) >= 0
            && Arrays.equals(value(Elements.CARD_NUMBER), 0, separator, track, 0, separator);
    return hasExpiry ? new String(track, from, EXPIRY_DIGITS, StandardCharsets.US_ASCII) : "";
  }

  /** Reads the digits in {@code from … to - 1}, and must not keep them. */
  public interface DigitsReader<T> {
    T read(byte[] digits, int from, int to);
  }

  /** Shows the card number to a reader. */
  public <T> T cardNumber(DigitsReader<T> reader) {
    return reader.read(value(Elements.CARD_NUMBER), 0, length(Elements.CARD_NUMBER));
  }

  /** Overwrites copies of the card number in another element with asterisks. */
  public void hideCardNumberIn(int element) {
    byte[] number = value(Elements.CARD_NUMBER);
    byte[] text = value(element);
    for (int at = 0; number.length > 0 && at + number.length <= text.length; at++) {
      if (Arrays.equals(number, 0, number.length, text, at, at + number.length)) {
        Arrays.fill(text, at, at + number.length, (byte) '*');
      }
    }
  }

  /** Overwrites the message with zeros. */
  public void erase() {
    Arrays.fill(wire, (byte) 0);
    for (byte[] value : values) {
      if (value != null) {
        Arrays.fill(value, (byte) 0);
      }
    }
  }
}
