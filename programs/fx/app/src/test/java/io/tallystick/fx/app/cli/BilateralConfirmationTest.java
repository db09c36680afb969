package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.club.desk.Samples;
import io.tallystick.fx.trades.load.DeskRules;
import java.io.IOException;
import java.nio.file.Files;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Steps 1 and 2 at a bank's own desk: confirm and net. */
class BilateralConfirmationTest extends OwnDesk {
  @Test
  void aPurchaseFromOneBankAndASaleToAnotherAreFourPayments() throws IOException {
    confirmed("B", "T1", 1_000_000);
    confirmed("C", "T2", -1_000_000);
    assertThat(
            rows(
                json("schedule show").get("payments"),
                "counterparty",
                "currency",
                "amount",
                "method"))
        .containsExactly(
            "B EUR 100000000 net",
            "B USD -125000000 net",
            "C EUR -100000000 gross",
            "C USD 125000000 gross");
    assertThat(rows(json("schedule show").get("cash"), "nostro", "to_pay", "needed"))
        .containsExactly(
            "EUR-1 100000000 0",
            "EUR-1 0 0",
            "EUR-1 0 0",
            "EUR-1 0 0",
            "EUR-1 0 0",
            "USD-1 125000000 25000000",
            "USD-1 0 0",
            "USD-1 0 0",
            "USD-1 0 0",
            "USD-1 0 0");
  }

  @Test
  void netsListTheirConfirmedTrades() throws IOException {
    confirmed("B", "T1", 1000);
    confirmed("B", "T2", -400);
    ours("B", "T3", 80, ",");
    assertThat(ok("net show --csv"))
        .contains(
            "B,2027-01-13,EUR,600.00,net,,2027-01-13T10:00:00Z,A/T1,1000.00",
            "B,2027-01-13,USD,-750.00,net,,2027-01-13T10:00:00Z,A/T2,500.00")
        .doesNotContain("T3");
  }

  @Test
  void aTradeSettlesGrossUnlessBothItsCurrenciesNet() throws IOException {
    table("netting", "member,currency,cut_off,zone", "B,EUR,10:00,UTC");
    importTables();
    confirmed("B", "T1", 1000);
    ok("fixing run");
    assertThat(legs())
        .containsExactly("B/T1-1 EUR 1000 expected", "B/T1-1 USD -1250 awaiting_approval");
  }

  @Test
  void weConfirmEachMessageOfOursOnce() throws IOException {
    ours("B", "T1", 1000, ",");
    ok("fixing run");
    ours("B", "T2", 2000, "amend,T1");
    ours("B", "T3", 2000, "cancel,T2");
    theirs("B", "T9", 40, ",");
    ok("fixing run");
    ok("fixing run");
    assertThat(messages("B").split("\\{1:", -1)).hasSize(4);
    assertThat(messages("B"))
        .containsSubsequence(
            ":20:T1 :22A:NEWT",
            ":32B:EUR1000,",
            "/NETS",
            ":20:T2 :21:T1 :22A:AMND",
            ":32B:EUR2000,",
            ":20:T3 :21:T2 :22A:CANC")
        .doesNotContain("PDE");
  }

  @Test
  void messagesThatWereNotWrittenFollowAsPossibleDuplicates() throws IOException {
    ours("B", "T1", 1000, ",");
    Files.writeString(place().messages(), "no folder");
    assertThat(run("fixing run")).isNotZero();
    Files.delete(place().messages());
    ledger.pass(Duration.ofMinutes(2));
    ok("fixing run");
    assertThat(messages("B")).containsOnlyOnce(":20:T1").contains("PDE");
  }

  @Test
  void oneSideAloneIsATaskAndIsNeitherPaidNorExpired() throws IOException {
    ours("C", "T1", 1000, ",");
    theirs("B", "T9", -400, ",");
    at(DAY.plusDays(20), "12:00");
    assertThat(tasks()).containsExactly("trade_unconfirmed A/T1", "confirmation_unmatched B/XT9");
    assertThat(legs()).isEmpty();
    theirs("C", "T1", 1000, ",");
    ok("trade cancel B/XT9");
    assertThat(tasks())
        .containsExactlyInAnyOrder("awaiting_approval C/T1-1 USD", "exposure_limit C");
  }

  @Test
  void aDifferenceNamesItsField() throws IOException {
    ours("B", "T1", 1000, ",");
    ok(
        "trade import "
            + file(
                "trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date\n"
                    + "9,B,A,sell,EUR,USD,1000,1250.01,1.25,2027-01-11,"
                    + DAY));
    assertThat(tasks()).containsExactly("confirmation_differs A/T1");
    assertThat(text).contains("quote_amount: ours USD 1,250.00, theirs USD 1,250.01");
  }

