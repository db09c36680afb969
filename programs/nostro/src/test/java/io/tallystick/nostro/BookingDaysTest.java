package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.table.StatementHabits;
import io.tallystick.nostro.table.StatementHabits.Coverage;
import java.io.IOException;
import java.nio.file.Path;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The rule for statements, on an account that returns to its balance after every credit.
 *
 * <p>{@code 42 1 50a 70b} is statement 42 of day 1, a Tuesday, with NORTH's credits of 50 and 70
 * under the references a and b. {@code 42/1+} is its first page, and {@code T42} is an MT950. Day
 * 11 is 1 January.
 */
final class BookingDaysTest {
  @TempDir Path folder;

  static String swept(String text) {
    String[] words = text.strip().split(" ", -1);
    List<String> lines = new ArrayList<>();
    for (int at = 2; at < words.length; at++) {
      String euros = words[at].replaceAll("[a-z]", "");
      String reference = words[at].substring(euros.length());
      lines.add((words[1] + " C" + euros + " NORTH " + reference).strip());
      lines.add((words[1] + " D" + euros + " - " + reference.repeat(2)).strip());
    }
    String number = words[0].replaceAll("[T+]", "");
    return (words[0].startsWith("T") ? "950\n" : "")
        + statement(words[1], 100, 100, lines.toArray(String[]::new))
            .replace("00000/001", number)
            .replace(":60F:", number.matches(".*/[2-9]") ? ":60M:" : ":60F:")
            .replace(":62F:", words[0].endsWith("+") ? ":62M:" : ":62F:");
  }

