package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.program.ledger.WaitingRow;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.math.BigDecimal;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Two people confirm a trade for a counterparty, whose own messages may still arrive. */
class BilateralAffirmationTest extends OwnDesk {
  @Test
  void aLateConfirmationOfAnAffirmedTradeIsNoFurtherTrade() throws IOException {
    ours("C", "T1", 1000, ",");
    ours("C", "T2", 1000, ",");
    InMemoryLedger.Request first = request("trade affirm A/T1");
    assertThat(tasks()).containsExactly("trade_unconfirmed A/T1", "trade_unconfirmed A/T2");
    ledger.approve(first);
    theirs("C", "T1", 1000, ",");
    theirs("C", "T1", 1000, ",");
    assertThat(tasks())
        .filteredOn(task -> !task.matches(".* USD|exposure_limit C"))
        .containsExactly("trade_unconfirmed A/T2");
    confirmed("C", "T3", 1000, "cancel,T1");
    assertThat(ok("trade show A/T1")).contains("CANCELLED");
  }

  /**
   * We have two equal trades with C of USD 1,250, and C has one. A step is our command, or C's
   * messages of one file, each as its reference, its dollars and the change that it makes.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          affirm; 1 1250                                                    |
          1 1257; affirm                                                    | confirmation_differs
          affirm; 1 1257                                                    | confirmation_differs
          1 1257; affirm; 2 1250 amend 1                                    |
          affirm; 1 1257 + 2 1258 amend 1 + 3 1250 amend 2                  |
          1 1257; affirm; 2 1257 cancel 1 + 3 1250                          |
          1 1257; affirm; 3 1250; 2 1257 cancel 1                           |
          affirm; 1 1250 + 2 1250 cancel 1 + 3 1250                         |
          affirm; 1 1250; 2 1250 cancel 1; affirm; 3 1250                   |
          1 1257; affirm; 2 1250 amend 1; 3 1250 cancel 1                   | change_requested
          1 1257; affirm; 2 1250 amend 1; 3 1260 amend 2                    | change_requested
          1 1257; affirm; 2 1257 cancel 1                                   | change_requested
          affirm; 1 1257 + 2 1257 cancel 1                                  | change_requested
          affirm; 1 1257; 2 1258 amend 1 + 3 1258 cancel 2                  | change_requested
          1 1257; affirm; 2 1257 cancel 1; affirm; 3 1250                   |
          1 1257; affirm; cancel C/1                                        |
          1 1257; affirm; cancel C/1; 2 1250 amend 1                        |
          1 1257; affirm; cancel C/1; 2 1257 cancel 1                       | change_requested
          1 1257; affirm; cancel C/1; 2 1257 cancel 1; 3 1250               |
          affirm; 1 1257; amend A/T1 --like C/1                             | change_unconfirmed
          affirm; 1 1257; amend A/T1 --like C/1; affirm                     |
          affirm; 1 1257; amend A/T1 --like C/1; 2 1257 cancel 1; 3 1257    |
          """)
  void theirOneTradeConfirmsOnlyTheAffirmedOne(String steps, String task) throws IOException {
    ours("C", "T1", 1000, ",");
    List<String> sent = new ArrayList<>();
    for (String step : steps.split("; ", -1)) {
      if (step.equals("affirm")) {
        approved("trade affirm A/T1");
        ours("C", "T2", 1000, ",");
      } else if (Character.isDigit(step.charAt(0))) {
        sent.add(step);
        fromC(step);
      } else {
        ok("trade " + step);
      }
    }
    List<String> expected = new ArrayList<>(List.of("trade_unconfirmed A/T2"));
    if (task != null) {
      expected.add(task + " A/T1");
    }
    assertThat(tradeTasks()).containsExactlyInAnyOrderElementsOf(expected);
    assertThat(text).doesNotContain("capture");
    for (String repeat : sent) {
      fromC(repeat);
      assertThat(tradeTasks()).containsExactlyInAnyOrderElementsOf(expected);
    }
  }

  @Test
  void aCopyOfALateConfirmationChangesNothingAfterBothBanksHaveAmendedDifferently()
      throws IOException {
    ours("C", "T1", 1000, ",");
    approved("trade affirm A/T1");
    fromC("1 1250");
    ours("C", "T2", 2000, "amend,T1");
    fromC("2 1260 amend 1");
    List<String> before = tradeTasks();

    fromC("1 1250");

    assertThat(tradeTasks()).isEqualTo(before).contains("confirmation_unmatched C/2");
  }

  @Test
  void aCopyOfALateConfirmationIsARepeatAlsoOnceItsDayHasLeftTheMemory() throws IOException {
    ours("C", "T1", 1000, ",");
    approved("trade affirm A/T1");
    theirs("C", "T1", 1000, ",");
    confirmed("C", "T2", 1000, "cancel,T1");
    at(DAY.plusDays(14), "06:00");
    assertThat(tasks()).isEmpty();
    assertThat(desk().book().find(new TradeId("A", "T1"))).isEmpty();

    theirs("C", "T1", 1000, ",");

    assertThat(tasks()).isEmpty();
    assertThat(side("C", "A", "XT1", 2000, ",")).isEqualTo(1);
    assertThat(text).contains("trade_id_conflict");
  }

  @Test
  void theirSecondTradeConfirmsOurSecond() throws IOException {
    ours("C", "T1", 1000, ",");
    fromC("1 1257");
    approved("trade affirm A/T1");
    tasks();
    assertThat(text)
        .contains(
            "C/1 differs from the affirmed trade A/T1 in quote_amount: ours USD 1,250.00, theirs USD 1,257.00");
    ours("C", "T2", 1000, ",");
    fromC("2 1250 amend 1 + 3 1250");
    assertThat(tradeTasks()).isEmpty();
  }

  @Test
  void theApproverOfAnAffirmationSeesTheDifferingConfirmation() throws IOException {
    ours("C", "T1", 1000, ",");
    fromC("1 1257");

    request("trade affirm A/T1");

    assertThat(ledger.awaitingApproval())
        .map(WaitingRow::note)
        .anyMatch(
            note ->
                note.contains(
                    "Warning: the confirmation C/1 differs from A/T1 in quote_amount: ours USD 1,250.00, theirs USD 1,257.00."));
  }

  @Test
  void anAffirmationThatIsRepeatedAfterADifferingConfirmationTakesEffectOnce() throws IOException {
    ours("C", "T1", 1000, ",");
    request("trade affirm A/T1");
    fromC("1 1257");

    assertThat(ok("trade affirm A/T1")).contains("waits for a second person");

    assertThat(ledger.approveAll()).containsOnlyOnce("created");
    assertThat(ok("trade affirm A/T1")).doesNotContain("waits for a second");
    assertThat(tradeTasks()).containsExactly("confirmation_differs A/T1");
  }

  @Test
  void aConfirmationThatDiffersInSeveralFieldsNamesTheAffirmedTrades() throws IOException {
    ours("C", "T1", 1000, ",");
    approved("trade affirm A/T1");
    theirs("C", "T1", 2000, ",");
    assertThat(tradeTasks()).containsExactly("confirmation_unmatched C/XT1");
    assertThat(text).contains("a trade that we have affirmed (A/T1)").doesNotContain("capture");
  }

  @Test
  void equalTradesCanBeAffirmedTogether() throws IOException {
    ours("C", "T1", 1000, ",");
    ours("C", "T2", 1000, ",");
    request("trade affirm A/T1");
    request("trade affirm A/T2");
    assertThat(ledger.approveAll()).containsExactly("created", "created");
  }

  @Test
  void anAffirmationFailsIfTheTradeHasChanged() throws IOException {
    ours("C", "T1", 1000, ",");
    InMemoryLedger.Request request = request("trade affirm A/T1");
    ours("C", "T2", 2000, "amend,T1");
    assertThat(ledger.approve(request)).isNotEqualTo("created");
    assertThat(tasks()).containsExactly("trade_unconfirmed A/T2");
  }

  /** C cancels its confirmation 1, and confirms the same trade again as 3. */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          3 1250; request; approve                              | true
          3 1250; request; approve; 3 1250; 2 1250 cancel 1     | true
          3 1250; request; approve; 4 1250 cancel 3             | false
          3 1250; request; approve; 4 1260 amend 3              | false
          3 1250; request; 4 1250 cancel 3; approve             | false
          3 1250; drop; request; approve; 4 1250 cancel 3       | false
          request; 3 1250; approve; 4 1250 cancel 3             | false
          request; 3 1250; approve; 4 1260 amend 3              | false
          request; 3 1250; approve; drop; 4 1250 cancel 3       | false
          request; 3 1250; 4 1250 cancel 3; approve             | false
          """)
  void aChangeOfAReissuedConfirmationHoldsTheTrade(String steps, boolean isPaid)
      throws IOException {
    ours("C", "T1", 1000, ",");
    fromC("1 1250 + 2 1250 cancel 1");
    for (String step : steps.split("; ", -1)) {
      switch (step) {
        case "request" -> request("trade affirm A/T1");
        case "approve" -> ledger.approveAll();
        case "drop" -> ok("trade cancel C/3");
        default -> fromC(step);
      }
    }
    receive("C", "EUR", 1000, "");

    assertThat(pay()).hasSize(isPaid ? 1 : 0);
    assertThat(tradeTasks()).isEqualTo(isPaid ? List.of() : List.of("change_requested A/T1"));
  }

  @ParameterizedTest
  @CsvSource({"C, 2000, 0", "C, -2000, 1", "B, 2000, 1"})
  void aCancelledConfirmationWithOtherAmountsHoldsTheAffirmedTrade(
      String bank, long euros, int orders) throws IOException {
    ours("C", "T1", 1000, ",");
    theirs(bank, "T1", euros, ",");
    approved("trade affirm A/T1");
    theirs(bank, "T2", euros, "cancel,T1");
    receive("C", "EUR", 1000, "");

    assertThat(pay()).hasSize(orders);
  }

  @Test
  void anEqualTradeAfterAReissueIsAFurtherOne() throws IOException {
    ours("C", "T1", 1000, ",");
    fromC("1 1250 + 2 1250 cancel 1 + 3 1250");
    assertThat(ok("fixing run")).contains("C/3 confirms the same trade again");
    approved("trade affirm A/T1");
    confirmed("C", "T2", 1000);

    assertThat(tradeTasks()).isEmpty();
  }

  @Test
  void aReissueWithTheTermsOfOurAmendmentBelongsToThatTrade() throws IOException {
    confirmed("C", "T1", 1000);
    ours("C", "T2", 800, "amend,T1");
    theirs("C", "T2", 1000, "cancel,T1");
    theirs("C", "T3", 800, ",");
    approved("trade affirm A/T1");
    theirs("C", "T4", 800, "cancel,T3");

    assertThat(tradeTasks()).containsExactly("change_requested A/T2");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "1 1257; request; 2 1257 cancel 1",
        "request; 1 1257; 2 1257 cancel 1",
        "request; 1 1257 + 2 1258 amend 1 + 3 1258 cancel 2"
      })
  void aCancellationDefeatsAWaitingAffirmationAndTheNextApproverSeesIt(String steps)
      throws IOException {
    ours("C", "T1", 1000, ",");
    for (String step : steps.split("; ", -1)) {
      if (step.equals("request")) {
        request("trade affirm A/T1");
      } else {
        fromC(step);
      }
    }
    ledger.approveAll();
    receive("C", "EUR", 1000, "");

    assertThat(pay()).isEmpty();
    assertThat(tradeTasks()).contains("trade_unconfirmed A/T1");
    request("trade affirm A/T1");
    assertThat(ledger.awaitingApproval())
        .map(WaitingRow::note)
        .anyMatch(note -> note.contains("is cancelled, and may have meant this trade"));
    ledger.approveAll();
    assertThat(pay()).hasSize(1);
  }

  @ParameterizedTest
  @CsvSource({"C, 2000, false", "C, -2000, true", "B, 2000, true"})
  void theCancellationOfAnotherTradeLeavesAnAffirmationWaiting(
      String bank, long euros, boolean isAffirmed) throws IOException {
    ours("C", "T1", 1000, ",");
    theirs(bank, "T1", euros, ",");
    InMemoryLedger.Request request = request("trade affirm A/T1");
    theirs(bank, "T2", euros, "cancel,T1");

    assertThat(ledger.approve(request).equals("created")).isEqualTo(isAffirmed);
  }

  private List<String> tradeTasks() throws IOException {
    return tasks().stream().filter(task -> !task.matches(".* (USD|EUR)|exposure_limit C")).toList();
  }

  private void fromC(String messages) throws IOException {
    StringBuilder rows =
        new StringBuilder(
            "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date,action,replaces");
    for (String message : messages.split(" \\+ ", -1)) {
      String[] words = message.split(" ", 3);
      rows.append(
          "\n%s,C,A,sell,EUR,USD,1000,%s,%s,2027-01-11,%s,%s"
              .formatted(
                  words[0],
                  words[1],
                  new BigDecimal(words[1]).movePointLeft(3),
                  DAY,
                  words.length > 2 ? words[2].replace(' ', ',') : ","));
    }
    ok("trade import " + file(rows.toString()));
  }
}
