package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/**
 * Each claim of the security page about members is in security-claims.txt, with tests that exist.
 */
final class SecurityClaimsTest {
  private static final Path ROOT = Path.of("..");
  private static final Path MAPPING =
      Path.of("src/test/resources/io/tallystick/architecture/security-claims.txt");
  private static final Pattern SECTION =
      Pattern.compile("(?ms)^## What a member can cause$(.*?)^## ");

  /** An item that begins with can or cannot, or a table's row that is not its header. */
  private static final Pattern CLAIM =
      Pattern.compile("(?m)^- (can(?:not)?\\b.*)|^\\| (.*+)(?!\\n\\|-)");

  @Test
  void thePageAndTheMappingHaveTheSameClaims() throws IOException {
    List<String> claims = claims();
    List<String> mapped = List.copyOf(mapping().keySet());

    assertThat(claims).hasSizeGreaterThan(30);
    assertThat(claims)
        .filteredOn(claim -> mapped.stream().noneMatch(claim::startsWith))
        .as("name the tests of these claims in %s", MAPPING)
        .isEmpty();
    assertThat(mapped)
        .filteredOn(words -> claims.stream().filter(claim -> claim.startsWith(words)).count() != 1)
        .as("these lines of %s do not begin exactly one claim", MAPPING)
        .isEmpty();
  }

  @Test
  void everyPromiseHasTestsThatExist() throws IOException {
    List<Path> classes = new ArrayList<>();
    for (Path module : PagesTest.modules()) {
      if (Files.isDirectory(module.resolve("src/test"))) {
        try (Stream<Path> files = Files.walk(module.resolve("src/test"))) {
          files.forEach(classes::add);
        }
      }
    }
    List<String> missing = new ArrayList<>();
    for (Map.Entry<String, List<String>> claim : mapping().entrySet()) {
      if (claim.getKey().startsWith("cannot") && claim.getValue().isEmpty()) {
        missing.add("a test of: " + claim.getKey());
      }
      for (String test : claim.getValue()) {
        if (!exists(test, classes)) {
          missing.add(test);
        }
      }
    }
    assertThat(missing).isEmpty();
  }

  private static boolean exists(String test, List<Path> classes) throws IOException {
    String[] name = test.split("\\.", 2);
    for (Path file : classes) {
      if (file.endsWith(name[0] + ".java")
          && Files.readString(file).contains("void " + name[1] + "(")) {
        return true;
      }
    }
    return false;
  }

  private static List<String> claims() throws IOException {
    String page = Files.readString(ROOT.resolve("docs/operate/security/access.md"));
    String section = SECTION.matcher(page).results().findFirst().orElseThrow().group(1);
    String plain =
        section.replace("\n  ", " ").replace("**", "").replaceAll("\\[([^]]*)]\\([^)]*\\)", "$1");
    return CLAIM
        .matcher(plain)
        .results()
        .map(claim -> claim.group(claim.group(1) == null ? 2 : 1))
        .toList();
  }

  /** The tests of each claim, which stand indented below it. */
  private static Map<String, List<String>> mapping() throws IOException {
    Map<String, List<String>> mapping = new LinkedHashMap<>();
    List<String> tests = new ArrayList<>();
    for (String line : Files.readAllLines(MAPPING)) {
      if (line.startsWith(" ")) {
        tests.add(line.strip());
      } else if (!line.isEmpty() && !line.startsWith("#")) {
        tests = new ArrayList<>();
        mapping.put(line, tests);
      }
    }
    return mapping;
  }
}
