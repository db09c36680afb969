package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;

/** The manual's pages are indexed, their links lead somewhere, and their names are current. */
class PagesTest {
  private static final Path ROOT = Path.of("..");
  private static final Pattern CODE = Pattern.compile("(?ms)^```.*?^```");
  private static final Pattern LINK = Pattern.compile("]\\(([^)#\\s]*)#?([^)\\s]*)\\)");
  private static final Pattern MODULE_OR_TEST =
      Pattern.compile("`((?:engine|programs|support)/(?:fx/)?[a-z-]+|[A-Z]\\w+Test)`");
  private static final Pattern HEADING = Pattern.compile("(?m)^#+ (.+)$");

  private static final Pattern MENTION = Pattern.compile("\\b(docs/[\\w./-]+\\.md)#?([\\w-]*)");
  private static final Path DOCS = ROOT.resolve("docs");
  private static final String INDEX = "README.md";

  private static final Pattern RELEASE_COMMIT =
      Pattern.compile("\\b(e23e52d|6c003f9|b8628f6|77c28c7)");

  static List<Path> pages() throws IOException {
    List<Path> pages = new ArrayList<>(List.of(ROOT.resolve("README.md")));
    pages.add(ROOT.resolve("CONTRIBUTING.md"));
    pages.add(ROOT.resolve("CHANGELOG.md"));
    pages.add(ROOT.resolve("SECURITY.md"));
    pages.add(ROOT.resolve("load-tests/README.md"));
    pages.add(ROOT.resolve("examples/README.md"));
    pages.add(ROOT.resolve("gatling/README.md"));
    try (Stream<Path> docs = Files.walk(DOCS)) {
      docs.filter(file -> file.toString().endsWith(".md")).forEach(pages::add);
    }
    return pages;
  }

  /** The code and the resources of the product. */
  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : modules()) {
      if (Files.isDirectory(module.resolve("src/main"))) {
        try (Stream<Path> files = Files.walk(module.resolve("src/main"))) {
          files.filter(Files::isRegularFile).forEach(sources::add);
        }
      }
    }
    return sources;
  }

  @Test
  void everyLinkLeadsToAFileAndAHeading() throws IOException {
    List<String> broken = new ArrayList<>();
    int links = 0;
    for (Path page : pages()) {
      Matcher link = LINK.matcher(text(page));
      while (link.find()) {
        links++;
        if (!leads(page, link.group(1), link.group(2))) {
          broken.add(ROOT.relativize(page) + ": " + link.group());
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(links).isGreaterThan(100);
  }

  @Test
  void everyPageThatAMessageAnAlertOrACommentNamesExists() throws IOException {
    List<String> broken = new ArrayList<>();
    int mentions = 0;
    for (Path source : sources()) {
      Matcher mention = MENTION.matcher(Files.readString(source, StandardCharsets.ISO_8859_1));
      while (mention.find()) {
        mentions++;
        if (!leads(DOCS, mention.group(1), mention.group(2))) {
          broken.add(ROOT.relativize(source) + ": " + mention.group());
        }
      }
    }
    assertThat(broken).isEmpty();
    assertThat(mentions).isGreaterThan(100);
  }

  @Test
  void everyAlertLinksToItsEntry() throws IOException {
    String entries = Files.readString(DOCS.resolve("operate/troubleshooting.md"));
    Path rules = ROOT.resolve("cluster-config/src/main/resources/prometheus-alerts.yml");
    assertThat(Stream.of(Files.readString(rules).split("- alert: ")).skip(1))
        .hasSizeGreaterThan(50)
        .allSatisfy(
            alert -> {
              assertThat(alert).contains("runbook_url: docs/operate/troubleshooting.md#");
              assertThat(entries).contains("`" + alert.lines().findFirst().orElseThrow() + "`");
            });
  }

  /** The site's navigation follows these links. */
  @Test
  void everyPageIsInTheIndexOfItsFolder() throws IOException {
    List<Path> unlisted = new ArrayList<>();
    for (Path page : pages()) {
      Path folder = (page.endsWith(INDEX) ? page.getParent() : page).getParent();
      if (folder != null && folder.startsWith(DOCS)) {
        String link = "](" + folder.relativize(page).toString().replace('\\', '/');
        if (!text(folder.resolve(INDEX)).contains(link)) {
          unlisted.add(page);
        }
      }
    }
    assertThat(unlisted).as("link these pages in their folder's %s", INDEX).isEmpty();
  }

  @Test
  void onlyTheUpgradeGuideAndTheChangelogNameTheCommitsOfReleases() throws IOException {
    Path upgrade = DOCS.resolve("operate/upgrade/README.md");
    List<Path> naming = new ArrayList<>();
    for (Path page : pages()) {
      if (RELEASE_COMMIT.matcher(Files.readString(page)).find()) {
        naming.add(page);
      }
    }
    assertThat(naming).contains(upgrade).isSubsetOf(upgrade, ROOT.resolve("CHANGELOG.md"));
  }

  @Test
  void everyModuleAndTestClassOnAPageExists() throws IOException {
    Set<String> known = new HashSet<>();
    for (Path module : modules()) {
      known.add(ROOT.relativize(module).toString().replace('\\', '/'));
      if (Files.isDirectory(module.resolve("src/test"))) {
        try (Stream<Path> files = Files.walk(module.resolve("src/test"))) {
          files.forEach(file -> known.add(file.getFileName().toString().replace(".java", "")));
        }
      }
    }
    List<String> named = new ArrayList<>();
    for (Path page : pages()) {
      MODULE_OR_TEST.matcher(text(page)).results().forEach(found -> named.add(found.group(1)));
    }
    assertThat(named).hasSizeGreaterThan(50).filteredOn(name -> !known.contains(name)).isEmpty();
  }

  /** An example has a pom of its own, but is no module. */
  static List<Path> modules() throws IOException {
    return modules(ROOT);
  }

  private static List<Path> modules(Path folder) throws IOException {
    List<Path> all = new ArrayList<>(List.of(folder.normalize()));
    Matcher listed =
        Pattern.compile("<module>(.+?)</module>")
            .matcher(Files.readString(folder.resolve("pom.xml")));
    while (listed.find()) {
      all.addAll(modules(folder.resolve(listed.group(1))));
    }
    return all;
  }

  private static boolean leads(Path page, String file, String heading) throws IOException {
    if (file.matches("https?:.*")) {
      return true;
    }
    Path target = file.isEmpty() ? page : page.resolveSibling(file);
    return Files.exists(target) && (heading.isEmpty() || headings(target).contains(heading));
  }

  /** A page without its code blocks. */
  private static String text(Path page) throws IOException {
    return CODE.matcher(Files.readString(page)).replaceAll("");
  }

  /** The anchors that GitHub creates for a page's headings. */
  private static List<String> headings(Path page) throws IOException {
    return HEADING
        .matcher(text(page))
        .results()
        .map(found -> found.group(1).toLowerCase(Locale.ROOT).strip())
        .map(found -> found.replaceAll("[^\\p{L}\\p{N}_\\- ]", "").replace(' ', '-'))
        .toList();
  }
}
