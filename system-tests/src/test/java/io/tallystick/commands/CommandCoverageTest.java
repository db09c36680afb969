package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.commands.Transcript.Kind;
import io.tallystick.commands.Transcript.Step;
import java.io.IOException;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The transcripts leave out no command and no example. This test only reads them. */
@Tag("verify")
final class CommandCoverageTest {
  private static final Pattern CALL = Pattern.compile("\\./tallystick ([^|;)]*)");
  private static final Pattern TUTORIAL = Pattern.compile("(-day|/first-transfer)\\.md#");
  private static final Pattern EXAMPLE =
      Pattern.compile("(\\w+=\\S+ )*(\\./tallystick|\\./mvnw|curl|load-tests/\\S+)( .*)?");

  @Test
  void everyCommandIsRunWithAnExpectedOutput() throws IOException {
    List<String> commands =
        Programs.roots().stream()
            .flatMap(root -> Programs.commands(root).stream())
            .map(Programs::name)
            .toList();
    assertThat(commands).hasSizeGreaterThan(100);
    Set<String> missing = new TreeSet<>(commands);
    steps()
        .filter(
            step ->
                !step.expected().isEmpty() || !step.ready().isEmpty() || !step.shown().isEmpty())
        .flatMap(step -> step.script().stream())
        .flatMap(line -> CALL.matcher(line.replaceFirst("(^| )#.*", "")).results())
        .map(call -> call.group(1) + " ")
        .filter(call -> !call.contains("--help"))
        .flatMap(
            call ->
                commands.stream()
                    .filter(name -> call.startsWith(name + " "))
                    .max(Comparator.comparingInt(String::length))
                    .stream())
        .forEach(missing::remove);
    assertThat(missing).as("run these commands in %s", Transcript.FOLDER).isEmpty();
  }

  @Test
  void everyShBlockIsRun() throws IOException {
    Set<String> missing = new TreeSet<>();
    CodeBlock.ofAllPages().stream()
        .filter(CodeBlock::isRun)
        .forEach(block -> missing.add(block.section()));
    assertThat(missing).hasSizeGreaterThan(20);
    steps().filter(step -> step.kind() == Kind.SECTION).map(Step::title).forEach(missing::remove);
    assertThat(missing).as("add \"@ SECTION\" to a file in %s", Transcript.FOLDER).isEmpty();
  }

  /** A step that the page lacks could hide that the tutorial fails for its reader. */
  @Test
  void everyTutorialIsRunFromAnEmptyFolderWithNothingInBetween() throws IOException {
    Map<String, List<String>> tutorials =
        CodeBlock.ofAllPages().stream()
            .filter(CodeBlock::isRun)
            .map(CodeBlock::section)
            .filter(TUTORIAL.asPredicate())
            .distinct()
            .collect(Collectors.groupingBy(section -> section.replaceFirst("#.*", "")));
    List<List<String>> sessions =
        Transcript.all().stream()
            .map(
                one ->
                    one.steps().stream()
                        .filter(step -> step.kind() != Kind.STOP)
                        .map(Step::title)
                        .toList())
            .toList();

    assertThat(tutorials).hasSizeGreaterThanOrEqualTo(4);
    assertThat(tutorials.values())
        .filteredOn(
            sections ->
                sessions.stream()
                    .noneMatch(steps -> Collections.indexOfSubList(steps, sections) == 0))
        .as("begin a file in %s with these sections, and only ^C between them", Transcript.FOLDER)
        .isEmpty();
  }

  @Test
  void everyOutputBlockFollowsAnShBlockOfItsSection() throws IOException {
    List<CodeBlock> blocks = CodeBlock.ofAllPages();
    Set<String> unchecked = new TreeSet<>();
    for (int at = 1; at < blocks.size(); at++) {
      CodeBlock before = blocks.get(at - 1);
      CodeBlock block = blocks.get(at);
      if (block.isOutput() && !(before.isRun() && before.section().equals(block.section()))) {
        unchecked.add(block.section());
      }
    }
    assertThat(unchecked).as("mark these blocks text, since no test compares them").isEmpty();
  }

  @Test
  void noBareFenceHidesAnExample() throws IOException {
    assertThat(
            CodeBlock.ofAllPages().stream()
                .filter(block -> block.language().isEmpty())
                .filter(block -> block.lines().stream().anyMatch(EXAMPLE.asMatchPredicate()))
                .map(CodeBlock::section))
        .as("mark these blocks sh, or bash if no test can run them")
        .isEmpty();
  }

  private static Stream<Step> steps() throws IOException {
    return Transcript.all().stream().flatMap(transcript -> transcript.steps().stream());
  }
}
