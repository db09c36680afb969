package io.tallystick.program.cli;

import static io.tallystick.options.grammar.Noun.noun;

import io.tallystick.options.grammar.Noun;
import io.tallystick.options.grammar.Verb;
import io.tallystick.options.grammar.Word;
import io.tallystick.program.ledger.AccountKind;
import java.util.function.Supplier;
import java.util.stream.Stream;

/** The noun {@code posting}, which every program has. */
public final class PostingCommands {
  private PostingCommands() {}

  /**
   * Creates the noun.
   *
   * @param check creates the program's {@link CheckCommand}
   * @param more further verbs of the program
   */
  public static Noun create(
      ProgramContext context,
      AccountKind.Program program,
      Supplier<CheckCommand> check,
      Verb... more) {
    Stream<Word> common =
        Stream.of(
            context.verb("check", check),
            context.verb("quarantine", () -> new QuarantineCommand(program)));
    return noun(
        "posting",
        "Find and quarantine unauthorised postings on the program's accounts.",
        Stream.concat(common, Stream.of(more)).toArray(Word[]::new));
  }
}
