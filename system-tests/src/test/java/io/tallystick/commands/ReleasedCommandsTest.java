package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvFileSource;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.ArgSpec;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.ParseResult;

/** Every released command line still parses, to the same command with the same options. */
@Tag("verify")
final class ReleasedCommandsTest {
  private static final String CONNECTION =
      "[--url=] [--key=] [--participant=] [--certificate=] [--tls=]";

  /** An argument in the notation of the table. */
  private record Argument(String text) {
    boolean isOptional() {
      return text.startsWith("[");
    }

    boolean isOption() {
      return names().startsWith("--");
    }

    boolean takesValue() {
      return text.contains("=");
    }

    String released() {
      return names().replaceFirst(">.*", "");
    }

    String current() {
      return names().replaceFirst(".*>", "");
    }

    private String names() {
      return text.replaceAll("[\\[\\]=]", "");
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvFileSource(resources = "released-commands.txt", delimiter = '|')
  void aReleasedCommandLineRunsTheSameCommand(String released, String current, String listed) {
    List<Argument> all =
        Stream.ofNullable(listed)
            .flatMap(text -> Stream.of(text.replace("CONNECTION", CONNECTION).split(" ")))
            .map(Argument::new)
            .toList();
    CommandSpec command = Programs.parse(List.of((current + " --help").split(" "))).commandSpec();

    for (List<Argument> given :
        List.of(all.stream().filter(one -> !one.isOptional()).toList(), all)) {
      ParseResult parsed = Programs.parse(words(released, given, command));

      assertThat(Programs.name(parsed.commandSpec())).isEqualTo(current);
      assertThat(parsed.matchedOptions().stream().map(OptionSpec::longestName))
          .containsExactlyInAnyOrderElementsOf(
              given.stream().filter(Argument::isOption).map(Argument::current).toList());
    }
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          transfer --url U submit --id k            | transfer submit      | --url=U --id=k
          transfer --url=U submit --url V           | transfer submit      | --url=V
          transfer --proof --receipt r submit       | transfer submit      |
          transfer --participant submit t-1         | transfer show        | --participant=submit
          transfer --json show t-1                  | transfer show        | --json=true
          transfer --json list --limit 1            | transfer list        | --json=true --limit=1
          transfer --from 2026-01-01 list           | transfer list        | --since=2026-01-01
          account --json policy vault               | policy show          | --json=true
          account --json policy vault --nobody      | policy set           | --json=true --no-approvals=true
          account --participant p --json approvals  | approval list        | --participant=p --json=true
          account --at list a                       | account show         | --at=list
          account --json -- list                    | account show         | --json=true
          restore --data d --json confirm           | pay-out resume       | --json=true
          participant --url U key --json list       | participant key list | --url=U --json=true
          cards --json position                     | cards position list  | --json=true
          cards dispute --json show 1               | cards dispute show   | --json=true
          fx --url U balance --json list            | fx balance list      | --url=U --json=true
          """)
  void optionsBetweenTheWordsReachTheCommand(String line, String command, String options) {
    ParseResult parsed = Programs.parse(List.of(line.split(" ")));
    assertThat(Programs.name(parsed.commandSpec())).isEqualTo(command);
    assertThat(
            parsed.matchedOptions().stream()
                .map(option -> option.longestName() + "=" + option.getValue()))
        .containsExactly(options == null ? new String[0] : options.split(" "));
  }

  private static List<String> words(String released, List<Argument> given, CommandSpec command) {
    List<String> words = new ArrayList<>(List.of(released.split(" ")));
    int position = 0;
    for (Argument argument : given) {
      if (!argument.isOption()) {
        words.add(valueFor(command.positionalParameters().get(position++)));
        continue;
      }
      assertThat(command.optionsMap()).containsKey(argument.current());
      words.add(argument.released());
      if (argument.takesValue()) {
        words.add(valueFor(command.findOption(argument.current())));
      }
    }
    return words;
  }

  private static String valueFor(ArgSpec argument) {
    Class<?> type = argument.auxiliaryTypes()[0];
    if (argument.typeInfo().isMap()) {
      return "1=1";
    }
    if (type.isEnum()) {
      return type.getEnumConstants()[0].toString();
    }
    return switch (type.getSimpleName()) {
      case "Charset" -> "UTF-8";
      case "Character" -> ";";
      case "ZoneId" -> "UTC";
      case "LocalDate" -> "2026-11-12";
      case "Instant" -> "2026-11-12T10:00:00Z";
      case "boolean", "Boolean" -> "true";
      default -> "1";
    };
  }
}