  @Test
  void anAdviceWhoseCancellationCameFirstSaysSo() throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "10:01");
    ok("fixing run");
    advice("ADV2", "ADV1", 1000, -1250);
    advice("ADV1", "", 1000, -1250);
    assertThat(text).contains("already cancelled");
    assertThat(legs()).contains(NET + " USD -1250 fixing_unagreed");
  }

  @ParameterizedTest
  @CsvSource({
    "amend, 800, C/T1-2 EUR 800 received, C/USD/T1-2-C 1000",
    "cancel, 1000, C/T1-1 USD -1250 void, ''"
  })
  void ourChangeHoldsTheOrdersUntilItIsAffirmed(String action, long euros, String leg, String paid)
      throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");
    ours("C", "T2", euros, action + ",T1");
    receive("C", "EUR", 1000, "");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("change_unconfirmed A/T1", "fixing_held C/T1-1 USD");
    approved("trade affirm A/T1");
    assertThat(String.join(", ", pay())).isEqualTo(paid);
    assertThat(legs()).contains(leg);
    assertThat(ok("fixing run")).contains("fx receipt repay");
  }

  @Test
  void theirChangeHoldsTheOrdersUntilTwoPeopleOverrideIt() throws IOException {
    confirmed("C", "T1", 1000);
    theirs("C", "T2", 1000, "cancel,T1");
    ok("fixing run");
    receive("C", "EUR", 1000, "");
    assertThat(pay()).isEmpty();
    assertThat(tasks()).containsExactly("change_requested A/T1", "fixing_held C/T1-1 USD");
    approved("trade affirm A/T1");
    assertThat(pay()).containsExactly("C/USD/T1-1-C 1250");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void theirCancellationOffersToCancelOurSideToo() throws IOException {
    confirmed("C", "T1", 1000);
    theirs("C", "T2", 1000, "cancel,T1");
    assertThat(ok("fixing run")).contains("fx trade cancel A/T1");

    ok("trade cancel A/T1");

    assertThat(pay()).isEmpty();
    assertThat(tasks()).isEmpty();
  }

  @Test
  void oneOperatorCannotEndAConfirmedTrade() throws IOException {
    confirmed("C", "T1", 1000);
    assertThat(refused("trade cancel C/XT1")).contains("trade_not_ours");
    assertThat(ok("trade cancel A/T1")).contains("stands until C confirms");
    ok("trade cancel A/T1");
    assertThat(tasks()).contains("change_unconfirmed A/T1");
    assertThat(messages("C")).containsOnlyOnce(":22A:CANC");
  }

  @Test
  void everyTradeHasOurBankAndKeepsItsCounterparty() throws IOException {
    assertThat(side("B", "C", "T1", 1000, ",")).isEqualTo(1);
    assertThat(text).contains("trade_not_ours");
    ours("B", "T1", 1000, ",");
    assertThat(side("A", "C", "T2", 1000, "amend,T1")).isEqualTo(1);
    assertThat(text).contains("counterparty_changed");
  }

  @ParameterizedTest
  @ValueSource(
      strings = {
        "value-date open 2027-01-13",
        "value-date settle",
        "member pay-in B EUR 1 --reference r",
        "member pay-out B EUR 1 --reference r",
        "default suspend B"
      })
  void aClubsCommandIsRefused(String command) {
    assertThat(refused(command)).contains("desk_is_bilateral");
  }

  @Test
  void theKindOfDeskIsFixedByItsFirstTrade() throws IOException {
    ours("B", "T1", 1000, ",");
    table("own-bank", "member", "C");
    assertThat(refused("table import " + folder.resolve("tables"))).contains("desk_kind_fixed");
  }

  @Test
  void tradesBeforeTheNostrosFirstDayAreShownButNeverFixed() throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,from,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,2027-01-14,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,2027-01-14,no");
    importTables();
    confirmed("C", "T1", 1000);
    assertThat(tasks()).isEmpty();
    assertThat(legs()).isEmpty();
    assertThat(rows(json("net show"), "net", "settled_here"))
        .containsExactly("100000 false", "-125000 false");
  }

  /** An import opens the desk of its new tables before it refuses them. */
  @Test
  void aSnapshotThatAClubsDeskWritesKeepsTheFixings() throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");
    List<String> legs = legs();
    DeskRules club = Samples.rules("A: all 0");

    assertThat(Desks.open(ledger, club, place().snapshot(), this::now).save()).isTrue();

    assertThat(desk().history().taken()).as("transfers after the snapshot").isZero();
    assertThat(legs()).hasSize(2).isEqualTo(legs);
  }
}
