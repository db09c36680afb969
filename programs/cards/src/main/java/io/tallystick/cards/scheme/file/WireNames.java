package io.tallystick.cards.scheme.file;

import java.util.EnumSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;

/** Names of an enum's constants in files and tables: the constants in lower case. */
public final class WireNames<E extends Enum<E>> {
  private final Map<String, E> constants = new LinkedHashMap<>();
  private final String choices;

  public WireNames(Class<E> type) {
    EnumSet.allOf(type).forEach(constant -> constants.put(of(constant), constant));
    List<String> names = List.copyOf(constants.keySet());
    int last = names.size() - 1;
    this.choices = String.join(", ", names.subList(0, last)) + " or " + names.get(last);
  }

  /** The name of a constant. */
  public static String of(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  /** The constant of a name. */
  public Optional<E> find(String name) {
    return Optional.ofNullable(constants.get(name));
  }

  /** All names for messages, such as {@code sale, refund or cash}. */
  public String choices() {
    return choices;
  }
}
