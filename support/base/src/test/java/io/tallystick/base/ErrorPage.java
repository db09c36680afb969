package io.tallystick.base;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.function.Function;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** A reference page whose tables are generated from declared errors. The prose is kept. */
public final class ErrorPage {
  private static final Pattern CODE = Pattern.compile("\\| `(\\w+)` \\|");

  /** The names of the columns, and the line below them. */
  private static final int HEAD_LINES = 2;

  private final Path file;
  private final List<String> lines;

  public ErrorPage(Path file) throws IOException {
    this.file = file;
    this.lines = new ArrayList<>(Files.readAllLines(file));
  }

  /** The constants of several enums, by code. */
  public static List<ErrorCode> sorted(ErrorCode[]... enums) {
    return Stream.of(enums)
        .flatMap(Stream::of)
        .sorted(Comparator.comparing(ErrorCode::code))
        .toList();
  }

  /** The codes that the first table after the heading lists now. */
  public List<String> codes(String heading) {
    return rows(heading).stream()
        .map(row -> CODE.matcher(row).results().findFirst().orElseThrow().group(1))
        .toList();
  }

  /** Replaces the rows of the first table after the heading. */
  public void generate(String heading, List<ErrorCode> errors, Function<ErrorCode, String> row) {
    for (ErrorCode error : errors) {
      assertThat(error.meaning()).as("the meaning of " + error).endsWith(".").doesNotContain("|");
    }
    List<String> rows = rows(heading);
    rows.clear();
    rows.addAll(errors.stream().map(row).toList());
  }

  /** Compares the file with the generated page, after writing it if {@code -Drewrite} is set. */
  public void check(String command) throws IOException {
    if (System.getProperty("rewrite") != null) {
      Files.write(file, lines);
    }
    assertThat(Files.readAllLines(file))
        .as("generate it with " + command)
        .containsExactlyElementsOf(lines);
  }

  private List<String> rows(String heading) {
    int start = lines.indexOf("## " + heading);
    assertThat(start).as("the heading " + heading).isNotNegative();
    while (!lines.get(start).startsWith("|")) {
      start++;
    }
    int end = start;
    while (end < lines.size() && lines.get(end).startsWith("|")) {
      end++;
    }
    return lines.subList(start + HEAD_LINES, end);
  }
}
