package io.tallystick.options.grammar;

import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_COMMAND_LIST;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_DESCRIPTION;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_FOOTER;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS;
import static picocli.CommandLine.Model.UsageMessageSpec.SECTION_KEY_SYNOPSIS_HEADING;

import io.tallystick.options.ExitCode;
import io.tallystick.options.grammar.Grammar.Task;
import io.tallystick.tables.TextTable;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine;
import picocli.CommandLine.Help;
import picocli.CommandLine.Model.UsageMessageSpec;

/** The help of programs and nouns. That of a command is in its annotations. */
final class HelpPages {
  static final String HELP = "help";

  /** The argument of {@code help} that lists the exit codes. */
  static final String EXIT_CODES = "exit-codes";

  private HelpPages() {}

  /** A noun's help lists its verbs, and ends with the examples of the first one. */
  static void ofNoun(CommandLine line, Noun noun) {
    line.getCommandSpec().usageMessage().description(noun.description());
    line.getHelpSectionMap().put(SECTION_KEY_FOOTER, HelpPages::borrowedExamples);
  }

  private static String borrowedExamples(Help help) {
    return help.subcommands().values().stream()
        .findFirst()
        .map(HelpPages::borrowedExamples)
        .orElseGet(help::footer);
  }

  /** A program's help fits one screen: a line for each task. */
  static void ofProgram(CommandLine line, Grammar grammar) {
    List<String> footer = new ArrayList<>(List.of("", "Examples:"));
    grammar.examples().forEach(words -> footer.add("  ./" + grammar.name() + " " + words));
    footer.add("  ./" + grammar.name() + " " + HELP + " " + EXIT_CODES);
    UsageMessageSpec usage = line.getCommandSpec().usageMessage();
    usage.footer(footer.toArray(String[]::new));
    usage.sectionKeys(
        List.of(
            SECTION_KEY_SYNOPSIS_HEADING,
            SECTION_KEY_SYNOPSIS,
            SECTION_KEY_DESCRIPTION,
            SECTION_KEY_COMMAND_LIST,
            SECTION_KEY_FOOTER));
    usage.sectionMap().put(SECTION_KEY_COMMAND_LIST, help -> tasks(grammar));
    usage.sectionMap().put(SECTION_KEY_FOOTER, Help::footer);
  }

  private static String tasks(Grammar grammar) {
    List<Task> tasks =
        grammar.tasks().stream().filter(task -> !task.visibleNames().isEmpty()).toList();
    int width = tasks.stream().mapToInt(task -> task.title().length()).max().orElse(0);
    return tasks.stream()
        .map(
            task ->
                "  "
                    + task.title()
                    + " ".repeat(width + 2 - task.title().length())
                    + String.join(", ", task.visibleNames()))
        .collect(Collectors.joining("\n", "\n", "\n"));
  }

  static TextTable exitCodes() {
    TextTable table = TextTable.facts();
    ExitCode.MEANINGS.forEach(meaning -> table.row(meaning.code(), meaning.text()));
    return table;
  }
}
