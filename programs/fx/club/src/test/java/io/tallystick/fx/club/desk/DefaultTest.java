package io.tallystick.fx.club.desk;

import static io.tallystick.program.ledger.PaymentOutcome.DONE;
import static io.tallystick.program.ledger.PaymentOutcome.DONE_BEFORE;
import static io.tallystick.program.ledger.PaymentOutcome.WAITING;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import io.tallystick.client.UserData;
import io.tallystick.fx.club.day.DayClose;
import io.tallystick.fx.club.day.DayClose.ShortBank;
import io.tallystick.fx.club.defaults.Offer;
import io.tallystick.fx.club.event.defaults.Quote;
import io.tallystick.fx.club.position.PositionReader;
import io.tallystick.fx.club.report.NextSteps;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.currency.CurrencyPair;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.fx.trades.ledger.Ids;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.math.BigDecimal;
import java.time.Duration;
import java.time.LocalDate;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * On Thursday D buys 100 euros from A and B, and pays only 20 of the 110 dollars. C buys 50 euros
 * from A and pays in full. So 75 dollars are there for long balances of 165.
 */
class DefaultTest extends DeskCase {
  private static final LocalDate THURSDAY = Samples.VALUE_DATE;
  private static final LocalDate FRIDAY = THURSDAY.plusDays(1);
  private static final String[] OTHERS = {"A: all 0", "B: all 0", "C: EUR 9000, all 90000"};

  private int payOuts;

  @BeforeEach
  void closeWithAShortBank() {
    openWith("D: USD 20000, all 90000");
    capture(
        "D/1 buys EUR 6000 from A for USD 6600",
        "D/2 buys EUR 4000 from B for USD 4400",
        "C/3 buys EUR 5000 from A for USD 5500");
    payIn("A", "EUR", 11_000);
    payIn("B", "EUR", 4_000);
    payIn("C", "USD", 5_500);
    payIn("D", "USD", 2_000);
    settleDay();
    assertThat(desk.closeDay(THURSDAY).shorts()).containsExactly(new ShortBank("D", "USD", 9_000));
  }

  private void openWith(String defaulter) {
    open(OTHERS[0], OTHERS[1], OTHERS[2], defaulter);
  }

  private void captureFor(int daysLater, String text) {
    Trade trade = Samples.later(Samples.trade(text), daysLater);
    desk.capture(List.of(trade, Samples.mirrored(trade)));
  }

  private void openFriday() {
    now = now.plus(Duration.ofDays(1));
    desk.openDay(FRIDAY);
  }

  private String payOut(String bank, String currency, long amount) {
    payOuts++;
    return outcome(() -> desk.payOut(Samples.payment(bank, currency, amount, "o" + payOuts)));
  }

  private void approved(Supplier<PaymentOutcome> order) {
    int transfers = ledger.size();
    assertThat(List.of(order.get(), order.get())).containsOnly(WAITING);
    assertThat(ledger.size()).as("transfers without a second person").isEqualTo(transfers);
    assertThat(ledger.approveAll()).hasSize(1);
    assertThat(order.get()).isEqualTo(DONE);
    transfers = ledger.size();
    assertThat(order.get()).isEqualTo(DONE_BEFORE);
    assertThat(ledger.size()).as("transfers of a repeat").isEqualTo(transfers);
  }

  private void suspend() {
    approved(() -> desk.defaults().suspend("D", ""));
  }

  private void shareLoss() {
    approved(() -> desk.defaults().shareLoss("D", "USD", ""));
  }

  private PaymentOutcome cover(String provider, long dollars, String rate, boolean isChecked) {
    Quote quote = new Quote(CurrencyPair.parse("EUR/USD"), new BigDecimal(rate));
    return desk.defaults().cover("D", new Offer(provider, "USD", dollars, quote, "c1", isChecked));
  }

  private long position(String bank, String currency) {
    DeskRules rules = Samples.rules(OTHERS[0], OTHERS[1], OTHERS[2], "D: all 0");
    return new PositionReader(ledger, rules.tables(), rules.scales(), () -> now)
        .posted()
        .of(bank)
        .balance(currency);
  }

  private List<String> payable() {
    return desk.defaults().payOuts().payable().stream()
        .map(one -> one.bank() + ' ' + one.currency() + ' ' + one.amount())
        .toList();
  }

