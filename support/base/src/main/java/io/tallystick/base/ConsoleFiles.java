package io.tallystick.base;

import java.io.IOException;
import java.io.InputStream;
import java.util.HexFormat;
import java.util.Map;
import java.util.Optional;
import java.util.Properties;
import java.util.concurrent.ConcurrentHashMap;
import java.util.regex.Pattern;

/**
 * The web console's files on the class path, and the headers that a server sends with them. Nodes
 * and programs serve the same files, so that their pages look alike. Thread-safe.
 */
public final class ConsoleFiles {
  /** The page at the console's own path. */
  public static final String INDEX = "index.html";

  /**
   * Header fields of every file. The policy only allows scripts, styles and connections of the
   * page's own origin, so that markup in a name or note cannot run.
   */
  public static final Map<String, String> HEADERS =
      Map.of(
          "Content-Security-Policy",
          "default-src 'none'; script-src 'self'; style-src 'self'; img-src 'self' data:;"
              + " connect-src 'self'; base-uri 'none'; form-action 'none'; frame-ancestors 'none'",
          "X-Content-Type-Options",
          "nosniff",
          "Referrer-Policy",
          "no-referrer",
          "Cross-Origin-Resource-Policy",
          "same-origin",
          // Browsers must revalidate each time, so that an old script never uses a newer API after
          // an upgrade.
          "Cache-Control",
          "no-cache");

  private static final String FOLDER = "/io/tallystick/console/";
  private static final String CHARTS = "/META-INF/resources/webjars/uplot/%s/dist/";
  private static final String CHARTS_VERSION =
      "/META-INF/maven/org.webjars.npm/uplot/pom.properties";
  private static final Pattern NAME = Pattern.compile("[a-z][a-z0-9-]{0,31}\\.(html|css|js|svg)");
  private static final Map<String, String> TYPES =
      Map.of(
          "html", "text/html", "css", "text/css", "js", "text/javascript", "svg", "image/svg+xml");

  /** Library files, by the name under which they are served. */
  private final Map<String, String> elsewhere;

  private final Map<String, PageFile> read = new ConcurrentHashMap<>();

  /** Reads each file from the class path on first use. */
  public ConsoleFiles() {
    String charts = CHARTS.formatted(chartsVersion());
    elsewhere =
        Map.of(
            "uplot.js",
            charts + "uPlot.iife.min.js",
            "uplot.css",
            charts + "uPlot.min.css",
            "receipt-check.js",
            "/io/tallystick/transparency/receipt-check.js",
            "receipt-trust.js",
            "/io/tallystick/transparency/receipt-trust.js");
  }

  /**
   * A file.
   *
   * @param type media type, without a charset: all texts are UTF-8
   * @param tag its entity tag, quoted
   * @param bytes its content, which must not be modified
   */
  public record PageFile(String type, String tag, byte[] bytes) {}

  /** The file with this name, such as {@code console.css}; empty if there is none. */
  public Optional<PageFile> find(String name) {
    PageFile known = read.get(name);
    if (known != null) {
      return Optional.of(known);
    }
    if (!NAME.matcher(name).matches()) {
      return Optional.empty();
    }
    Optional<PageFile> found =
        bytes(elsewhere.getOrDefault(name, FOLDER + name)).map(bytes -> file(name, bytes));
    found.ifPresent(file -> read.put(name, file));
    return found;
  }

  private static PageFile file(String name, byte[] bytes) {
    byte[] digest = Digests.sha256().digest(bytes);
    String tag = '"' + HexFormat.of().formatHex(digest, 0, 8) + '"';
    return new PageFile(TYPES.get(name.substring(name.lastIndexOf('.') + 1)), tag, bytes);
  }

  private static String chartsVersion() {
    Properties properties = new Properties();
    try (InputStream in = ConsoleFiles.class.getResourceAsStream(CHARTS_VERSION)) {
      if (in != null) {
        properties.load(in);
      }
    } catch (IOException e) {
      throw unreadable(CHARTS_VERSION, e);
    }
    return properties.getProperty("version", "");
  }

  private static Optional<byte[]> bytes(String resource) {
    try (InputStream in = ConsoleFiles.class.getResourceAsStream(resource)) {
      return in == null ? Optional.empty() : Optional.of(in.readAllBytes());
    } catch (IOException e) {
      throw unreadable(resource, e);
    }
  }

  private static TallystickException unreadable(String resource, IOException problem) {
    return CommonError.RESOURCE_UNREADABLE.error(resource + " cannot be read", problem);
  }
}
