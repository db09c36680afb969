package io.tallystick.api.http;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The parameters of a query. Each must be known to its route, occur only once, and have a value.
 */
public final class Parameters {
  private static final Parameters NONE = new Parameters(Map.of());

  private final Map<String, String> values;

  private Parameters(Map<String, String> values) {
    this.values = values;
  }

  static Parameters of(TargetUri uri, String... allowed) {
    if (!uri.hasParameters()) {
      return NONE;
    }
    List<String> known = Arrays.asList(allowed);
    Map<String, String> values = new HashMap<>();
    for (TargetUri.Parameter parameter : uri.parameters()) {
      String name = parameter.name();
      if (!known.contains(name)) {
        String rule =
            known.isEmpty() ? "this path has no parameters" : "one of " + String.join(", ", known);
        throw ApiError.PARAMETER_UNKNOWN.field(name, parameter.value(), rule);
      }
      if (parameter.value().isEmpty()) {
        // Treating an empty value as missing would change the meaning: an empty cursor would return
        // the first page.
        throw ApiError.PARAMETER_MALFORMED.field(
            name, "", name + " is empty: give it a value or remove it");
      }
      if (values.put(name, parameter.value()) != null) {
        throw ApiError.PARAMETER_REPEATED.field(
            name, parameter.value(), "each parameter can appear only once");
      }
    }
    return new Parameters(values);
  }

  /** The value of a required parameter, whatever other parameters there are. */
  static String valueOf(TargetUri uri, String name) {
    List<String> found =
        uri.parameters().stream()
            .filter(parameter -> parameter.name().equals(name))
            .map(TargetUri.Parameter::value)
            .filter(value -> !value.isEmpty())
            .toList();
    if (found.size() != 1) {
      throw ApiError.PARAMETER_MISSING.field(
          name, null, "exactly one " + name + " is required when the path contains a dash");
    }
    return found.get(0);
  }

  /** The value, or null if it is missing. */
  public String text(String name) {
    return values.get(name);
  }

  /** The value of a boolean parameter; false if it is missing. */
  public boolean flag(String name) {
    String value = text(name);
    if (value == null || value.equals("false")) {
      return false;
    }
    if (value.equals("true")) {
      return true;
    }
    throw ApiError.PARAMETER_MALFORMED.field(name, value, "true or false");
  }

  /** A number from 0 to {@code max} (unsigned), or null if it is missing. */
  public Long unsigned(String name, long max) {
    return number(name, 0, max);
  }

  private Long number(String name, long least, long most) {
    String value = text(name);
    if (value == null) {
      return null;
    }
    try {
      if (value.charAt(0) == '+') {
        throw new NumberFormatException();
      }
      long number = Long.parseUnsignedLong(value);
      if (Long.compareUnsigned(number, least) >= 0 && Long.compareUnsigned(number, most) <= 0) {
        return number;
      }
    } catch (NumberFormatException e) {
      // Reported below, like a number out of range.
    }
    throw ApiError.PARAMETER_MALFORMED.field(
        name, value, "a number from " + least + " to " + Long.toUnsignedString(most));
  }

  /** 128 arbitrary bits, or null if the parameter is missing. */
  public Id bits128(String name) {
    String value = text(name);
    if (value == null) {
      return null;
    }
    try {
      Id.Form form = Id.form(value);
      if (form != Id.Form.NAME && form != Id.Form.REFERENCE) {
        return Id.parse(value, Id.OPERATOR);
      }
    } catch (TallystickException e) {
      // Reported like a name, which is not allowed either.
    }
    throw ApiError.PARAMETER_MALFORMED.field(
        name, value, "a number below 2^128, a UUID, or 0x and 32 hex digits");
  }

  /** The requested page size, 1 … {@code max}. */
  public int limit(int defaultRows, int max) {
    Long limit = number("limit", 1, max);
    return limit == null ? defaultRows : limit.intValue();
  }
}
