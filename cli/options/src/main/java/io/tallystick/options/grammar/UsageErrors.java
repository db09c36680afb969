package io.tallystick.options.grammar;

import io.tallystick.options.Failure;
import io.tallystick.options.grammar.Grammar.Place;
import java.util.List;
import java.util.stream.Collectors;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** Explains an invalid command line. Picocli calls a mistyped command an unmatched argument. */
final class UsageErrors {
  private UsageErrors() {}

  static Failure explain(ParameterException thrown, Grammar grammar) {
    Failure plain = Failure.usage(thrown);
    if (!(thrown instanceof UnmatchedArgumentException unmatched)) {
      return plain;
    }
    CommandSpec command = thrown.getCommandLine().getCommandSpec();
    String word = unmatched.getUnmatched().get(0);
    boolean isOption = unmatched.isUnknownOption();
    if (command.parent() == null) {
      return plain.withText(
          isOption ? plain.message() + ". Options follow the command." : "unknown command " + word,
          plain.next());
    }
    String name = command.qualifiedName().replaceFirst("^tallystick ", "");
    if (command.subcommands().isEmpty()) {
      return isOption ? plain : plain.withText(name + " takes no argument " + word, plain.next());
    }
    String path = command.qualifiedName().substring(grammar.name().length() + 1);
    String problem =
        isOption ? plain.message() + ". A command is required" : name + " has no command " + word;
    return plain.withText(problem + choices(grammar.find(List.of(path.split(" ")))), plain.next());
  }

  private static String choices(Place noun) {
    return noun.children()
        .map(Place::word)
        .filter(word -> !word.isHidden())
        .map(Word::name)
        .collect(Collectors.joining(", ", "; choose from ", ""));
  }
}
