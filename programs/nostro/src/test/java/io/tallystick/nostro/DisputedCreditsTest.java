package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.NOSTRO;
import static io.tallystick.nostro.TestBank.notice;
import static io.tallystick.nostro.TestBank.numbered;
import static io.tallystick.nostro.TestBank.statement;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.match.ItemKind;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.reconcile.NostroFunds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * The bank's correction reserves a member's difference. The account opens with 100.00 of no member.
 */
final class DisputedCreditsTest {
  @TempDir Path folder;
  private TestBank bank;

  @BeforeEach
  void open() {
    bank = new TestBank(folder);
  }

  /** Imports statement 1, whose lines are such as {@code C90 NORTH B1}. */
  private LoadedFile load(String lines) throws IOException {
    String[] all = lines.isEmpty() ? new String[0] : lines.split(", ");
    int sum =
        Arrays.stream(all)
            .map(line -> line.substring(0, line.indexOf(' ')))
            .mapToInt(one -> Integer.parseInt(one.replace("C", "").replaceFirst("^R?D|^R", "-")))
            .sum();
    String[] dated = Arrays.stream(all).map(line -> "0 " + line).toArray(String[]::new);
    return bank.load(numbered(1, statement("0", 100, 100 + sum, dated)));
  }

  private long reserved(String member) {
    return bank.ledger.net("cards-reserved:set:" + member + ":EUR") / 100;
  }

  private long cash() {
    return new NostroFunds(bank.money).cash(NOSTRO, bank.tables) / 100 - 100;
  }

