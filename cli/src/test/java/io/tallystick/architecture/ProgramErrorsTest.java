package io.tallystick.architecture;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.architecture.ProgramMessages.Message;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/**
 * The page of the programs' error codes has a row for each code in their sources. {@code -Drewrite}
 * generates the rows again. It keeps the column of meanings, which is written in the page.
 */
final class ProgramErrorsTest {
  private static final Path ROOT = Path.of("..");
  private static final Path PAGE = ROOT.resolve("docs/reference/program-errors.md");
  private static final String HEAD = "| code | meaning | message |\n|---|---|---|\n";
  private static final Pattern ROW = Pattern.compile("(?m)^\\| `(\\w+)` \\| ([^|]*)\\|");
  private static final Pattern WORD = Pattern.compile("\\p{L}{2,}");

  private static final List<String> SOURCES =
      List.of(
          "programs/cards",
          "programs/common",
          "programs/fx",
          "programs/nostro",
          "programs/queue",
          "programs/traffic",
          "support/tables");

  /** Declares the factories that most refusals use. */
  private static final Path EXCEPTION =
      ROOT.resolve("support/base/src/main/java/io/tallystick/base/TallystickException.java");

  /** Codes that are joined from two words, so that no source contains them. */
  private static final Set<String> COMPOSED =
      Set.of("more_malformed", "order_rejected", "reversal_malformed");

  /** The tables of FIX and MT300 fields head each section with its code. */
  private static final Pattern SECTION = Pattern.compile("(?m)^\\[([a-z]+_[a-z_]+)] (.+)$");

  /** A shorter message is a fragment, which its program completes at run time. */
  private static final int WORDS_MIN = 4;

  private static final int MESSAGES_MAX = 2;

  @Test
  void everyCodeHasARowThatExplainsIt() throws IOException {
    String page = Files.readString(PAGE);
    List<Path> sources = sources();
    Map<String, List<String>> messages = new TreeMap<>();
    for (Message message : messages(sources)) {
      messages.computeIfAbsent(message.code(), none -> new ArrayList<>()).add(message.text());
    }
    Map<String, String> meanings = new TreeMap<>();
    ROW.matcher(page).results().forEach(row -> meanings.put(row.group(1), row.group(2).strip()));
    // A code that is computed, as from an enum, keeps its row while the sources contain its name.
    Set<String> names = names(sources);
    meanings
        .keySet()
        .forEach(
            code -> {
              if (names.contains(code) || COMPOSED.contains(code)) {
                messages.putIfAbsent(code, List.of());
              }
            });

    StringBuilder generated = new StringBuilder(page.substring(0, page.indexOf(HEAD)) + HEAD);
    List<String> unexplained = new ArrayList<>();
    messages.forEach(
        (code, texts) -> {
          String meaning = meanings.getOrDefault(code, "");
          generated.append("| `%s` | %s | %s |\n".formatted(code, meaning, cell(texts)));
          if (meaning.isEmpty()) {
            unexplained.add(code);
          }
        });
    if (System.getProperty("rewrite") != null) {
      Files.writeString(PAGE, generated);
    }

    assertThat(messages).hasSizeGreaterThan(250);
    assertThat(Files.readAllLines(PAGE))
        .as("generate it with ./mvnw -pl cli test -Dtest=ProgramErrorsTest -Drewrite")
        .containsExactlyElementsOf(generated.toString().lines().toList());
    assertThat(unexplained).as("write the meaning of these codes in %s", PAGE).isEmpty();
  }

  @Test
  void codesAreFoundBehindHelpersRecordsAndConstants(@TempDir Path folder) throws IOException {
    Path source =
        Files.writeString(
            folder.resolve("Rules.java"),
            """
            class Rules {
              static final String LATE = "too_late";
              record Fault(String field, String code, String text) {}
              static void refused(String code, String text) {}
              void check(String member, boolean first) {
                refused(LATE, member + " is late");
                refused(first ? "first_try" : "next_try", "%s tried %d times".formatted(member, 2));
                new Fault("value_date", "not_a_day", "no such day");
                System.getProperty("other_name", "no code");
              }
            }
            """);

    assertThat(ProgramMessages.in(List.of(source)))
        .map(message -> message.code() + ": " + message.text())
        .containsExactly(
            "too_late: … is late",
            "first_try: … tried … times",
            "next_try: … tried … times",
            "not_a_day: no such day");
  }

  private static List<Message> messages(List<Path> sources) throws IOException {
    List<Message> messages = new ArrayList<>(ProgramMessages.in(sources));
    try (Stream<Path> files = Files.walk(ROOT.resolve("programs/fx/src/main/resources"))) {
      for (Path table : files.filter(file -> file.endsWith("fields.txt")).toList()) {
        SECTION
            .matcher(Files.readString(table))
            .results()
            .forEach(head -> messages.add(new Message(head.group(1), head.group(2))));
      }
    }
    return messages;
  }

  /** The longest messages, as Markdown. */
  private static String cell(List<String> texts) {
    return texts.stream()
        .map(
            text ->
                text.strip().replaceAll("\\s+", " ").replaceAll("…( ?…)+", ProgramMessages.VALUE))
        .filter(text -> WORD.matcher(text).results().count() >= WORDS_MIN)
        .distinct()
        .sorted(
            Comparator.comparingInt(String::length)
                .reversed()
                .thenComparing(Comparator.naturalOrder()))
        .limit(MESSAGES_MAX)
        .map(text -> text.replaceAll("[|*<\\[\\\\]", "\\\\$0"))
        .collect(Collectors.joining("<br>"));
  }

  private static List<Path> sources() throws IOException {
    List<Path> sources = new ArrayList<>(List.of(EXCEPTION));
    for (String module : SOURCES) {
      try (Stream<Path> files = Files.walk(ROOT.resolve(module).resolve("src/main/java"))) {
        files.filter(file -> file.toString().endsWith(".java")).sorted().forEach(sources::add);
      }
    }
    return sources;
  }

  /** The strings and constants of the sources that could be codes, in lower case. */
  private static Set<String> names(List<Path> sources) throws IOException {
    StringBuilder all = new StringBuilder();
    for (Path source : sources) {
      all.append(Files.readString(source));
    }
    return Pattern.compile("(?<=\")[a-z0-9_]++(?=\")|\\b[A-Z][A-Z_]++\\b")
        .matcher(all)
        .results()
        .map(MatchResult::group)
        .map(name -> name.toLowerCase(Locale.ROOT))
        .collect(Collectors.toSet());
  }
}
