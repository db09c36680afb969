package io.tallystick.commands;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import picocli.CommandLine.ParseResult;

@Tag("verify")
final class OptionOrderTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          transfer --url U submit --id k            | transfer submit      | --url=U --id=k
          transfer --url=U submit                   | transfer submit      | --url=U
          transfer --participant submit show t-1    | transfer show        | --participant=submit
          transfer --json list --limit 1            | transfer list        | --json=true --limit=1
          transfer --since 2026-01-01 list --       | transfer list        | --since=2026-01-01
          participant --url U key --json list       | participant key list | --url=U --json=true
          cards --json position list                | cards position list  | --json=true
          cards dispute --json show 1               | cards dispute show   | --json=true
          fx --url U balance --json list            | fx balance list      | --url=U --json=true
          """)
  void optionsBetweenTheWordsReachTheCommand(String line, String command, String options) {
    ParseResult parsed = Programs.parse(List.of(line.split(" ")));
    assertThat(Programs.name(parsed.commandSpec())).isEqualTo(command);
    assertThat(
            parsed.matchedOptions().stream()
                .map(option -> option.longestName() + "=" + option.getValue()))
        .containsExactly(options.split(" "));
  }
}