  private List<String> dues() {
    return desk.schedule().dues().stream()
        .filter(due -> due.amount() > 0)
        .map(
            due ->
                "%s %s %d %s"
                    .formatted(
                        due.position().member(),
                        due.position().currency(),
                        due.amount(),
                        due.position().valueDate().getDayOfWeek()))
        .toList();
  }

  private List<String> claims() {
    return desk.defaults().book().claims().stream()
        .map(claim -> claim.member() + ' ' + claim.share() + ' ' + claim.recovered())
        .toList();
  }

  private List<String> nextSteps() {
    NextSteps next = new NextSteps(new Amounts(Samples.SCALES), List::of);
    return desk.defaults().status().defaulters().stream()
        .flatMap(bank -> next.of(bank).stream())
        .map(step -> String.join(" ", step.words()))
        .toList();
  }

  private static void assertRefused(String code, Runnable command) {
    assertThatThrownBy(command::run)
        .isInstanceOfSatisfying(
            TallystickException.class, refusal -> assertThat(refusal.code()).isEqualTo(code));
  }

  @Test
  void theShortBankIsPaidNothingAndTheOthersShareTheShortCurrency() {
    assertThat(payable()).containsExactly("A USD 5500", "B USD 2000", "C EUR 5000", "D EUR 0");
    assertThat(payOut("D", "EUR", 1)).isEqualTo("bank_short");
    assertThat(payOut("C", "EUR", 5_000)).isEqualTo("DONE");

    payIn("D", "USD", 9_000);
    assertThat(payOut("D", "EUR", 10_000)).isEqualTo("DONE");
    assertThat(payOut("A", "USD", 12_100)).isEqualTo("DONE");
  }

  @Test
  void askingFirstOrOftenGainsNothing() {
    assertThat(payOut("A", "USD", 5_501)).isEqualTo("nostro_short");
    assertThat(payOut("A", "USD", 5_000)).isEqualTo("DONE");
    assertThat(payOut("A", "USD", 500)).isEqualTo("DONE");
    assertThat(payOut("A", "USD", 1)).isEqualTo("nostro_short");

    openFriday();
    desk.closeDay(FRIDAY);
    desk.save();
    openWith("D: USD 20000, all 90000");
    assertThat(payOut("A", "USD", 1)).as("after a close and a restart").isEqualTo("nostro_short");
    assertThat(payOut("B", "USD", 2_000)).isEqualTo("DONE");
  }

  @Test
  void anAllottedShareSurvivesTheNewTradesOfOtherBanks() {
    desk.defaults().payOuts().allot();
    captureFor(1, "A/4 buys EUR 3000 from C for USD 3300");
    assertThat(payOut("B", "USD", 2_000)).isEqualTo("DONE");
  }

  @Test
  void onFridayMondaysPaymentsAreKeptBackAndTuesdaysAreNot() {
    captureFor(4, "C/4 sells EUR 1000 to B for USD 1100");
    captureFor(5, "C/5 sells EUR 2000 to B for USD 2200");
    assertThat(payable()).contains("C EUR 5000");
    openFriday();
    desk.closeDay(FRIDAY);
    assertThat(payable()).contains("C EUR 4000");
  }

  @Test
  void eachShortPositionBelongsToItsOwnValueDate() {
    captureFor(1, "C/4 sells EUR 8000 to B for USD 8800");
    payIn("B", "USD", 4_400);
    openFriday();
    assertThat(desk.settle().settled()).hasSize(1);
    assertThat(dues()).containsExactly("C EUR 3000 FRIDAY", "D USD 9000 THURSDAY");
    assertThat(desk.closeDay(THURSDAY).shorts()).extracting(ShortBank::bank).containsExactly("D");

    DayClose friday = desk.closeDay(FRIDAY);
    assertThat(friday.shorts()).containsExactly(new ShortBank("C", "EUR", 3_000));
    assertThat(friday.debts()).containsExactly(new ShortBank("D", "USD", 9_000));

    payIn("D", "USD", 9_000);
    assertThat(desk.closeDay(THURSDAY).isClosed()).isTrue();
    assertThat(desk.openDays()).containsExactly(FRIDAY);
  }

