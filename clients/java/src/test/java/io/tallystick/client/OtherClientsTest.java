package io.tallystick.client;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.error.NotEntered;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Values that the Python and JavaScript clients repeat. */
class OtherClientsTest {
  @ParameterizedTest
  @ValueSource(strings = {"../python/src/tallystick/_outcome.py", "../javascript/src/outcome.js"})
  void theSameCodesProveThatNothingEntered(String file) throws IOException {
    assertThat(codes(file, "NOT_ENTERED")).containsExactlyInAnyOrderElementsOf(NotEntered.CODES);
    assertThat(codes(file, "TIMED_OUT")).containsExactlyInAnyOrderElementsOf(ServerCodes.TIMED_OUT);
  }

  @ParameterizedTest
  @ValueSource(strings = {"../python/pyproject.toml", "../javascript/package.json"})
  void theirPackagesHaveTheVersionOfTheBuild(String file) throws IOException {
    assertThat(find(file, "version\"? ?[=:] \"(.*?)\""))
        .isEqualTo(find("pom.xml", "<version>([0-9.]+)"));
  }

  private static List<String> codes(String file, String constant) throws IOException {
    String set = find(file, constant + " = (?:new Set)?([^}\\]]*)");
    return Pattern.compile("\\w+").matcher(set).results().map(code -> code.group()).toList();
  }

  private static String find(String file, String regex) throws IOException {
    Matcher found = Pattern.compile(regex).matcher(Files.readString(Path.of(file)));
    assertThat(found.find()).as("%s in %s", regex, file).isTrue();
    return found.group(1);
  }
}
