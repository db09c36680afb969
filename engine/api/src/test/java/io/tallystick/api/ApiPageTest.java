package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.protocol.TransferResult;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;

/** Compares the ids in http.md and the results in errors.md with the code. */
class ApiPageTest {
  private static final Path PAGE = Path.of("..", "..", "docs", "build", "http.md");
  private static final Path ERRORS = Path.of("..", "..", "docs", "reference", "errors.md");

  /** A result's row: its name, its number, and whether it uses up the id. */
  private static final Pattern ROW =
      Pattern.compile("^\\| `([a-z0-9_]+)` \\| (\\d+) \\|.*\\| (yes)? \\|$", Pattern.MULTILINE);

  private static List<String> block(String name) throws IOException {
    List<String> lines = Files.readAllLines(PAGE);
    int start = lines.indexOf("```" + name) + 1;
    assertThat(start).as("a block %s", name).isPositive();
    List<String> rest = lines.subList(start, lines.size());
    return rest.subList(0, rest.indexOf("```"));
  }

  /** The lines of the block {@code id of a name}: a word, spaces, and its value. */
  private static Map<String, String> example() throws Exception {
    return block("id of a name").stream()
        .map(line -> line.split(" {2,}", 2))
        .collect(Collectors.toMap(parts -> parts[0], parts -> parts[1]));
  }

  @Test
  void theExampleOfANamesIdIsWhatTheServerMakesOfIt() throws Exception {
    Map<String, String> example = example();
    String name = example.get("name");
    assertThat(example.get("hashed")).isEqualTo("tallystick::" + name);
    byte[] digest =
        MessageDigest.getInstance("SHA-256")
            .digest(example.get("hashed").getBytes(StandardCharsets.US_ASCII));
    assertThat(example.get("digest"))
        .isEqualTo(HexFormat.of().formatHex(Arrays.copyOf(digest, 16)));
    Id id = Id.parse(name, Id.OPERATOR);
    assertThat(example.get("internal id")).isEqualTo(id.toHex());
    byte[] record = new byte[TransferRequest.BYTES];
    TransferRequest.id(record, 0, id.high(), id.low());
    assertThat(example.get("in a record"))
        .isEqualTo(HexFormat.of().formatHex(Arrays.copyOf(record, 16)));
  }

  @Test
  void everyResultStandsThereWithItsNumberAndWhetherItUsesTheIdUp() throws IOException {
    String page = Files.readString(ERRORS);
    int from = page.indexOf("## Results of transfers");
    List<String> documented =
        ROW.matcher(page.substring(from, page.indexOf("\n## ", from)))
            .results()
            .map(row -> row.group(1) + " " + row.group(2) + (row.group(3) == null ? "" : " yes"))
            .toList();
    List<String> results =
        Arrays.stream(TransferResult.values())
            .map(
                result ->
                    result.wireName()
                        + " "
                        + result.number()
                        + (result.transientResult() ? " yes" : ""))
            .toList();
    assertThat(documented).containsExactlyElementsOf(results);
  }
}
