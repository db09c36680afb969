package io.tallystick.commands;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import picocli.CommandLine.Model.CommandSpec;

/**
 * Renders docs/reference/commands.md: each command with the first clause of its help, and its
 * options.
 */
final class CommandReference {
  private static final Pattern CLAUSE_END = Pattern.compile("[.:;] |\\.$");

  /** Options in prose, and characters that Markdown would take for markup. */
  private static final Pattern LITERAL =
      Pattern.compile("(?<![\\w-])--[a-z][\\w-]*|[^\\s(]*[<>*~\\\\][^\\s,;)]*(?<![.])");

  private static final String INTRODUCTION =
      """
      # Commands

      Each command follows `./tallystick`, or `bin/tallystick` in the package. `--help` after it prints its whole description
      and an example. See also the [exit codes](exit-codes.md), and [`gatling`](../../gatling/README.md). This page is
      [generated](../../CONTRIBUTING.md#documentation) from the help texts.

      Results go to standard output, and progress to standard error. The server is `--url`, else `TALLYSTICK_URL`, else
      `http://127.0.0.1:8080`. `TALLYSTICK_TRACE=1` adds the stack trace to a failure.

      Options may also stand between the words of a command.
      """;

  /** A command without its program's name. Cards and fx share those that are equal. */
  private record Command(String words, String summary) {}

  /** An option that this many commands have is listed once. */
  private static final int COMMON_FROM = 12;

  private CommandReference() {}

  static String of(List<CommandSpec> programs) {
    List<Command> shared = new ArrayList<>(commands(named(programs, "cards")));
    shared.retainAll(commands(named(programs, "fx")));
    Set<String> common = commonOptions(programs);
    StringBuilder page = new StringBuilder(INTRODUCTION);
    page.append("\n## Common options\n\nMany commands take these. `--help` shows which.\n\n");
    common.forEach(page::append);
    for (CommandSpec root : programs) {
      String program = Programs.name(root);
      boolean isSharing = program.equals("cards") || program.equals("fx");
      page.append("\n## " + root.qualifiedName() + "\n\n");
      Programs.commands(root).stream()
          .filter(spec -> !isSharing || !shared.contains(command(root, spec)))
          .forEach(spec -> page.append(entry(Programs.name(spec), spec, common)));
      if (program.equals("fx")) {
        page.append("\n## Both cards and fx\n\nThese follow `cards` or `fx`.\n\n");
        Programs.commands(root).stream()
            .filter(spec -> shared.contains(command(root, spec)))
            .forEach(spec -> page.append(entry(command(root, spec).words(), spec, common)));
      }
    }
    return page.toString();
  }

  private static CommandSpec named(List<CommandSpec> programs, String name) {
    return programs.stream()
        .filter(root -> Programs.name(root).equals(name))
        .findFirst()
        .orElseThrow();
  }

  private static List<Command> commands(CommandSpec root) {
    return Programs.commands(root).stream().map(spec -> command(root, spec)).toList();
  }

  private static Command command(CommandSpec root, CommandSpec spec) {
    return new Command(
        spec.qualifiedName().substring(root.qualifiedName().length() + 1), summary(spec));
  }

  private static Set<String> commonOptions(List<CommandSpec> programs) {
    Map<String, Long> uses =
        programs.stream()
            .flatMap(root -> Programs.commands(root).stream())
            .flatMap(CommandReference::options)
            .collect(Collectors.groupingBy(line -> line, TreeMap::new, Collectors.counting()));
    uses.values().removeIf(count -> count < COMMON_FROM);
    return uses.keySet();
  }

  private static String entry(String words, CommandSpec command, Set<String> common) {
    String parameters =
        command.positionalParameters().stream()
            .filter(one -> !one.hidden())
            .map(
                one ->
                    one.arity().min() == 0 ? " [" + one.paramLabel() + ']' : ' ' + one.paramLabel())
            .collect(Collectors.joining());
    return "- `%s%s`: %s.\n".formatted(words, parameters, summary(command))
        + options(command)
            .filter(line -> !common.contains(line))
            .map(line -> "  " + line)
            .collect(Collectors.joining());
  }

  private static Stream<String> options(CommandSpec command) {
    return command.options().stream()
        .filter(option -> !option.hidden() && !option.usageHelp())
        .map(
            option ->
                "- `%s%s`: %s\n"
                    .formatted(
                        option.names()[0],
                        option.arity().max() == 0 ? "" : ' ' + option.paramLabel(),
                        markdown(text(option.description()))));
  }

  private static String summary(CommandSpec command) {
    return markdown(CLAUSE_END.split(text(command.usageMessage().description()), 2)[0]);
  }

  private static String text(String[] description) {
    return String.join(" ", description)
        .replace("%n", " ")
        .replace("%%", "%")
        .replaceAll("\\s+", " ")
        .strip();
  }

  private static String markdown(String text) {
    return LITERAL
        .matcher(text)
        .replaceAll(found -> Matcher.quoteReplacement("`" + found.group() + "`"));
  }
}
