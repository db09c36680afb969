package io.tallystick.options.grammar;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine;
import picocli.CommandLine.Model.OptionSpec;

/**
 * Moves options from between the words of a command to behind them: {@code account --json show a}
 * becomes {@code account show --json a}. Only the command knows which options take a value, and a
 * value may look like a verb, so each command whose words occur is tried. Pure.
 */
final class OptionOrder {
  private OptionOrder() {}

  /** The command's words, then everything else; unchanged if they name no command. */
  static List<String> of(Grammar grammar, List<String> typed) {
    // The launcher chooses the class path by the first word.
    if (typed.isEmpty() || (isOption(typed.get(0)) && !grammar.isBesideEngine())) {
      return typed;
    }
    return grammar
        .root()
        .tree()
        .filter(place -> place.word() instanceof Verb && typed.containsAll(place.path()))
        .sorted(Comparator.comparingInt(place -> -place.path().size()))
        .flatMap(place -> arrange(place.path(), (Verb) place.word(), typed).stream())
        .findFirst()
        .orElse(typed);
  }

  /** Empty if anything but options precedes one of the command's words. */
  private static Optional<List<String>> arrange(List<String> words, Verb verb, List<String> typed) {
    List<String> arguments = new ArrayList<>(words);
    int at = 0;
    for (String word : words) {
      while (at < typed.size() && isOption(typed.get(at))) {
        int end = Math.min(typed.size(), at + 1 + values(verb, typed.get(at)));
        arguments.addAll(typed.subList(at, end));
        at = end;
      }
      if (at == typed.size() || !typed.get(at).equals(word)) {
        return Optional.empty();
      }
      at++;
    }
    arguments.addAll(typed.subList(at, typed.size()));
    return Optional.of(arguments);
  }

  private static boolean isOption(String argument) {
    return argument.startsWith("-") && !argument.equals("--");
  }

  /**
   * The number of values that follow an option. None follow {@code --name=value}, or an unknown
   * option, which the intended command then reports.
   */
  private static int values(Verb verb, String option) {
    OptionSpec known =
        new CommandLine(verb.command().get()).getCommandSpec().optionsMap().get(option);
    return known == null ? 0 : known.arity().min();
  }
}
