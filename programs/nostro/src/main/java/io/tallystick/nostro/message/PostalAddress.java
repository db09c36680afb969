package io.tallystick.nostro.message;

import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The address of a party. Parts that are not stated are empty.
 *
 * @param street all lines that have no part of their own, in one text
 * @param country two capitals of ISO 3166
 */
public record PostalAddress(String street, String postCode, String town, String country) {
  public static final PostalAddress NONE = new PostalAddress("", "", "", "");

  /** The address of its {@link #parts}. */
  public static PostalAddress of(List<String> parts) {
    return new PostalAddress(parts.get(0), parts.get(1), parts.get(2), parts.get(3));
  }

  /** An address without parts. */
  static PostalAddress ofLines(Stream<String> lines) {
    return new PostalAddress(joined(lines), "", "", "");
  }

  /** The four parts as they are stored. */
  public List<String> parts() {
    return List.of(street, postCode, town, country);
  }

  public boolean isEmpty() {
    return equals(NONE);
  }

  /** The address in one line. */
  public String text() {
    return joined(parts().stream());
  }

  static String joined(Stream<String> parts) {
    return parts.filter(part -> !part.isEmpty()).collect(Collectors.joining(", "));
  }
}