  private String day() {
    return bank.item(ItemKind.CONFLICT).name();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # correction        | booked                     | corrected to               | NORTH | SOUTH | cash
          a smaller amount    | C90 NORTH B1               | C9 NORTH B1                | 81    | 0     | 9
          a larger amount     | C9 NORTH B1                | C90 NORTH B1               | 0     | 0     | 9
          another payer       | C90 NORTH B1, C1 SOUTH B2  | C91 SOUTH B1               | 90    | 0     | 91
          no payer any more   | C90 NORTH B1               | C9 - B1                    | 81    | 0     | 9
          another entry       | C90 NORTH B1               | C9 - B7                    | 90    | 0     | 0
          two members         | C50 NORTH B1, C40 SOUTH B2 | C20 NORTH B1, C45 SOUTH B2 | 30    | 0     | 65
          one of two credits  | C50 NORTH B1, C40 NORTH B2 | C50 NORTH B1, C4 NORTH B2  | 36    | 0     | 54
          a credit in suspense| C90 - B1, C5 SOUTH B2      | C9 - B1, C5 SOUTH B2       | 0     | 0     | 5
          a larger charge     | C90 NORTH B1, D1 - B2      | C90 NORTH B1, D10 - B2     | 0     | 0     | 80
          """)
  void theDifferenceIsReservedUntilTheCorrectionIsDismissed(
      String name, String booked, String corrected, long north, long south, long cash)
      throws IOException {
    load(booked);
    List<Long> before = List.of(bank.has("NORTH"), bank.has("SOUTH"), cash());
    load(corrected);

    assertThat(List.of(reserved("NORTH"), reserved("SOUTH"), cash()))
        .containsExactly(north, south, cash);
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).isEqualTo(before.subList(0, 2));

    bank.approve(bank.decisions().dismiss(day(), false));
    bank.bookDue();
    assertThat(List.of(reserved("NORTH"), reserved("SOUTH"), cash()))
        .containsExactly(0L, 0L, before.get(2));
  }

  /** The model is the decision itself: what it takes must have been reserved, and no more. */
  @ParameterizedTest
  @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12, 13, 14, 15, 16, 17, 18, 19, 20})
  void whatCanBeUsedIsTheLesserOfBothDecisions(int seed) throws IOException {
    Random random = new Random(seed * 7919L);
    List<String> lines = new ArrayList<>();
    IntStream.range(0, 4).forEach(at -> lines.add(line(random, at, 10)));
    load(String.join(", ", lines));
    List<Long> dismissed = usable();
    Collections.shuffle(lines, random);
    lines.set(0, line(random, 7, 40));
    lines.set(1, line(random, 8, 1));
    load(String.join(", ", lines));
    List<Long> meanwhile = usable();

    bank.approve(bank.decisions().accept(day()));
    bank.bookDue();
    List<Long> accepted = usable();

    assertThat(meanwhile)
        .isEqualTo(
            IntStream.range(0, 3)
                .mapToObj(at -> Math.min(dismissed.get(at), accepted.get(at)))
                .toList());
    assertThat(List.of(reserved("NORTH"), reserved("SOUTH"))).containsOnly(0L);
  }

  private static String line(Random random, int number, int least) {
    String payer = List.of("NORTH", "SOUTH", "-").get(random.nextInt(3));
    String mark = payer.equals("-") && random.nextBoolean() ? "D" : "C";
    return "%s%d %s B%d".formatted(mark, least + random.nextInt(9), payer, number);
  }

  private List<Long> usable() {
    return List.of(
        bank.has("NORTH") / 100 - reserved("NORTH"),
        bank.has("SOUTH") / 100 - reserved("SOUTH"),
        cash());
  }

  @Test
  void anApprovedCorrectionStaysReservedUntilItIsBooked() throws IOException {
    load("C90 NORTH B1");
    load("C9 NORTH B1");
    bank.approve(bank.decisions().accept(day()));
    new PayingBank(bank, folder.resolve("bank")).reserveDisputed(bank.ledger);
    assertThat(List.of(reserved("NORTH"), cash())).containsExactly(81L, 9L);

    bank.bookDue();
    assertThat(reserved("NORTH")).isZero();
    bank.assertReconciled(9_00, 0);
  }

  @Test
  void spentMoneyStopsOnlyItsMemberAndIsNoDebt() throws IOException {
    PayingBank program = new PayingBank(bank, folder.resolve("bank"));
    load("C90 NORTH B1, C20 SOUTH B2");
    program.payApproved(new PayOut("NORTH", "EUR", 50_00, "first"));
    load("C9 NORTH B1, C20 SOUTH B2");

    assertThatThrownBy(() -> program.pay(new PayOut("NORTH", "EUR", 1_00, "second")))
        .hasMessageContaining("NORTH has spent 41.00 EUR of a credit that the bank disputes");
    assertThat(bank.money.debts().of(TestBank.MEMBERS)).isEmpty();
    program.payApproved(new PayOut("SOUTH", "EUR", 20_00, "other"));

    bank.approve(bank.decisions().dismiss(day(), false));
    program.payApproved(new PayOut("NORTH", "EUR", 40_00, "second"));
    assertThat(List.of(bank.has("NORTH"), bank.has("SOUTH"))).containsOnly(0L);
  }

  @Test
  void theAlarmAndTheTaskNameMemberAndAmountAmongManyItems() throws IOException {
    String charges = ", D1 - B2, D2 - B3, D3 - B4";
    load("C90 NORTH B1" + charges);

    assertThat(load("C9 NORTH B1" + charges).alarms())
        .singleElement()
        .asString()
        .contains("81.00 EUR of NORTH is disputed")
        .doesNotContain(" 0.00");
    assertThat(ShownTasks.of(bank, folder))
        .contains("A corrected credit", "81.00 EUR of NORTH is disputed");
    assertThat(bank.item(ItemKind.CONFLICT).shownAmount()).isEqualTo(81_00);
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          C90 NORTH B1 | C90 NORTH B1, D150 - B2 | It waits for cash, because the nostro account EUR1 holds only 40.00 EUR
          C90 NORTH B1, C900 SOUTH B2 | C90 NORTH B1, C9 SOUTH B2, D120 - B3 | and without the disputed 1011.00 EUR
          C90 NORTH B1 | C9 NORTH B1 | 81.00 EUR of NORTH is disputed, and funds nothing. Decide
          """)
  void theTaskOfAnUnpaidOrderNamesTheCause(String booked, String corrected, String cause)
      throws IOException {
    load(booked);
    new PayingBank(bank, folder.resolve("bank")).approve(new PayOut("NORTH", "EUR", 80_00, "o"));
    load(corrected);

    assertThat(ShownTasks.of(bank, folder))
        .contains("is approved, but not paid", cause)
        .doesNotContain("has the funds");
  }

  @Test
  void aDisputedCreditIsNotReturnedToItsPayer() throws IOException {
    load("C90 - B1");
    String credit = bank.item(90_00).name();
    load("C9 - B1");

    Counterparty payer = new Counterparty("AT-OTHER", "OTHRATWW", "Other", "OTHRATWW");
    assertThatThrownBy(
            () ->
                new PayingBank(bank, folder.resolve("bank"))
                    .returns()
                    .giveBack(credit, payer, "anna"))
        .hasMessageContaining("the bank disputes the credit " + credit);
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # the statement        | its lines    | reserved
          lacks the credit       | ''           | 90
          has less               | C9 NORTH B1  | 90
          confirms it            | C90 NORTH B1 | 0
          may have it in a total | C120 - B1    | 0
          """)
  void aNoticeThatItsStatementLacksIsReserved(String name, String lines, long reserved)
      throws IOException {
    bank.load(notice("910", "N-1", "90,", ":52A:NORTATWW"));
    assertThat(reserved("NORTH")).isZero();
    load(lines);
    assertThat(reserved("NORTH")).isEqualTo(reserved);
  }
}
