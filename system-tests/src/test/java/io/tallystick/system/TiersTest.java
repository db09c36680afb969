package io.tallystick.system;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * Every test belongs to exactly one tier: {@code verify}, {@code ci}, or a part of {@code
 * .ci/release}. A test without a tag is in the first, but a system test must name its tier.
 */
@Tag("verify")
class TiersTest {
  private static final Pattern TEST =
      Pattern.compile(
          "(?m)^ +@(Test|ParameterizedTest|RepeatedTest|TestFactory|Property|Example)\\b");
  private static final Pattern PROPERTY = Pattern.compile("(?m)^ +@(Property|Example)\\b");
  private static final Pattern CLASS_TAG = Pattern.compile("(?m)^@Tag\\(\"?(.*?)\"?\\)");
  private static final Pattern METHOD_TAG = Pattern.compile("(?m)^ +@Tag\\(\"?(.*?)\"?\\)");
  private static final Pattern ABSTRACT = Pattern.compile("(?m)^(public )?abstract class ");

  /** No tier: such a test runs alone in its own. */
  private static final String ALONE = "elections";

  @Test
  void everyTestHasExactlyOneTier(@TempDir Path folder) throws IOException {
    List<String> tiers = new ArrayList<>(List.of("verify", "ci"));
    try (Running release =
        Launcher.in(folder).startProgram(Launcher.ROOT.resolve(".ci/release"), "--list")) {
      tiers.addAll(release.awaitEnd().ok().out().lines().toList());
    }
    List<Path> sources = testSources();
    List<String> problems = new ArrayList<>();
    for (Path source : sources) {
      String name = Launcher.ROOT.relativize(source).toString();
      String problem = problem(name, Files.readString(source), tiers);
      if (!problem.isEmpty()) {
        problems.add(name + ": " + problem);
      }
    }

    assertThat(sources).hasSizeGreaterThan(500);
    assertThat(problems).as("the tiers are %s", tiers).isEmpty();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # file                      | class     | method    | kind     | problem
          cli/ATest.java              |           |           | Test     | ''
          cli/ATest.java              |           | ci        | Test     | ''
          cli/ABenchmark.java         |           |           | Test     | ''
          system-tests/src/ATest.java | ci        | elections | Test     | ''
          system-tests/src/ATest.java |           |           | Test     | names no tier
          system-tests/src/ATest.java | elections |           | Test     | names no tier
          system-tests/src/ATest.java | verify    | ci        | Test     | is in two tiers
          cli/ATest.java              | nightly   |           | Test     | no tier runs the tag nightly
          cli/AChecks.java            |           |           | Test     | never runs, since its name does not end in Test
          cli/ATest.java              | ci        |           | Property | jqwik ignores this tag
          """)
  void theCheckFindsEachMistake(
      String file, String classTag, String methodTag, String kind, String problem) {
    String source =
        "%s%nclass A {%n  %s%n  @%s%n  void a() {}%n}"
            .formatted(annotation(classTag), annotation(methodTag), kind);

    assertThat(problem(file, source, List.of("verify", "ci"))).isEqualTo(problem);
  }

  private static String annotation(String tag) {
    return tag == null ? "" : "@Tag(\"" + tag + "\")";
  }

  /** Empty if there is none. */
  private static String problem(String file, String source, List<String> tiers) {
    if (!file.endsWith("Test.java")) {
      boolean runsOtherwise = file.endsWith("Benchmark.java") || ABSTRACT.matcher(source).find();
      return runsOtherwise || !TEST.matcher(source).find()
          ? ""
          : "never runs, since its name does not end in Test";
    }
    List<String> ofClass = tags(CLASS_TAG, source);
    List<String> all = Stream.concat(ofClass.stream(), tags(METHOD_TAG, source).stream()).toList();
    for (String tag : all) {
      if (!tiers.contains(tag)) {
        return "no tier runs the tag " + tag;
      }
    }
    if (ofClass.isEmpty()) {
      return file.matches("system-tests/(src|generated-client)/.*") ? "names no tier" : "";
    }
    if (all.size() > 1) {
      return "is in two tiers";
    }
    return PROPERTY.matcher(source).find() ? "jqwik ignores this tag" : "";
  }

  private static List<String> tags(Pattern pattern, String source) {
    return pattern
        .matcher(source)
        .results()
        .map(match -> match.group(1))
        .filter(tag -> !tag.equals(ALONE))
        .toList();
  }

  /** Does not walk through {@code target}, where other tests create and remove files. */
  private static List<Path> testSources() throws IOException {
    List<Path> sources = new ArrayList<>();
    for (Path module : SkippedTests.moduleFolders(Launcher.ROOT)) {
      Path tests = module.resolve("src/test/java");
      if (Files.isDirectory(tests)) {
        try (Stream<Path> files = Files.walk(tests)) {
          files.filter(file -> file.toString().endsWith(".java")).forEach(sources::add);
        }
      }
    }
    return sources;
  }
}
