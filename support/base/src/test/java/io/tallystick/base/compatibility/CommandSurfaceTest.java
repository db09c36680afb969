package io.tallystick.base.compatibility;

import static org.assertj.core.api.Assertions.assertThat;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Model.OptionSpec;
import picocli.CommandLine.Model.PositionalParamSpec;

class CommandSurfaceTest {
  /** The last column is the first message, if there is a break. */
  @ParameterizedTest(name = "{0} -> {1}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          --a               | --a; --b int             |
          --a; --b int      | --a                      | run lost: --b <int>
          --a/-a            | --a                      | run lost: -a
          --a hidden        | --b                      | run lost: --a
          --a               | --a hidden               |
          --a               | --a; --b int required    | run now requires --b
          --a int           | --a int required         | run now requires --a
          --a int required  | --a int                  |
          --a               | --a int                  | run lost: --a
          --a int           | --a                      | run lost: --a <int>
          --a int           | --a int 0..1             |
          --a int 0..1      | --a int                  | run lost: --a
          --a ints          | --a ints 2               | run lost: --a <int>
          --a ints 1..*     | --a ints                 | run lost: --a with 1..* values
          --a int           | --a ints                 |
          --a ints          | --a int                  | run lost: --a repeated
          --a ints split    | --a ints                 | run lost: --a split at ,
          --a int           | --a Integer              |
          --a int           | --a long                 |
          --a long          | --a int                  | run lost: --a <long>
          --a text          | --a int                  | run lost: --a <String>
          --a day           | --a month                | run lost: --a friday
          --a               | --a; N 0..1              |
          --a               | --a; N 1                 | run now requires argument 1
          N 0..1            | N 1                      | run now requires argument 1
          N 1; --a          | --a                      | run lost: argument 1 <String>
          """)
  void findsEachKindOfBreak(String released, String current, String message) {
    assertThat(surface(current).breaksOf(surface(released)).stream().limit(1))
        .isEqualTo(Stream.ofNullable(message).toList());
  }

  private static Surface surface(String arguments) {
    CommandSpec command = CommandSpec.create();
    for (String argument : arguments.split("; ")) {
      String[] words = argument.split(" ");
      if (argument.startsWith("-")) {
        command.addOption(option(words));
      } else {
        command.addPositional(
            PositionalParamSpec.builder()
                .index("0")
                .arity(words[1])
                .required(words[1].equals("1"))
                .build());
      }
    }
    return CommandSurface.add(new Surface(), "run", command);
  }

  private static OptionSpec option(String[] words) {
    OptionSpec.Builder option = OptionSpec.builder(words[0].split("/"));
    for (String trait : List.of(words).subList(1, words.length)) {
      switch (trait) {
        case "int" -> option.type(int.class);
        case "Integer" -> option.type(Integer.class);
        case "ints" -> option.type(int[].class);
        case "long" -> option.type(long.class);
        case "text" -> option.type(String.class);
        case "day" -> option.type(DayOfWeek.class);
        case "month" -> option.type(Month.class);
        case "required" -> option.required(true);
        case "hidden" -> option.hidden(true);
        case "split" -> option.splitRegex(",");
        default -> option.arity(trait);
      }
    }
    return option.build();
  }
}
