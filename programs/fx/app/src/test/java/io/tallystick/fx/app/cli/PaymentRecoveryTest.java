package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.time.LocalDate;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Payables whose order may have reached the bank in a history that a recovery has lost. */
class PaymentRecoveryTest extends PayingDesk {
  /** No order's name has a U or an O, so only its meaning as 22C can hold a payable. */
  private static final String DEBIT = "AAAAFF0125COUTFF//BK1";

  @BeforeEach
  void changeTheBicOfC() throws IOException {
    table(
        "members",
        "member,name,aggregate_limit_usd,bic",
        "A,Bank A,,AAAADEFF\nB,Bank B,9000,BBBBDEFF\nC,Bank C,9000,COUTDEFF");
    importTables();
  }

  @Test
  void afterARecoveryADebitWithTheCommonReferenceHoldsEveryPayableThatItFits() throws IOException {
    grossTrades(1, DAY);
    pay();
    confirmed("C", "T1", 400);
    confirmed("C", "T2", 400);
    recover();
    releaseAll();
    entry("USD", "D", 500, DEBIT);

    assertThat(pay()).hasSize(1);
    assertThat(legs())
        .filteredOn(leg -> leg.matches("C/T.-1 USD.* (pay_out_undecided|debit_unapplied)"))
        .hasSize(2);
    assertThat(orders().get(0).progress().awaitsDebit()).isTrue();
  }

  @Test
  void onASharedNostroALostOrdersDebitIsNotTakenForOurOwnMoney() throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,credit_line,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,9000,yes");
    importTables();
    ledger.recover(ledger.newestNs(), 0);
    entry("USD", "D", 500, DEBIT);
    grossTrades(2, DAY);
    ledger.confirmRestore();
    round();
    run("bank order release --all");
    ledger.approveAll();

    assertThat(pay()).isEmpty();
    assertThat(legs())
        .filteredOn(leg -> leg.matches(".* (pay_out_undecided|debit_unapplied)"))
        .hasSize(2);
  }

  @Test
  void aDebitWithTheFormerCommonReferenceHoldsAnAmendedTrade() throws IOException {
    confirmed("C", "T1", 400);
    recover();
    entry("USD", "D", 500, DEBIT);
    amend("504,1.26", DAY);
    releaseAll();

    assertThat(pay()).isEmpty();
    assertThat(legs()).anyMatch(leg -> leg.endsWith("USD -504 pay_out_undecided"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"B-N270113-1", "ADV1"})
  void aDebitWithTheReferenceOfAReplacedNetHoldsItsReplacement(String reference)
      throws IOException {
    agreedNet();
    recover();
    entry("USD", "D", 1250, reference + "//BK1");
    confirmed("B", "T2", 1200, "amend,T1");
    round();
    advice("ADV2", "", 1200, -1500);
    releaseAll();

    assertThat(pay()).isEmpty();
    assertThat(legs()).contains("B/N270113-2 USD -1500 pay_out_undecided");
  }

  @Test
  void aTradeThatMovesToALaterDateStaysHeld() throws IOException {
    confirmed("C", "T1", 400);
    round();
    recover();
    LocalDate later = DAY.plusDays(7);
    amend("500,1.25", later);
    at(later, "06:00");

    assertThat(pay()).isEmpty();
    assertThat(tasks()).contains("pay_out_undecided C/T1-2 USD");
    releaseAll();
    assertThat(pay()).containsExactly("C/USD/T1-2-C 500");
  }

  @Test
  void aTradeThatIsResentAfterTheCutOffIsHeldLikeItsLostNet() throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "11:00");
    ledger.recover(ledger.newestNs(), 0);
    confirmed("B", "T2", 400);
    advice("ADV1", "", 1400, -1750);
    ledger.confirmRestore();
    round();
    approved("fixing agree B/N270113-2");
    assertThat(pay()).isEmpty();
    assertThat(legs()).contains("B/N270113-2 USD -500 pay_out_undecided");

    approved("fixing void " + NET + " B/N270113-2");
    assertThat(pay()).isEmpty();
    assertThat(legs()).contains("B/N270113-3 USD -1750 pay_out_undecided");
  }

  private void recover() {
    ledger.recover(ledger.newestNs(), 0);
    ledger.confirmRestore();
  }

  private void releaseAll() throws IOException {
    round();
    ok("bank order release --all");
    ledger.approveAll();
  }

  /** Both banks amend the purchase T1 of 400 euros. */
  private void amend(String dollarsAndRate, LocalDate valueDate) throws IOException {
    String terms = "EUR,USD,400,%s,2027-01-11,%s,amend".formatted(dollarsAndRate, valueDate);
    String rows = "T2,A,C,buy,%1$s,T1\nXT2,C,A,sell,%1$s,XT1".formatted(terms);
    ok("trade import " + file(TRADE_COLUMNS + rows));
  }
}
