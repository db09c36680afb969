package io.tallystick.base.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Set;
import java.util.SortedMap;
import java.util.SortedSet;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What users can rely on in an interface: its elements, such as classes or commands, and facts
 * about each. A fact that begins with "requires" is a demand on users; any other is an offer.
 *
 * <p>A surface is compatible with a released one if it keeps every element and offer, and makes no
 * new demand in a released element. Two forms of demand may be relaxed: "requires A or B" by more
 * alternatives, and "requires X at most N" (or "at least") by a wider bound.
 */
public final class Surface {
  private static final String REQUIRES = "requires ";
  private static final String OR = " or ";
  private static final String INDENT = "  ";
  private static final Pattern BOUND = Pattern.compile("(.* at (most|least)) (-?[0-9.]+)");

  private final SortedMap<String, SortedSet<String>> elements = new TreeMap<>();

  /** Adds an element, or further facts about it. */
  public Surface add(String element, String... facts) {
    elements.computeIfAbsent(element, absent -> new TreeSet<>()).addAll(List.of(facts));
    return this;
  }

  /** Adds the demand for one of some alternatives. */
  public void require(String element, Collection<String> alternatives) {
    add(element, REQUIRES + String.join(OR, new TreeSet<>(alternatives)));
  }

  public void require(String element, String demand) {
    require(element, List.of(demand));
  }

  public boolean has(String element) {
    return elements.containsKey(element);
  }

  /**
   * Fails if this surface breaks the released one in a file. With {@code -Drewrite} it then
   * replaces the file, so a release cannot accept a break unnoticed.
   */
  public void checkAgainst(Path baseline) throws IOException {
    List<String> breaks = breaksOf(parse(Files.readString(baseline)));
    assertThat(breaks)
        .withFailMessage(
            "Incompatible with the last release (%s; see docs/internals/compatibility.md):%n%s",
            baseline, String.join("\n", breaks))
        .isEmpty();
    if (System.getProperty("rewrite") != null) {
      Files.writeString(baseline, toString());
    }
  }

  /** One message for each incompatible change; empty if there is none. */
  public List<String> breaksOf(Surface released) {
    List<String> breaks = new ArrayList<>();
    released.elements.forEach(
        (element, before) -> {
          Set<String> now = elements.get(element);
          if (now == null) {
            breaks.add(element + " was removed or changed");
            return;
          }
          before.stream()
              .filter(fact -> !fact.startsWith(REQUIRES) && !now.contains(fact))
              .forEach(fact -> breaks.add(element + " lost: " + fact));
          now.stream()
              .filter(fact -> fact.startsWith(REQUIRES))
              .filter(demand -> before.stream().noneMatch(fact -> implies(fact, demand)))
              .forEach(demand -> breaks.add(element + " now " + demand));
        });
    return breaks;
  }

  /** Whether every user who meets a released demand also meets the current one. */
  private static boolean implies(String released, String current) {
    if (!released.startsWith(REQUIRES)) {
      return false;
    }
    Matcher before = BOUND.matcher(released);
    Matcher now = BOUND.matcher(current);
    if (before.matches() && now.matches() && before.group(1).equals(now.group(1))) {
      int order = new BigDecimal(now.group(3)).compareTo(new BigDecimal(before.group(3)));
      return now.group(2).equals("most") ? order >= 0 : order <= 0;
    }
    return alternatives(current).containsAll(alternatives(released));
  }

  private static List<String> alternatives(String demand) {
    return List.of(demand.substring(REQUIRES.length()).split(OR));
  }

  static Surface parse(String text) {
    Surface surface = new Surface();
    String element = null;
    for (String line : text.lines().toList()) {
      if (line.startsWith(INDENT)) {
        surface.add(element, line.substring(INDENT.length()));
      } else {
        element = line;
        surface.add(element);
      }
    }
    return surface;
  }

  /** The text of a baseline: each element on a line, followed by its indented facts, all sorted. */
  @Override
  public String toString() {
    StringBuilder text = new StringBuilder();
    elements.forEach(
        (element, facts) -> {
          text.append(element).append('\n');
          facts.forEach(fact -> text.append(INDENT).append(fact).append('\n'));
        });
    return text.toString();
  }
}
