package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.FileVisitResult;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.SimpleFileVisitor;
import java.nio.file.attribute.BasicFileAttributes;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Finds unused code and options in the sources of all modules: production classes that only tests
 * use, options that no page or test mentions, and options in pages that do not exist.
 *
 * <p>A class counts as used if the code of another used class contains its name. Two classes with
 * the same name count as one, so the check may miss an unused class but never reports a used one.
 */
@Tag("ci")
class NothingDeadTest {
  private static final Path ROOT = Path.of("..");
  private static final String MAIN = "/src/main/java/";

  /** Literals are matched too, since they may contain the start of a comment. */
  private static final Pattern LITERAL_OR_COMMENT =
      Pattern.compile("\"(?:\\\\.|[^\"\\\\\\n])*+\"|'(?:\\\\.|[^'\\\\])++'|//.*|/\\*(?s:.*?)\\*/");

  private static final Pattern TYPE = Pattern.compile("\\b[A-Z]\\w*+");
  private static final Pattern QUALIFIED = Pattern.compile("io\\.tallystick\\.[a-z.]*([A-Z]\\w*+)");

  /** Started by the JVM, JMH, Gatling, JUnit or Spring rather than by other classes. */
  private static final Pattern STARTED =
      Pattern.compile(
          "static void main\\(|@Benchmark|extends \\w*Simulation\\b|implements .*ParameterResolver"
              + "|@RestController");

  /** Public classes for users of the client, Gatling's simulations, and support for tests. */
  private static final List<String> REACHED_FROM_OUTSIDE =
      List.of(
          "clients/java/",
          "gatling" + MAIN + "io/tallystick/gatling/",
          "programs/nostro" + MAIN + "io/tallystick/nostro/simulator/",
          "programs/common" + MAIN + "io/tallystick/program/console/");

  private static final Pattern OPTION =
      Pattern.compile("@Option\\(((?:[^()\"]|\"(?:\\\\.|[^\"\\\\])*+\"|\\([^()]*+\\))*+)\\)");
  private static final Pattern NAMES = Pattern.compile("names = (\\{[^}]*+}|\"[^\"]*+\")");
  private static final Pattern NAME = Pattern.compile("(?<![\\w-])--[a-z][\\w-]*+");

  /** An option of a script in Python. */
  private static final Pattern SCRIPT_OPTION =
      Pattern.compile("add_argument\\('(--[a-z][\\w-]*+)'");

  private static final Set<String> OF_STRACE = Set.of("--seccomp-bpf");

  /** Options of curl in examples. */
  private static final Set<String> OF_CURL =
      Set.of(
          "--cacert",
          "--cert",
          "--data-binary",
          "--max-time",
          "--retry",
          "--retry-all-errors",
          "--retry-delay");

  private static final Set<String> OF_KUBECTL = Set.of("--cascade");
  private static final Set<String> OF_SYSTEMCTL = Set.of("--now", "--signal");
  private static final Set<String> OF_USERADD =
      Set.of("--gid", "--home-dir", "--shell", "--system", "--uid");
  private static final Set<String> OF_SHA256SUM = Set.of("--check", "--ignore-missing");
  private static final Set<String> OF_CI_RUN = Set.of("--keep-going");

  /** Production code without comments, by path. */
  private static final Map<String, String> CODE = new HashMap<>();

  /** Classes that configuration, scripts or build files mention. */
  private static final Set<String> CONFIGURED = new HashSet<>();

  private static final Set<String> OF_SCRIPTS = new HashSet<>();

  /** Options that tests and transcripts mention. */
  private static final Set<String> TESTED = new HashSet<>();

  @BeforeAll
  static void readSources() throws IOException {
    Files.walkFileTree(
        ROOT,
        new SimpleFileVisitor<>() {
          @Override
          public FileVisitResult preVisitDirectory(Path folder, BasicFileAttributes attributes) {
            String name = folder.getFileName().toString();
            boolean skip =
                Set.of("target", "data", "node_modules").contains(name) || name.matches("\\.\\w.*");
            return skip ? FileVisitResult.SKIP_SUBTREE : FileVisitResult.CONTINUE;
          }

          @Override
          public FileVisitResult visitFile(Path file, BasicFileAttributes attributes)
              throws IOException {
            read(ROOT.relativize(file).toString().replace('\\', '/'), file, attributes.size());
            return FileVisitResult.CONTINUE;
          }
        });
    assertThat(CODE).hasSizeGreaterThan(1_000);
  }

