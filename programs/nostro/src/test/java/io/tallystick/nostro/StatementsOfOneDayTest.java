package io.tallystick.nostro;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * One amount goes in and out all day, and the bank reports the day in four files. The tests try
 * every such day. The debits go into suspense, so the member must have the sum of the credits.
 */
@Tag("ci")
final class StatementsOfOneDayTest {
  private static final int OPENING = 100;

  /** The lines that a file can have, in euros. */
  private static final List<List<Integer>> CONTENTS =
      List.of(List.of(50), List.of(-50), List.of(50, -50), List.of(50, -50, 7));

  @TempDir Path folder;

  enum Form {
    PAGES,
    PAGES_WITH_REFERENCES,
    STATEMENTS_WITH_REFERENCES
  }

  private record Day(List<List<Integer>> parts) {
    IntStream amounts(int count) {
      return parts.stream().limit(count).flatMap(List::stream).mapToInt(one -> one);
    }

    int balanceAfter(int count) {
      return OPENING + amounts(count).sum();
    }

    /** Minor units. */
    long credits() {
      return 100L * amounts(parts.size()).filter(amount -> amount > 0).sum();
    }

    String statement(Form form, int from, int to) {
      List<String> lines = new ArrayList<>();
      int[] amounts = amounts(to).toArray();
      for (int at = (int) amounts(from).count(); at < amounts.length; at++) {
        String entry = amounts[at] > 0 ? "0 C%d NORTH" : "0 D%d -";
        lines.add(entry.formatted(Math.abs(amounts[at])) + (form == Form.PAGES ? "" : " B-" + at));
      }
      return TestBank.statement(
          "0", balanceAfter(from), balanceAfter(to), lines.toArray(String[]::new));
    }

    List<String> files(Form form) {
      List<String> files = new ArrayList<>();
      for (int number = 1; number <= parts.size(); number++) {
        String text = statement(form, number - 1, number);
        files.add(
            form == Form.STATEMENTS_WITH_REFERENCES
                ? TestBank.numbered(number, text)
                : number == parts.size()
                    ? TestBank.lastPage(number, text)
                    : TestBank.page(number, text));
      }
      return files;
    }
  }

  /** Leaves out the days that overdraw the account, since the test bank cannot write them. */
  private static List<Day> days() {
    List<Day> days = List.of(new Day(List.of()));
    for (int count = 1; count <= 4; count++) {
      List<Day> longer = new ArrayList<>();
      for (Day day : days) {
        for (List<Integer> next : CONTENTS) {
          List<List<Integer>> parts = new ArrayList<>(day.parts());
          parts.add(next);
          longer.add(new Day(parts));
        }
      }
      days = longer.stream().filter(day -> day.balanceAfter(day.parts().size()) >= 0).toList();
    }
    return days;
  }

  private TestBank newBank() throws IOException {
    return new TestBank(Files.createTempDirectory(folder, "bank"));
  }

  private static void load(TestBank bank, List<String> files) throws IOException {
    for (String file : files) {
      bank.load(file);
    }
  }

  private static List<OpenItem> doubts(TestBank bank) {
    return bank.items().stream().filter(item -> item.kind() == ItemKind.CONFLICT).toList();
  }

  @ParameterizedTest(name = "{0}, last file first: {1}")
  @CsvSource({
    "PAGES, false",
    "PAGES, true",
    "PAGES_WITH_REFERENCES, false",
    "PAGES_WITH_REFERENCES, true",
    "STATEMENTS_WITH_REFERENCES, false",
    "STATEMENTS_WITH_REFERENCES, true"
  })
  void theDaysPartsBookEachCreditOnceWithoutAQuestion(Form form, boolean isReversed)
      throws IOException {
    for (Day day : days()) {
      TestBank bank = newBank();
      if (form == Form.STATEMENTS_WITH_REFERENCES) {
        // New numbers and references do not show that a statement's lines are new.
        bank.declare(Coverage.SEPARATE);
      }
      List<String> files = day.files(form);
      if (isReversed) {
        Collections.reverse(files);
      }

      load(bank, files);

      load(bank, files);

      assertThat(bank.has("NORTH")).as("%s", day).isEqualTo(day.credits());
      assertThat(bank.kinds()).as("%s", day).isSubsetOf(ItemKind.UNIDENTIFIED);
    }
  }

  @ParameterizedTest(name = "{0}, whole day first: {1}")
  @CsvSource({
    "PAGES, false",
    "PAGES, true",
    "PAGES_WITH_REFERENCES, false",
    "PAGES_WITH_REFERENCES, true",
    "STATEMENTS_WITH_REFERENCES, false",
    "STATEMENTS_WITH_REFERENCES, true"
  })
  void aStatementOfTheWholeDayAndItsPartsBookEachCreditOnce(Form form, boolean isWholeFirst)
      throws IOException {
    for (Day day : days()) {
      TestBank bank = newBank();
      List<String> files = day.files(form);
      files.add(isWholeFirst ? 0 : files.size(), day.statement(form, 0, day.parts().size()));

      load(bank, files);
      load(bank, files);

      assertThat(bank.has("NORTH")).as("%s", day).isEqualTo(day.credits());
      assertThat(bank.kinds()).as("%s", day).doesNotContain(ItemKind.GAP);
    }
  }

  @ParameterizedTest(name = "whole statement first: {0}")
  @ValueSource(booleans = {false, true})
  void aStatementAndItsPagesWithOtherReferencesDoubleNothing(boolean isWholeFirst)
      throws IOException {
    for (Day day : days()) {
      TestBank bank = newBank();
      Form form = Form.PAGES_WITH_REFERENCES;
      List<String> files = day.files(form);
      String whole = day.statement(form, 0, day.parts().size()).replace("//B-", "//Z-");
      files.add(isWholeFirst ? 0 : files.size(), TestBank.numbered(7, whole));

      load(bank, files);
      load(bank, files);

      if (isWholeFirst || doubts(bank).isEmpty()) {
        assertThat(bank.has("NORTH")).as("%s", day).isEqualTo(day.credits());
      } else {
        assertThat(bank.has("NORTH")).as("%s", day).isLessThanOrEqualTo(day.credits());
      }
    }
  }

  @ParameterizedTest(name = "{0}, whole day first: {1}")
  @CsvSource({
    "PAGES_WITH_REFERENCES, false",
    "PAGES_WITH_REFERENCES, true",
    "STATEMENTS_WITH_REFERENCES, false",
    "STATEMENTS_WITH_REFERENCES, true"
  })
  void referencesPlaceAPartWhereTheBalanceRecursAHundredTimes(Form form, boolean isWholeFirst)
      throws IOException {
    Day day = new Day(Collections.nCopies(100, List.of(50, -50)));
    TestBank bank = newBank();
    List<String> files = new ArrayList<>(day.files(form).subList(50, 51));
    files.add(isWholeFirst ? 0 : 1, day.statement(form, 0, day.parts().size()));

    load(bank, files);

    assertThat(bank.has("NORTH")).isEqualTo(day.credits());
  }
}
