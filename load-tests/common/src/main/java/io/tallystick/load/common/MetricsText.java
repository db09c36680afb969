package io.tallystick.load.common;

import java.util.List;
import java.util.Optional;
import java.util.OptionalDouble;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** The series of one response of {@code /metrics}, in Prometheus' text format. */
public final class MetricsText {
  /** Possessive, so that a long line needs no stack. Infinite values and NaN do not match. */
  private static final Pattern SERIES =
      Pattern.compile(
          "(?<name>[a-zA-Z_:][\\w:]*+)(?<labels>\\{(?:[^\"}]++|\"(?:[^\"\\\\]++|\\\\.)*+\")*+})?"
              + " ++(?<value>-?\\d++(?:\\.\\d++)?(?:[eE][-+]?\\d++)?)(?: ++-?\\d++)? *+");

  private static final Pattern LABEL = Pattern.compile("(\\w++)=\"((?:[^\"\\\\]++|\\\\.)*+)\"");

  private record Series(String name, String labels, double value) {
    Optional<String> label(String key) {
      return LABEL
          .matcher(labels)
          .results()
          .filter(found -> found.group(1).equals(key))
          .map(found -> found.group(2).replaceAll("\\\\([\"\\\\])", "$1"))
          .findFirst();
    }
  }

  private final List<Series> series;

  /** Skips comments, and series without a finite value. */
  public MetricsText(String text) {
    series =
        text.lines()
            .map(SERIES::matcher)
            .filter(Matcher::matches)
            .map(MetricsText::series)
            .toList();
  }

  private static Series series(Matcher line) {
    String labels = line.group("labels");
    return new Series(
        line.group("name"), labels == null ? "" : labels, Double.parseDouble(line.group("value")));
  }

  /** The sum of all series of a metric; empty if there is none. */
  public OptionalDouble sum(String name) {
    return named(name).mapToDouble(Series::value).reduce(Double::sum);
  }

  /** The sum of a metric's series with a label's value; empty if there is none. */
  public OptionalDouble sum(String name, String key, String value) {
    return named(name)
        .filter(one -> one.label(key).equals(Optional.of(value)))
        .mapToDouble(Series::value)
        .reduce(Double::sum);
  }

  /** A label of a metric's first series; empty if it is absent or blank. */
  public Optional<String> label(String name, String key) {
    return named(name).findFirst().flatMap(one -> one.label(key)).filter(text -> !text.isBlank());
  }

  private Stream<Series> named(String name) {
    return series.stream().filter(one -> one.name().equals(name));
  }
}
