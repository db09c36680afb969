package io.tallystick.cards.simulation;

import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * An ISO 8583 message as a member sees it.
 *
 * @param type hexadecimal, such as {@code 0x110}
 */
record Message(int type, Map<Integer, String> elements) {
  /** Empty if the element is absent. */
  String get(int element) {
    return elements.getOrDefault(element, "").strip();
  }

  /** The first twelve digits of an element; 0 if it is absent. */
  long amount(int element) {
    String digits = get(element);
    return digits.isEmpty() ? 0 : Long.parseLong(digits, 0, Math.min(12, digits.length()), 10);
  }

  boolean isApproval() {
    return Set.of("00", "08", "10").contains(get(39));
  }

  /** Also true of that type's repeat. */
  boolean is(int original) {
    return (type & ~1) == original;
  }

  /** Names a sale, since all its messages have the same acquirer and RRN. */
  String sale() {
    return get(32) + '/' + get(37);
  }

  /** Tells the messages of an authorisation apart at its issuer. */
  String step() {
    return get(119).substring(0, 6);
  }

  Message as(int otherType) {
    return new Message(otherType, elements);
  }

  /** An empty value removes the element. */
  Message with(int element, Object value) {
    Map<Integer, String> changed = new TreeMap<>(elements);
    changed.put(element, value.toString());
    changed.remove(element, "");
    return new Message(type, changed);
  }

  Message response(String code) {
    Map<Integer, String> echoed = new TreeMap<>(elements);
    echoed.keySet().retainAll(Set.of(3, 4, 7, 11, 32, 37, 41, 49, 63, 119));
    return new Message((type & ~1) + 0x10, echoed).with(39, code);
  }

  @Override
  public String toString() {
    Map<Integer, String> shown = new TreeMap<>(elements);
    shown.keySet().retainAll(Set.of(11, 38, 39, 48, 63, 90, 95, 119));
    shown.computeIfPresent(90, (element, text) -> text.substring(4, 10));
    shown.computeIfPresent(95, (element, text) -> Long.toString(amount(95)));
    return "%04x of %d %s".formatted(type, amount(4), shown);
  }
}
