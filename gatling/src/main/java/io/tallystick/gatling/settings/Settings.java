package io.tallystick.gatling.settings;

import java.math.BigDecimal;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.URISyntaxException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.EnumSet;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * Reads and validates a simulation's parameters from system properties.
 *
 * <p>Every method throws an IllegalArgumentException that names the property, its value and the
 * rule.
 */
public final class Settings {
  private static final Pattern ADDRESS = Pattern.compile("([^/\\s]+):([1-9][0-9]{0,4})");
  private static final String URL_RULE = "http://HOST:PORT or https://HOST:PORT, without a path";
  private static final int PORT_MAX = 65_535;

  private final UnaryOperator<String> properties;
  private final SortedMap<String, Parameter> read = new TreeMap<>();

  /**
   * @param properties returns a property's value by name, or null if it is not set
   */
  public Settings(UnaryOperator<String> properties) {
    this.properties = properties;
  }

  /** The properties of this process, as set by {@code -Dname=value}. */
  public static Settings ofSystem() {
    return new Settings(System::getProperty);
  }

  /** All parameters read, by name. */
  public SortedMap<String, Parameter> read() {
    return Collections.unmodifiableSortedMap(read);
  }

  /** A whole number within inclusive bounds. */
  public int whole(String name, int fallback, int min, int max) {
    String rule = String.format(Locale.ROOT, "a whole number from %,d to %,d", min, max);
    return number(name, Integer.toString(fallback), rule, Integer::valueOf, min, max)
        .orElse(fallback);
  }

  /** A decimal number within inclusive bounds. */
  public double decimal(String name, double fallback, double min, double max) {
    String rule = "a number from " + plain(min) + " to " + plain(max);
    return number(name, plain(fallback), rule, text -> new BigDecimal(text).doubleValue(), min, max)
        .orElse(fallback);
  }

  private <T extends Number> Optional<T> number(
      String name, String usual, String rule, Function<String, T> parse, double min, double max) {
    String text = text(name, usual, rule);
    try {
      Optional<T> value = text.isEmpty() ? Optional.empty() : Optional.of(parse.apply(text));
      value
          .map(Number::doubleValue)
          .ifPresent(n -> require(n >= min && n <= max, name, text, rule));
      return value;
    } catch (NumberFormatException e) {
      throw refused(name, text, rule, e);
    }
  }

  /** One of an enum's constants by its name in lower case. */
  public <E extends Enum<E>> E choice(String name, E fallback) {
    EnumSet<E> all = EnumSet.allOf(fallback.getDeclaringClass());
    String names = all.stream().map(Settings::lower).collect(Collectors.joining(", "));
    String text = text(name, lower(fallback), "one of " + names);
    if (text.isEmpty()) {
      return fallback;
    }
    return all.stream()
        .filter(e -> lower(e).equals(text))
        .findFirst()
        .orElseThrow(() -> refused(name, text, "one of " + names, null));
  }

  /** An http or https address without path, query or slash at its end. */
  public URI url(String name, String fallback) {
    String given = text(name, fallback, URL_RULE);
    return parseUrl(name, given.isEmpty() ? fallback : given);
  }

  /** One or more such addresses, separated by commas; a repeated one counts once. */
  public List<URI> urls(String name, String fallback) {
    String given = text(name, fallback, URL_RULE + "; several are separated by commas");
    return Stream.of((given.isEmpty() ? fallback : given).split(",", -1))
        .map(one -> parseUrl(name, one.strip()))
        .distinct()
        .toList();
  }

  private static URI parseUrl(String name, String text) {
    try {
      URI url = new URI(text);
      boolean http = "http".equals(url.getScheme()) || "https".equals(url.getScheme());
      boolean bare = url.getPath() != null && url.getPath().isEmpty() && url.getQuery() == null;
      require(http && bare && url.getHost() != null, name, text, URL_RULE);
      return url;
    } catch (URISyntaxException e) {
      throw refused(name, text, URL_RULE, e);
    }
  }

  /** A {@code HOST:PORT} whose host is known; empty if the parameter is not set. */
  public Optional<InetSocketAddress> address(String name) {
    return parsed(name, "HOST:PORT of a known host", Settings::parseAddress);
  }

  private static Optional<InetSocketAddress> parseAddress(String text) {
    Matcher parts = ADDRESS.matcher(text);
    if (!parts.matches() || Integer.parseInt(parts.group(2)) > PORT_MAX) {
      return Optional.empty();
    }
    return Optional.of(new InetSocketAddress(parts.group(1), Integer.parseInt(parts.group(2))))
        .filter(address -> !address.isUnresolved());
  }

  /** An existing file; empty if the parameter is not set. */
  public Optional<Path> file(String name) {
    return parsed(
        name,
        "a file that exists",
        text -> Optional.of(Path.of(text)).filter(Files::isRegularFile));
  }

  /** An existing folder; empty if the parameter is not set. */
  public Optional<Path> folder(String name) {
    return parsed(
        name,
        "a folder that exists",
        text -> Optional.of(Path.of(text)).filter(Files::isDirectory));
  }

  /**
   * A value in another form; empty if the parameter is not set.
   *
   * @param parse returns empty if the text is invalid
   */
  public <T> Optional<T> parsed(String name, String rule, Function<String, Optional<T>> parse) {
    String text = text(name, "", rule);
    if (text.isEmpty()) {
      return Optional.empty();
    }
    Optional<T> value = parse.apply(text);
    require(value.isPresent(), name, text, rule);
    return value;
  }

  /** Refuses parameters that have no effect beside {@code name}. */
  public void refuseBeside(String name, String... others) {
    for (String other : others) {
      String text = properties.apply(other);
      if (text != null && !text.isBlank()) {
        throw new IllegalArgumentException(
            "-D" + other + "=" + text + ": cannot be combined with -D" + name);
      }
    }
  }

  /** A fixed number of hexadecimal digits, in lower case; empty if the parameter is not set. */
  public Optional<String> hex(String name, int digits) {
    String rule = digits + " hex digits";
    String text = text(name, "", rule);
    require(text.matches("([0-9a-f]{" + digits + "})?"), name, text, rule);
    return text.isEmpty() ? Optional.empty() : Optional.of(text);
  }

  /** The value of a property, or empty if it is not set. Records that it was read. */
  private String text(String name, String usual, String rule) {
    String given = properties.apply(name);
    String text = given == null ? "" : given.strip();
    read.put(name, new Parameter(name, usual, rule, text.isEmpty() ? usual : text));
    return text;
  }

  private static String lower(Enum<?> constant) {
    return constant.name().toLowerCase(Locale.ROOT);
  }

  private static String plain(double value) {
    return BigDecimal.valueOf(value).stripTrailingZeros().toPlainString();
  }

  private static void require(boolean holds, String name, String text, String rule) {
    if (!holds) {
      throw refused(name, text, rule, null);
    }
  }

  private static IllegalArgumentException refused(
      String name, String text, String rule, Exception cause) {
    return new IllegalArgumentException("-D" + name + "=" + text + ": must be " + rule, cause);
  }
}
