package io.tallystick.options.grammar;

import io.tallystick.options.Invocation;
import io.tallystick.options.grammar.Grammar.Place;
import java.nio.file.Path;
import java.time.LocalDate;
import java.time.format.DateTimeParseException;
import java.util.List;
import picocli.CommandLine;
import picocli.CommandLine.TypeConversionException;

/** Builds picocli's commands for one list of arguments, and no others. */
final class Assembly {
  private final Grammar grammar;
  private final Invocation invocation;

  private final List<String> path;

  Assembly(Grammar grammar, Invocation invocation, List<String> arguments) {
    this.grammar = grammar;
    this.invocation = invocation;

    this.path = grammar.find(arguments).path();
  }

  CommandLine build() {
    CommandLine root = build(grammar.root());
    HelpPages.ofProgram(root, grammar);
    // Settings reach only the subcommands that exist.
    return root.setOut(invocation.console().out())
        .setErr(invocation.console().err())
        .setHelpFactory(OwnOptionsFirst::new)
        .setExpandAtFiles(false)
        .setUsageHelpAutoWidth(true)
        .setCaseInsensitiveEnumValuesAllowed(true)
        .registerConverter(Path.class, invocation::path)
        .registerConverter(LocalDate.class, Assembly::date);
  }

  private CommandLine build(Place place) {
    Word word = place.word();
    CommandLine line =
        new CommandLine(
            word instanceof Verb verb ? verb.command().get() : new GroupCommand(invocation));
    line.setCommandName(word.name());
    line.getCommandSpec().usageMessage().hidden(word.isHidden());
    if (word instanceof Noun noun) {
      int depth = place.path().size();
      place
          .children()
          .filter(child -> depth >= path.size() || child.word().name().equals(path.get(depth)))
          .forEach(child -> line.addSubcommand(child.word().name(), build(child)));
      HelpPages.ofNoun(line, noun);
    }
    return line;
  }

  private static LocalDate date(String text) {
    try {
      return LocalDate.parse(text);
    } catch (DateTimeParseException e) {
      throw new TypeConversionException("\"" + text + "\" is not a date such as 2026-11-12");
    }
  }
}