  @Test
  void aSuspendedBanksTradesNeitherSettleNorCountAndItsShortPositionIsADebt() {
    captureFor(1, "D/4 sells EUR 1000 to C for USD 1100");
    captureFor(1, "C/5 sells EUR 6000 to A for USD 6600");
    assertThat(dues()).containsExactly("D USD 9000 THURSDAY");
    assertRefused("limit_in_use", () -> openWith("D: all 0"));
    openWith("D: USD 20000, all 90000");
    suspend();

    assertThat(dues())
        .as("C counted on D's euros")
        .containsExactly("C EUR 1000 FRIDAY", "D USD 9000 THURSDAY");
    assertThat(desk.closeDay(THURSDAY).isClosed()).isTrue();
    assertThat(ledger.net(Accounts.debt("D", "USD"))).isEqualTo(-9_000);
    openWith("D: all 0");
    assertThat(ledger.net(Accounts.line("D", "USD"))).isZero();

    payIn("D", "USD", 9_000);
    payIn("C", "EUR", 1_000);
    openFriday();
    assertThat(desk.closeDay(FRIDAY).isClosed()).isTrue();
    assertThat(desk.book().state(id("D/4"))).contains(TradeState.FAILED);
    assertThat(desk.book().state(id("C/5"))).contains(TradeState.SETTLED);
    assertThat(payOut("D", "EUR", 1)).isEqualTo("bank_suspended");
  }

