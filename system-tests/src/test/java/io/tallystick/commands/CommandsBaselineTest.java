package io.tallystick.commands;

import static io.tallystick.options.grammar.Noun.noun;
import static io.tallystick.options.grammar.Verb.verb;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.compatibility.CommandSurface;
import io.tallystick.base.compatibility.Surface;
import io.tallystick.load.driver.DriverCommand;
import io.tallystick.options.grammar.CommandRunner;
import io.tallystick.options.grammar.Grammar;
import io.tallystick.options.grammar.Noun;
import io.tallystick.options.grammar.Verb;
import io.tallystick.options.grammar.Word;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/** The commands and options of the last release still exist. */
@Tag("verify")
final class CommandsBaselineTest {
  @Test
  void theCommandsAreCompatibleWithTheLastRelease() throws IOException {
    current().checkAgainst(Path.of("src/test/baselines/commands.txt"));
  }

  static Surface current() {
    Surface surface = new Surface();
    for (Grammar grammar : Programs.runners().map(CommandRunner::grammar).toList()) {
      grammar.tasks().stream()
          .flatMap(task -> task.words().stream())
          .forEach(word -> add(surface, grammar.name(), word));
    }
    return CommandSurface.add(surface, "tallystick load-test", new DriverCommand());
  }

  private static void add(Surface surface, String parent, Word word) {
    String words = parent + " " + word.name();
    if (word instanceof Noun noun) {
      noun.words().forEach(below -> add(surface, words, below));
    } else if (word instanceof Verb verb) {
      CommandSurface.add(surface, words, verb.command().get());
    }
  }

  record Change(Word released, Word current, String... breaks) {}

  static Stream<Change> changes() {
    Verb show = verb("show", CommandSpec::create);
    Verb list = verb("list", CommandSpec::create);
    return Stream.of(
        new Change(noun("key", "", show), noun("key", "", show, list)),
        new Change(
            noun("key", "", show, list),
            noun("key", "", show),
            "t key list was removed or changed"),
        new Change(show, show.hidden()),
        new Change(show.hidden(), list, "t show was removed or changed"));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void findsEachLostCommand(Change change) {
    Surface released = new Surface();
    add(released, "t", change.released());
    Surface current = new Surface();
    add(current, "t", change.current());
    assertThat(current.breaksOf(released)).isEqualTo(List.of(change.breaks()));
  }
}
