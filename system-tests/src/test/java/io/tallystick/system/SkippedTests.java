package io.tallystick.system;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import javax.xml.parsers.DocumentBuilder;
import javax.xml.parsers.DocumentBuilderFactory;
import javax.xml.parsers.ParserConfigurationException;
import org.w3c.dom.Element;
import org.w3c.dom.NodeList;
import org.xml.sax.SAXException;

/**
 * Lists the tests that a run skipped, by reason. It runs as a source file, so it uses only the JDK.
 */
public final class SkippedTests {
  private SkippedTests() {}

  /** Arguments: the checkout, and the instant at which the run began. */
  public static void main(String[] arguments) throws Exception {
    lines(Path.of(arguments[0]), Instant.parse(arguments[1])).forEach(System.out::println);
  }

  static List<String> lines(Path root, Instant since)
      throws IOException, ParserConfigurationException, SAXException {
    DocumentBuilder parser = DocumentBuilderFactory.newInstance().newDocumentBuilder();
    Map<String, Map<String, Integer>> classesByReason = new TreeMap<>();
    for (Path report : reports(root, since)) {
      NodeList skips = parser.parse(report.toFile()).getElementsByTagName("skipped");
      for (int i = 0; i < skips.getLength(); i++) {
        Element skip = (Element) skips.item(i);
        String test = ((Element) skip.getParentNode()).getAttribute("classname");
        classesByReason
            .computeIfAbsent(reason(skip), unused -> new TreeMap<>())
            .merge(test.substring(test.lastIndexOf('.') + 1), 1, Integer::sum);
      }
    }
    List<String> lines = new ArrayList<>();
    lines.add(classesByReason.isEmpty() ? "No test was skipped." : "Skipped tests:");
    classesByReason.forEach(
        (reason, classes) ->
            lines.add(
                classes.entrySet().stream()
                    .map(one -> one.getKey() + " (" + one.getValue() + ")")
                    .collect(Collectors.joining(", ", "  " + reason + ": ", ""))));
    return lines;
  }

  /** The folders that may be modules. Only those of FX are three levels deep. */
  public static List<Path> moduleFolders(Path root) throws IOException {
    try (Stream<Path> upper = Files.walk(root, 2);
        Stream<Path> ofFx = Files.list(root.resolve("programs/fx"))) {
      return Stream.concat(upper, ofFx).toList();
    }
  }

  /** Does not walk through {@code target}, where an ending Cassandra removes its files. */
  private static List<Path> reports(Path root, Instant since) throws IOException {
    List<Path> reports = new ArrayList<>();
    for (Path module : moduleFolders(root)) {
      Path folder = module.resolve("target/surefire-reports");
      if (Files.isDirectory(folder)) {
        try (DirectoryStream<Path> files = Files.newDirectoryStream(folder, "TEST-*.xml")) {
          for (Path file : files) {
            if (!Files.getLastModifiedTime(file).toInstant().isBefore(since)) {
              reports.add(file);
            }
          }
        }
      }
    }
    return reports;
  }

  /** Surefire writes a condition's reason as an attribute, and an assumption's as a stack trace. */
  private static String reason(Element skip) {
    String text = skip.getAttribute("message") + skip.getTextContent();
    return text.lines()
        .findFirst()
        .orElse("no reason given")
        .replaceFirst("^(\\S+Exception: )?(Assumption failed: )?(skipped: )?", "");
  }
}
