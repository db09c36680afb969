package io.tallystick.iso8583;

import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.IntPredicate;

/**
 * Elements on their way from one link to another. They outlive their message, and are never
 * printed.
 */
public final class CopiedElements {
  public static final CopiedElements NONE = new CopiedElements(Dialect.DEFAULT);

  /** Leaves room for a header, the bitmaps and the elements that the switch writes. */
  private static final int BYTES_MAX = ReceivedMessage.BYTES_MAX - 512;

  private final Dialect source;
  private final Map<Integer, byte[]> values = new TreeMap<>();

  private CopiedElements(Dialect source) {
    this.source = source;
  }

  public static CopiedElements of(ReceivedMessage message, IntPredicate isWanted) {
    CopiedElements copy = new CopiedElements(message.dialect());
    for (int element = Elements.CARD_NUMBER; element <= Elements.LAST; element++) {
      if (message.has(element) && isWanted.test(element)) {
        copy.values.put(element, message.bytes(element));
      }
    }
    return copy;
  }

  /** One element of text; none if the text is empty. */
  public static CopiedElements of(int element, String text) {
    CopiedElements copy = new CopiedElements(Dialect.DEFAULT);
    if (!text.isEmpty()) {
      copy.values.put(element, text.getBytes(StandardCharsets.ISO_8859_1));
    }
    return copy;
  }

  public boolean has(int element) {
    return values.containsKey(element);
  }

  /** The element itself, which {@link #erase} overwrites; empty if it is absent. */
  public byte[] bytes(int element) {
    return values.getOrDefault(element, new byte[0]);
  }

  public String text(int element) {
    return new String(bytes(element), StandardCharsets.ISO_8859_1);
  }

  /** Those that a dialect cannot write, or that would make its message too long; lowest first. */
  public List<Integer> lostIn(Dialect target) {
    List<Integer> lost = new ArrayList<>();
    int room = BYTES_MAX;
    for (Map.Entry<Integer, byte[]> element : values.entrySet()) {
      int size = target.bytes(element.getKey(), element.getValue());
      if (size <= room && target.carries(element.getKey(), element.getValue(), source)) {
        room -= size;
      } else {
        lost.add(element.getKey());
      }
    }
    return lost;
  }

  public void copyTo(MessageDraft draft, IntPredicate isWanted) {
    values.forEach(
        (element, value) -> {
          if (isWanted.test(element)) {
            draft.set(element, value);
          }
        });
  }

  public void erase() {
    values.values().forEach(value -> Arrays.fill(value, (byte) 0));
  }
}
