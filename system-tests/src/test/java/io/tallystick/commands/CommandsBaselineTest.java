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
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine.Model.CommandSpec;

/** The commands and options of the last release still exist, under all their spellings. */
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
          .forEach(word -> add(surface, grammar.name(), grammar.name(), word));
    }
    return CommandSurface.add(surface, "tallystick load-test", new DriverCommand(), Map.of());
  }

  private static void add(Surface surface, String program, String parent, Word word) {
    String words = parent + " " + word.name();
    if (word instanceof Noun noun) {
      noun.words().forEach(below -> add(surface, program, words, below));
    } else if (word instanceof Verb verb) {
      Object command = verb.command().get();
      CommandSurface.add(surface, words, command, verb.optionAliases());
      if (verb.mayBeName()) {
        surface.add(words, "yields to a record of this name");
      }
      if (!verb.alias().isEmpty()) {
        String alias = program + " " + String.join(" ", verb.alias());
        CommandSurface.add(surface, alias, command, verb.optionAliases());
        if (verb.wasParent()) {
          surface.add(alias, "accepts its options before a verb");
        }
      }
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
        new Change(show.hidden(), list, "t show was removed or changed"),
        new Change(show, list.alias("show")),
        new Change(list.alias("show"), list, "t show was removed or changed"),
        new Change(show.unlessName(), show, "t show lost: yields to a record of this name"),
        new Change(
            show.alias("key").releasedAsParent(),
            show.alias("key"),
            "t key lost: accepts its options before a verb"));
  }

  @ParameterizedTest
  @MethodSource("changes")
  void findsEachLostSpelling(Change change) {
    Surface released = new Surface();
    add(released, "t", "t", change.released());
    Surface current = new Surface();
    add(current, "t", "t", change.current());
    assertThat(current.breaksOf(released)).isEqualTo(List.of(change.breaks()));
  }
}
