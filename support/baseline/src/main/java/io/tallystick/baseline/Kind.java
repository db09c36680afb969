package io.tallystick.baseline;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;

/**
 * The kind of a run; only runs of the same kind can be compared.
 *
 * @param command as typed, such as {@code load bulk-uniform}
 * @param parameters by name, those that affect the figures
 */
public record Kind(String command, SortedMap<String, String> parameters) {
  public Kind(String command, Map<String, String> parameters) {
    this(command, new TreeMap<>(parameters));
  }

  /** Descriptions of the differences from another kind; empty if there are none. */
  List<String> differences(Kind other) {
    if (!command.equals(other.command)) {
      return List.of(command + " instead of " + other.command);
    }
    SortedSet<String> names = new TreeSet<>(parameters.keySet());
    names.addAll(other.parameters.keySet());
    List<String> differences = new ArrayList<>();
    for (String name : names) {
      String mine = parameters.getOrDefault(name, "none");
      String theirs = other.parameters.getOrDefault(name, "none");
      if (!Objects.equals(mine, theirs)) {
        differences.add(name + " " + mine + " instead of " + theirs);
      }
    }
    return differences;
  }
}
