package io.tallystick.fx.trades.book;

import io.tallystick.base.Checks;
import io.tallystick.fx.trades.error.TradeError;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.function.Predicate;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

/**
 * What the desk does with each field of a message format: it reads the field, knows it to be
 * harmless, or refuses some of its values. A field without a row is ignored. Immutable.
 *
 * <p>A table is a resource with sections of rows. A row has a field, its name, and a condition:
 *
 * <pre>
 * [read]
 * 32   LastQty
 * [harmless]
 * 58   Text
 * [CODE] the remedy, for the refusal of any row below
 * 854  QtyType       only 0       the accepted values; with none listed, the field must be empty
 * 452  PartyRole     only 1..13   a range of whole numbers
 * 828  TrdType       not ^3$      a regular expression that finds the refused values
 * </pre>
 *
 * <p>{@code [CODE NEW]} limits a section to one {@link Action}. A section's refusals are
 * {@linkplain TradeMessage#objection objections}, unless its heading ends with {@code always}.
 */
public final class FieldTable {
  private static final Pattern HEADING =
      Pattern.compile("\\[([a-z_]+)(?: ([A-Z]+))?( always)?] ?(.*)");
  private static final Pattern ROW = Pattern.compile("(\\w+) +(\\w+)(?: +(only|not) *(.*))?");
  private static final Pattern RANGE = Pattern.compile("([0-9]+)\\.\\.([0-9]+)");
  private static final Pattern WHOLE_NUMBER = Pattern.compile("[0-9]{1,9}");
  private static final Pattern NUMBER = Pattern.compile("[0-9]{1,20}(\\.[0-9]{0,20})?");

  /** One occurrence of a field in a message. */
  public record Field(String tag, String value) {}

  /** A refused value, with the code and the remedy of its section. */
  public record Finding(Field field, String code, String remedy) {}

  /** Where a field stands in the table: under {@code read}, {@code harmless} or a code. */
  public record Row(String tag, String name, String section) {}

  private record Section(String code, Optional<Action> action, boolean isAlways, String remedy) {}

  private record Rule(
      int order, String tag, Section section, Predicate<String> refuses, String remedy) {}

  private final List<Row> rows = new ArrayList<>();
  private final Map<String, List<Rule>> rules;

  /** Reads the resource {@code fields.txt} in the package of a class. */
  public FieldTable(Class<?> owner) {
    List<Rule> all = new ArrayList<>();
    Section section = new Section("", Optional.empty(), false, "");
    for (String line : lines(owner)) {
      Matcher heading = HEADING.matcher(line);
      if (heading.matches()) {
        Optional<Action> action = Optional.ofNullable(heading.group(2)).map(Action::valueOf);
        section = new Section(heading.group(1), action, heading.group(3) != null, heading.group(4));
        continue;
      }
      Matcher row = ROW.matcher(line);
      Checks.that(
          row.matches() && (row.group(3) == null) == section.remedy.isEmpty(),
          "a row has a condition if, and only if, its section has a remedy");
      rows.add(new Row(row.group(1), row.group(2), section.code));
      if (row.group(3) != null) {
        all.add(rule(all.size(), section, row));
      }
    }
    this.rules = all.stream().collect(Collectors.groupingBy(Rule::tag));
  }

  private static List<String> lines(Class<?> owner) {
    try (InputStream in = owner.getResourceAsStream("fields.txt")) {
      return new String(in.readAllBytes(), StandardCharsets.UTF_8)
          .lines()
          .filter(line -> !line.isEmpty() && !line.startsWith("#"))
          .toList();
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private static Rule rule(int order, Section section, Matcher row) {
    String tag = row.group(1);
    String condition = row.group(4);
    if (row.group(3).equals("not")) {
      Pattern refused = Pattern.compile(condition, Pattern.MULTILINE | Pattern.CASE_INSENSITIVE);
      return new Rule(order, tag, section, refused.asPredicate(), section.remedy);
    }
    List<String> accepted = List.of(condition.split(" "));
    return new Rule(
        order,
        tag,
        section,
        value -> !value.isEmpty() && !isAmong(normalised(value), accepted),
        section.remedy
            + (condition.isEmpty() ? "" : "; accepted here: " + String.join(", ", accepted)));
  }

  private static boolean isAmong(String value, List<String> accepted) {
    if (accepted.contains(value)) {
      return !RANGE.matcher(value).matches();
    }
    return WHOLE_NUMBER.matcher(value).matches()
        && accepted.stream()
            .map(RANGE::matcher)
            .filter(Matcher::matches)
            .anyMatch(
                range ->
                    Integer.parseInt(range.group(1)) <= Integer.parseInt(value)
                        && Integer.parseInt(value) <= Integer.parseInt(range.group(2)));
  }

  /** {@code Spot} is {@code SPOT}, and {@code 1.00} is {@code 1}. */
  private static String normalised(String value) {
    return NUMBER.matcher(value).matches()
        ? new BigDecimal(value).stripTrailingZeros().toPlainString()
        : value.toUpperCase(Locale.ROOT);
  }

  public List<Row> rows() {
    return List.copyOf(rows);
  }

  /** The first row of the sections marked {@code always} that refuses a message. */
  public Optional<Finding> refusal(List<Field> message, Action action) {
    return first(message, action, /* isAlways= */ true);
  }

  /** The first row of the other sections that does. */
  public Optional<Finding> objection(List<Field> message, Action action) {
    return first(message, action, /* isAlways= */ false);
  }

  /** Whether the objection to a field is that its trade settles outside the desk. */
  public boolean isSettledElsewhere(Field field) {
    return objection(List.of(field), Action.NEW)
        .filter(found -> found.code.equals(TradeError.SETTLED_ELSEWHERE.code()))
        .isPresent();
  }

  private Optional<Finding> first(List<Field> message, Action action, boolean isAlways) {
    Optional<Finding> first = Optional.empty();
    int order = Integer.MAX_VALUE;
    for (Field field : message) {
      for (Rule rule : rules.getOrDefault(field.tag, List.of())) {
        if (rule.order < order
            && rule.section.isAlways == isAlways
            && rule.section.action.orElse(action) == action
            && rule.refuses.test(field.value)) {
          order = rule.order;
          first = Optional.of(new Finding(field, rule.section.code, rule.remedy));
        }
      }
    }
    return first;
  }
}
