package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.Named;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/** Each command's help ends with examples that can be pasted into a shell. */
@Tag("verify")
final class HelpExamplesTest {
  private static final int SCREEN_LINES = 24;
  private static final int SCREEN_COLUMNS = 80;
  private static final Pattern COMMAND =
      Pattern.compile("\\./tallystick ((?:\"[^\"]*\"|'[^']*'|[^&>|)\\n])*)");
  private static final Pattern WORD = Pattern.compile("\"[^\"]*\"|'[^']*'|\\S+");

  static Stream<Named<CommandSpec>> programs() {
    return Programs.roots().stream()
        .filter(root -> !root.subcommands().isEmpty())
        .map(root -> Named.of(root.name(), root));
  }

  static Stream<Named<CommandSpec>> commands() {
    return programs()
        .flatMap(root -> Programs.commands(root.getPayload()).stream())
        .map(command -> Named.of(Programs.name(command), command));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("programs")
  void theHelpOfAProgramFitsOneScreen(CommandSpec root) {
    List<String> help = root.commandLine().getUsageMessage().lines().toList();

    assertThat(help)
        .hasSizeLessThanOrEqualTo(SCREEN_LINES)
        .allMatch(line -> line.length() < SCREEN_COLUMNS);
    examples(root).forEach(Programs::parse);
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("commands")
  void aCommandHasExamplesInTheCurrentSpelling(CommandSpec command) {
    List<String> shown = new ArrayList<>();
    for (List<String> example : examples(command)) {
      CommandSpec parsed = Programs.parse(example).commandSpec();
      shown.add(Programs.name(parsed));

      assertThat(String.join(" ", example)).startsWith(Programs.name(parsed));
      assertThat(example)
          .filteredOn(word -> word.startsWith("--"))
          .isSubsetOf(parsed.optionsMap().keySet());
    }

    assertThat(shown).contains(Programs.name(command));
    assertThat(command.usageMessage().footer())
        .as("a wrapped line cannot be pasted")
        .allMatch(line -> !line.startsWith("  ") || line.length() < SCREEN_COLUMNS);
  }

  private static List<List<String>> examples(CommandSpec command) {
    String footer = String.join("\n", command.usageMessage().footer()).replace("\\\n", "");
    return COMMAND
        .matcher(footer)
        .results()
        .map(found -> WORD.matcher(found.group(1)).results().map(MatchResult::group).toList())
        .filter(words -> !words.contains("exit-codes"))
        .toList();
  }
}