  @Test
  void reinstatementNeedsTheDebtPaidAndASecondSuspensionASecondApproval() {
    assertRefused("bank_not_suspended", () -> desk.defaults().reinstate("D", ""));
    captureFor(1, "D/4 sells EUR 1000 to A for USD 1100");
    suspend();
    assertRefused("debt_unpaid", () -> desk.defaults().reinstate("D", ""));
    payIn("D", "USD", 9_000);
    approved(() -> desk.defaults().reinstate("D", ""));

    openFriday();
    assertThat(desk.settle().settled()).hasSize(1);
    suspend();
  }

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # provider | cents | EUR/USD | checked | the defaulter's euros afterwards, or the refusal
          A          | 9000  | 1.10    | false   | 1819
          A          | 1000  | 1.045   | false   | 9044
          A          | 1000  | 1.044   | false   | rate_unusual
          A          | 1000  | 1.156   | false   | rate_unusual
          A          | 8000  | 0.80    | true    | 0
          A          | 8001  | 0.80    | true    | cover_exceeds_balance
          A          | 9001  | 1.10    | false   | cover_exceeds_debt
          A          | 1     | 1.10    | false   | cover_too_small
          B          | 4401  | 1.10    | false   | funds_missing
          D          | 1000  | 1.10    | false   | provider_in_default
          X          | 1000  | 1.10    | false   | member_unknown
          """)
  void coverBuysItsWorthAndNoMore(
      String provider, long cents, String rate, boolean isChecked, String result) {
    suspend();
    if (result.contains("_")) {
      assertRefused(result, () -> cover(provider, cents, rate, isChecked));
      return;
    }
    approved(() -> cover(provider, cents, rate, isChecked));
    assertThat(position("D", "EUR")).isEqualTo(Long.parseLong(result));
    assertThat(position("A", "EUR")).isEqualTo(10_000 - Long.parseLong(result));
    assertThat(position("D", "USD")).isEqualTo(cents - 9_000);
    assertThat(position("A", "USD")).isEqualTo(12_100 - cents);
    assertRefused("reference_used", () -> cover(provider, cents - 1, rate, isChecked));
  }

  @Test
  void aCoverMovesOnlyItsApprovedAmountsAlthoughTheDebtHasGrown() {
    suspend();
    assertThat(cover("A", 5_500, "1.10", false)).isEqualTo(WAITING);
    assertThat(cover("A", 9_000, "1.10", false)).as("a rival request").isEqualTo(WAITING);
    Movement takenBack = Accounts.paidIn("D", "USD", 2_000).back();
    ledger.submit(List.of(Posting.of(new Ids().of("reversal"), Code.PAY_OUT, takenBack))).join();
    assertThat(ledger.waiting().stream().map(ledger::approve))
        .containsExactly("created", "exists_with_different_user_data_128");
    desk.catchUp();
    desk.defaults().advance();

    assertThat(position("D", "USD")).isEqualTo(-11_000 + 5_500);
    assertThat(position("D", "EUR")).isEqualTo(10_000 - 5_000);
  }

  @Test
  void aCoverThatRelease06LeftWaitingIsCarriedOutOnce() {
    suspend();
    Ids ids = new Ids();
    String note = "cover D USD 55.00 from A for EUR 50.00 at EUR/USD 1.1, reference c1";
    UserData digest = new UserData(ids.digest(note), 0, 0);
    List<Posting> request =
        List.of(
            Posting.of(ids.of("default/order/cover D c1"), Code.DEFAULT_ORDER, Accounts.none())
                .with(digest)
                .with(note),
            Posting.of(ids.of("default/matter/cover D c1"), Code.DEFAULT_APPROVAL, Accounts.none())
                .with(digest),
            Posting.of(
                ids.of("control/default/cover D c1"),
                Code.DEFAULT_APPROVAL,
                Ops.approval(Accounts.TURNED)));
    ledger.submit(Ops.chain(request)).join();

    approved(() -> cover("A", 5_500, "1.10", false));

    assertThat(position("D", "USD")).isEqualTo(-3_500);
    assertThat(ledger.find(ids.of("default/end/cover D c1")).orElseThrow().note())
        .isEqualTo("done " + note);
  }

  @Test
  void anOrderLapsesIfTheBankPaysBeforeItsApproval() {
    assertRefused("bank_not_suspended", () -> cover("A", 9_000, "1.10", false));
    assertRefused("bank_not_suspended", () -> desk.defaults().shareLoss("D", "USD", ""));
    suspend();
    cover("A", 9_000, "1.10", false);
    desk.defaults().shareLoss("D", "USD", "");
    payIn("D", "USD", 9_000);
    ledger.approveAll();
    desk.catchUp();

    assertThat(desk.defaults().advance())
        .extracting(ended -> ended.refusal().orElseThrow().code())
        .containsExactly("cover_exceeds_debt", "nothing_owed");
    assertThat(position("D", "EUR")).isEqualTo(10_000);
    assertRefused("reference_used", () -> cover("A", 9_000, "1.10", false));
  }

  @Test
  void theLossIsSharedByDollarValueAndRecoveredInTheSameProportion() {
    suspend();
    approved(() -> cover("A", 7_999, "0.7999", true));
    shareLoss();
    assertThat(claims()).containsExactly("A 601 0", "B 400 0");
    assertThat(payable()).contains("A USD 3500", "B USD 4000");
    assertThat(payOut("B", "USD", 4_001)).isEqualTo("funds_missing");
    assertThat(payOut("B", "USD", 4_000)).isEqualTo("DONE");

    payIn("D", "USD", 500);
    desk.settle();
    assertThat(claims()).containsExactly("A 601 300", "B 400 200");
    assertRefused("debt_unpaid", () -> desk.defaults().reinstate("D", ""));
    payIn("D", "USD", 600);
    desk.settle();
    approved(() -> desk.defaults().reinstate("D", ""));
    openFriday();
    desk.closeDay(FRIDAY);
    assertThat(payable()).contains("A USD 4101", "B USD 400", "D USD 99");
  }

  @Test
  void aShareIsDueOnTheNextSettlementDayAndABankThatLacksItIsShortThen() {
    captureFor(1, "B/4 buys EUR 3000 from C for USD 3300");
    suspend();
    shareLoss();
    assertThat(desk.closeDay(THURSDAY).isClosed()).isTrue();
    assertThat(dues()).as("3,300 and 3,600, less 4,400").containsExactly("B USD 2500 FRIDAY");

    openFriday();
    DayClose close = desk.closeDay(FRIDAY);
    assertThat(close.failed()).isEmpty();
    assertThat(close.shorts()).containsExactly(new ShortBank("B", "USD", 2_500));
    assertThat(position("A", "USD")).isEqualTo(12_100 - 5_400);
  }

  /**
   * B has 4,400 and owes a share of 3,600 on Monday. It trades with C on Friday and A on Monday.
   */
  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # cents to C | cents to A | who bears B's loss
          3300         | 1100       | A 900, C 2700
          880          | 880        | A 480, C 480
          770          | 1100       | A 1070
          """)
  void aDateCountsIfItsCloseLeftTooLittleForAShareThatWasDueLater(
      long friday, long monday, String shares) {
    captureFor(1, "B/4 buys EUR %d from C for USD %d".formatted(friday * 10 / 11, friday));
    captureFor(4, "B/5 buys EUR %d from A for USD %d".formatted(monday * 10 / 11, monday));
    payIn("A", "EUR", 1_000);
    suspend();
    desk.closeDay(THURSDAY);
    openFriday();
    shareLoss();
    assertThat(desk.closeDay(FRIDAY).shorts()).isEmpty();
    now = now.plus(Duration.ofDays(3));
    desk.openDay(FRIDAY.plusDays(3));
    assertThat(desk.closeDay(FRIDAY.plusDays(3)).shorts())
        .containsExactly(new ShortBank("B", "USD", 3_600 + friday + monday - 4_400));

    approved(() -> desk.defaults().suspend("B", ""));
    approved(() -> desk.defaults().shareLoss("B", "USD", ""));
    assertThat(desk.defaults().book().claims("B", "USD"))
        .map(claim -> claim.member() + ' ' + claim.share())
        .containsExactly(shares.split(", "));
  }

  @Test
  void settledTradesOfEveryShortDayCount() {
    captureFor(1, "D/4 buys EUR 1000 from C for USD 1100");
    captureFor(4, "D/5 buys EUR 1000 from B for USD 1100");
    payIn("D", "JPY", 5_000);
    openFriday();
    assertThat(desk.closeDay(FRIDAY).isClosed()).isTrue();
    suspend();
    shareLoss();
    assertThat(claims()).containsExactly("A 5509 0", "B 3673 0", "C 918 0");
    assertThat(desk.defaults().book().sharesDue())
        .extracting(share -> share.position().valueDate())
        .containsOnly(FRIDAY.plusDays(3));
  }

  @Test
  void withoutTradesOnItsShortDaysAllMembersInGoodStandingShareTheLoss() {
    suspend();
    desk.closeDay(THURSDAY);
    approved(() -> desk.defaults().suspend("C", ""));
    // The settlement bank reverses a pay-in that C has spent.
    ledger.open(List.of(Accounts.debtDraft("C", "USD")));
    Movement reversal =
        new Movement(Accounts.debt("C", "USD"), Accounts.bank("C", "USD"), 101, "USD");
    ledger.submit(List.of(Posting.of(new Ids().of("reversal"), Codes.BANK_DEBT, reversal))).join();

    approved(() -> desk.defaults().shareLoss("C", "USD", ""));
    assertThat(claims()).containsExactly("A 51 0", "B 50 0");
  }

  @Test
  void aWriteOffEndsTheClaimsAndMovesNoMoney() {
    suspend();
    assertRefused("nothing_owed", () -> desk.defaults().writeOff("D", "USD", true, ""));
    approved(() -> cover("A", 8_000, "0.80", true));
    shareLoss();
    payIn("D", "USD", 500);
    desk.settle();
    assertThat(nextSteps()).containsExactly("default write-off D USD");
    long before = position("A", "USD");

    approved(() -> desk.defaults().writeOff("D", "USD", true, ""));
    payIn("D", "USD", 100);
    desk.save();
    openWith("D: USD 20000, all 90000");
    desk.settle();
    assertThat(claims()).containsExactly("A 600 300", "B 400 200");
    assertThat(position("A", "USD")).isEqualTo(before);
    assertThat(desk.defaults().book().shareDue("A", "USD")).isEqualTo(600);
    approved(() -> desk.defaults().reinstate("D", ""));
    assertThat(nextSteps()).isEmpty();
  }

  @Test
  void onlyFreeBalancesOfBanksWithFundsAreOfferedAsCover() {
    suspend();
    payOut("A", "USD", 5_500);
    assertThat(nextSteps().get(0)).startsWith("default cover D USD 44.00 --provider B");
    assertThat(desk.defaults().status().defaulters().get(0).debts().get(0).unfunded())
        .isEqualTo(2_400);
    payOut("B", "USD", 2_000);
    assertThat(nextSteps())
        .as("all is unfunded")
        .containsExactly("default list", "default share-loss D USD");

    payIn("C", "USD", 9_000);
    captureFor(1, "C/4 buys EUR 1000 from A for USD 1100");
    assertThat(nextSteps().get(0))
        .as("11.00 are kept back")
        .startsWith("default cover D USD 79.00 --provider C");
  }

  @Test
  void eachStateOffersItsNextStep() {
    assertThat(nextSteps()).containsExactly("default suspend D");
    desk.defaults().suspend("D", "");
    assertThat(nextSteps()).containsExactly("approval list control");
    ledger.approveAll();
    desk.catchUp();
    assertThat(nextSteps()).containsExactly("value-date settle");
    desk.settle();
    assertThat(nextSteps())
        .containsExactly(
            "default cover D USD 90.00 --provider A --pair EUR/USD --fx-rate 1.1 --reference cover-USD-1",
            "default share-loss D USD");
    payIn("D", "USD", 9_000);
    assertThat(nextSteps()).containsExactly("default reinstate D");
  }
}