  static String questions(TestBank bank) {
    return bank.items().stream()
        .filter(SweptAccount::isQuestion)
        .map(item -> item.kind() + " " + ChronoUnit.DAYS.between(TestBank.DAY, item.day()))
        .collect(Collectors.joining(", "));
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          a copy                               | 41 0 50a, 41 0 50a                          | -             |  50 | ''
          equal cycles                         | 41 0 50a, 42 0 50b                          | -             |  50 | CONFLICT 0
          equal cycles, separate               | 41 0 50a, 42 0 50b                          | separate      | 100 | ''
          a cycle or a correction              | 41 0 70a, 42 0 7b                           | -             |  70 | CONFLICT 0
          a cycle, separate                    | 41 0 70a, 42 0 7b                           | separate      |  77 | ''
          new references                       | 41 0 50a, 42 0 50b 7c                       | -             |  57 | CONFLICT 0
          an overlap in another order          | 41 0 9a 50b, 42 0 7c 9d                     | -             |  59 | CONFLICT 0
          an equal line beside a repeat        | 41 0 50a 9b, 42 0 9b 50c 7d                 | -             |  66 | CONFLICT 0
          a statement grows                    | 41 0 50a, 41 0 50a 70b                      | -             | 120 | ''
          a cumulative statement               | 41 0 50a, 42 0 50a 50b                      | -             | 100 | ''
          statements across each other         | 41 0 10a 50b, 42 0 50b 50c                  | -             | 110 | ''
          equal pages                          | 41/2 0 50, 41/1+ 0 50                       | -             | 100 | ''
          a correction                         | 41 0 50a 70b, 41 0 50a 7b                   | -             | 120 | CONFLICT 0
          a correction drops a credit          | 41 0 50a 70b, 41 0 50a                      | -             | 120 | CONFLICT 0
          it does so under a new number        | 41 0 50a 70b, 42 0 50a                      | -             | 120 | CONFLICT 0
          a reference has another amount       | 41 0 70b, 42 0 7b                           | -             |  70 | CONFLICT 0
          no references                        | 41 0 50, 42 0 50 7                          | -             |  57 | CONFLICT 0
          no references, separate              | 41 0 50, 42 0 50 7                          | separate      | 107 | ''
          no references, cumulative            | 41 0 50, 42 0 50 7                          | cumulative    |  57 | ''
          new references, cumulative           | 41 0 50a, 42 0 50b 7c                       | cumulative    |  57 | ''
          a cumulative bank corrects           | 41 0 50 70, 42 0 50 7                       | cumulative    | 120 | CONFLICT 0
          a correction, one reference twice    | 41 0 1a 2a 70b, 42 0 1a 2a 7b               | -             |  73 | CONFLICT 0
          a correction drops the last page     | 4/1+ 0 1a, 4/2+ 0 2b, 4/3 0 3c, 4/2 0 2b    | -             |   6 | CONFLICT 0
          references recur                     | 41 0 9a, 42 1 50a, 43 1 50a                 | -             |  59 | CONFLICT 1
          one number for equal cycles          | 41 0 50a, 41 0 50b                          | -             |  50 | CONFLICT 0
          another format ends a doubt          | 41 0 50, 42 0 50, T9 0 50 50                | -             | 100 | ''
          a second format                      | 41 0 50a, 42 0 7b, T9 0 50x 7y              | -             |  57 | ''
          a second format has more             | 41 0 50a, T9 0 50x 7y                       | -             |  57 | ''
          formats disagree                     | 41 0 50a, T9 0 7y                           | -             |  50 | CONFLICT 0
          the format may have changed          | 41 0 9a, 42 1 50b, T9 1 50x                 | -             |  59 | CONFLICT 1
          it does so on the first day          | 41 0 50a, T42 0 50x                         | -             |  50 | CONFLICT 0
          the old format goes on               | 41 0 9a, 42 1 50b, T9 1 50x, 43 2           | -             |  59 | ''
          a skipped number                     | 41 0 50a, 43 2 7b                           | -             |  57 | GAP 2
          it arrives late                      | 41 0 50a, 43 2 7b, 42 1 9c                  | -             |  66 | ''
          it arrives in another format         | 41 0 50a, 43 2 7b, T9 1 9c                  | -             |  66 | ''
          the bank skips numbers               | 41 0 50a, 45 1 7b                           | skips-numbers |  57 | ''
          the numbers are codes                | 17501 0 50a, 17601 1 7b                     | -             |  57 | ''
          a skipped page                       | 41/1+ 0 50a, 41/3 0 7b                      | -             |  57 | GAP 0
          no last page                         | 41/1+ 0 50a                                 | -             |  50 | GAP 0
          a skipped day                        | 0 0 50a, 0 2 7b                             | -             |  57 | GAP 2
          the first day is skipped             | 42 1 50a                                    | -             |  50 | GAP 1
          numbers excuse a day                 | 41 0 50a, 42 2 7b                           | -             |  57 | ''
          the bank skips days                  | 0 0 50a, 0 2 7b                             | skips-days    |  57 | ''
          a weekend                            | 41 0, 42 4 50a, 0 7 7b                      | -             |  57 | ''
          January restarts the numbers         | 250 0, 251 10 50a, 1 11 7b                  | -             |  57 | ''
          the first of January is lost         | 250 0, 251 10 50a, 2 14 7b                  | -             |  57 | GAP 14
          the last of December is lost         | 250 0, 251 9 50a, 1 11 7b                   | -             |  57 | GAP 11
          """)
  void aDayIsBookedOrAsks(String name, String files, String habit, long euros, String items)
      throws IOException {
    List<String> texts = Stream.of(files.split(",", -1)).map(BookingDaysTest::swept).toList();
    for (List<String> delivery : List.of(texts, List.of(String.join("", texts)))) {
      TestBank bank = new TestBank(folder);
      bank.tables = TestBank.tables(List.of(TestBank.NOSTRO.withHabits(habits(habit))), "AT-NORTH");
      for (int round = 0; round < 2; round++) {
        for (String file : delivery) {
          bank.load(file);
        }
        assertThat(bank.has("NORTH")).isEqualTo(euros * 100);
        assertThat(questions(bank)).isEqualTo(items);
      }
    }
  }

  private static StatementHabits habits(String word) {
    Coverage coverage =
        Stream.of(Coverage.values())
            .filter(one -> one.name().equalsIgnoreCase(word))
            .findFirst()
            .orElse(Coverage.UNKNOWN);
    return new StatementHabits(
        coverage, word.equals("skips-numbers"), word.equals("skips-days"), Optional.empty());
  }

  @ParameterizedTest
  @CsvSource({"42 0 50b 7c, true", "42 0 7c, false"})
  void theItemNamesTheHabitsThatWouldDecide(String further, boolean mayBeCumulative)
      throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(swept("41 0 50a"));
    bank.load(swept(further));

    String what = bank.item(ItemKind.CONFLICT).what();
    assertThat(what).contains("declare separate");
    assertThat(what.contains("cumulative")).as(what).isEqualTo(mayBeCumulative);

    bank.declare(Coverage.SEPARATE);
    bank.load(swept(further));
    assertThat(questions(bank)).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(mayBeCumulative ? 107_00 : 57_00);
  }

  @Test
  void anEqualLineIsNewIfTheBalancesExcludeARepeat() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 100, 80, "0 C50 NORTH", "0 D70 -"));
    bank.load(statement("0", 80, 130, "0 C50 NORTH"));

    assertThat(bank.has("NORTH")).isEqualTo(100_00);
    assertThat(questions(bank)).isEmpty();
  }

  @Test
  void unnumberedPagesThatShareAReferenceAsk() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(swept("0/1+ 0 50a"));
    bank.load(swept("0/2 0 50a"));

    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    assertThat(questions(bank)).isEqualTo("CONFLICT 0");
  }

  @Test
  void soDoesAnUnnumberedStatementThatMovesTheBalanceWithAKnownReference() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(swept("0 0 50a"));
    bank.load(statement("0", 100, 150, "0 C50 NORTH a"));

    assertThat(bank.has("NORTH")).isEqualTo(50_00);
    assertThat(questions(bank)).isEqualTo("CONFLICT 0");
  }

  @Test
  void aSecondFormatNamesThePayer() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load("950\n" + statement("0", 100, 200, "0 C50 - x", "0 C50 - y"));
    bank.load(statement("0", 100, 200, "0 C50 NORTH a", "0 C50 SOUTH b"));

    bank.assertReconciled(50_00, 50_00);
  }

  @Test
  void aSecondFormatDoesNotCreditAnAssignedPaymentAgain() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load("950\n" + statement("0", 100, 200, "0 C50 - x", "0 C50 - y"));
    bank.approve(bank.decisions().assign(bank.item(50_00).name(), "SOUTH"));
    bank.load(statement("0", 100, 200, "0 C50 NORTH a", "0 C50 SOUTH b"));

    assertThat(List.of(bank.has("SOUTH"), bank.suspense())).containsExactly(50_00L, 50_00L);
  }

  @ParameterizedTest(name = "from {0} to {1}")
  @CsvSource({"100, 150", "207, 257"})
  void anEqualLineOutsideTheOtherFormatAsksUntilAllStatementsAreThere(int opening, int closing)
      throws IOException {
    String[] middle = {"0 C50 NORTH", "0 C7 NORTH"};
    TestBank bank = new TestBank(folder);
    bank.load("950\n" + statement("0", 150, 207, middle));
    bank.load(statement("0", opening, closing, "0 C50 NORTH"));
    assertThat(questions(bank)).isEqualTo("CONFLICT 0");

    bank.load(statement("0", 150, 207, middle));
    bank.load(statement("0", 100, 150, "0 C50 NORTH"));
    bank.load(statement("0", 207, 257, "0 C50 NORTH"));
    bank.assertReconciled(157_00, 0);
  }

  @Test
  void aSecondFormatMaySortTheLines() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(statement("0", 100, 150, "0 C50 NORTH a"));
    bank.load(statement("0", 150, 157, "0 C7 NORTH b"));
    bank.load(statement("0", 157, 150, "0 D7 - c"));
    bank.load("950\n" + statement("0", 100, 150, "0 D7 -", "0 C50 NORTH", "0 C7 NORTH"));

    assertThat(questions(bank)).isEmpty();
    assertThat(bank.has("NORTH")).isEqualTo(57_00);
  }

  @Test
  void downloadsThatAlwaysOverlapLeaveMemory() throws IOException {
    TestBank bank = new TestBank(folder);
    for (int day = 1; day <= 120; day++) {
      bank.passTo(day);
      bank.load(
          statement(
              (day - 1) + "-" + day,
              99 + day,
              101 + day,
              (day - 1) + " C1 NORTH",
              day + " C1 NORTH"));
      if (day % 20 == 0) {
        assertThat(bank.saveBooks().statements()).hasSizeLessThan(50);
      }
    }
    bank.assertReconciled(121_00, 0);
  }
}