  private static void read(String path, Path file, long bytes) throws IOException {
    if (path.contains("/test/")) {
      if (path.endsWith(".java") || path.contains("/transcripts/")) {
        NAME.matcher(Files.readString(file)).results().forEach(name -> TESTED.add(name.group()));
      }
    } else if (path.endsWith(".java")) {
      if (path.contains(MAIN) && !path.endsWith("-info.java")) {
        CODE.put(path, withoutComments(Files.readString(file)));
      }
    } else if (!path.endsWith(".md") && bytes < 1 << 20) {
      String text = new String(Files.readAllBytes(file), StandardCharsets.UTF_8);
      QUALIFIED.matcher(text).results().forEach(found -> CONFIGURED.add(found.group(1)));
      SCRIPT_OPTION.matcher(text).results().forEach(found -> OF_SCRIPTS.add(found.group(1)));
    }
  }

  private static String withoutComments(String source) {
    return LITERAL_OR_COMMENT
        .matcher(source)
        .replaceAll(
            found -> found.group().startsWith("/") ? " " : Matcher.quoteReplacement(found.group()));
  }

  private static String className(String path) {
    return path.substring(path.lastIndexOf('/') + 1, path.length() - ".java".length());
  }

  private static boolean isStarted(String path, String code) {
    return CONFIGURED.contains(className(path))
        || REACHED_FROM_OUTSIDE.stream().anyMatch(path::startsWith)
        || STARTED.matcher(code).find();
  }

  @Test
  void everyClassIsUsedByMoreThanTests() {
    Map<String, List<String>> byName = new HashMap<>();
    Deque<String> toRead = new ArrayDeque<>();
    Set<String> unused = new TreeSet<>(CODE.keySet());
    CODE.forEach(
        (path, code) -> {
          byName.computeIfAbsent(className(path), name -> new ArrayList<>()).add(path);
          if (isStarted(path, code)) {
            toRead.add(path);
          }
        });
    unused.removeAll(toRead);
    while (!toRead.isEmpty()) {
      TYPE.matcher(CODE.get(toRead.remove()))
          .results()
          .flatMap(found -> byName.getOrDefault(found.group(), List.of()).stream())
          .filter(unused::remove)
          .forEach(toRead::add);
    }
    assertThat(unused).as("delete these classes, or move them to the tests").isEmpty();
  }

  /** Names of options by whether users see them in the help. */
  private static Set<String> options(boolean hidden) {
    Set<String> names = new TreeSet<>();
    for (String code : CODE.values()) {
      Matcher option = OPTION.matcher(code);
      while (option.find()) {
        Matcher declared = NAMES.matcher(option.group(1));
        if (declared.find() && option.group(1).contains("hidden = true") == hidden) {
          NAME.matcher(declared.group(1)).results().forEach(name -> names.add(name.group()));
        }
      }
    }
    return names;
  }

  /** Options on all pages but the command reference, which repeats the help. */
  private static Set<String> onPages() throws IOException {
    Set<String> names = new TreeSet<>();
    for (Path page : PagesTest.pages()) {
      // The changelog names the removed options too.
      if (!page.endsWith("commands.md") && !page.endsWith("CHANGELOG.md")) {
        NAME.matcher(Files.readString(page)).results().forEach(name -> names.add(name.group()));
      }
    }
    return names;
  }

  @Test
  void everyOptionIsOnAPageOrInATest() throws IOException {
    Set<String> missing = options(false);
    assertThat(missing).hasSizeGreaterThan(100);
    missing.removeAll(onPages());
    missing.removeAll(TESTED);
    assertThat(missing).as("describe or test these options, or delete them").isEmpty();
  }

  @Test
  void everyOptionOnAPageExists() throws IOException {
    Set<String> unknown = onPages();
    unknown.removeAll(options(false));
    unknown.removeAll(options(true));
    unknown.removeAll(OF_SCRIPTS);
    unknown.removeAll(OF_CURL);
    unknown.removeAll(OF_STRACE);
    unknown.removeAll(OF_KUBECTL);
    unknown.removeAll(OF_SYSTEMCTL);
    unknown.removeAll(OF_USERADD);
    unknown.removeAll(OF_SHA256SUM);
    unknown.removeAll(OF_CI_RUN);
    assertThat(unknown).as("pages mention options that do not exist").isEmpty();
  }
}
