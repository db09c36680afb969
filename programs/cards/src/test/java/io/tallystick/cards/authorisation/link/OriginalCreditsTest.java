package io.tallystick.cards.authorisation.link;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.app.mailbox.Statements;
import io.tallystick.cards.authorisation.routed.log.ReservationRelease;
import io.tallystick.cards.authorisation.routed.log.RoutedTrace;
import io.tallystick.cards.scheme.card.AuthorisationEvent;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.settlement.closing.WindowClosing;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** Original credits against their acquirer's limit of 1,000; see {@link CreditScript}. */
class OriginalCreditsTest {
  private static final String RULES =
      """
      credits fill the limit, and those beyond it never reach the issuer
      a 0100 1001 3=260000 -> 05; approved b 600 3=260000; c 0100 401 3=280000 @2 -> 05; approved d 400 3=280000
      credits 1000; reserved 0; owed 0; b 0101 600 3=260000 @2 -> 00; credits 1000; approved e 5000 3=200000

      funds and sales add headroom, and refunds use it
      pay-in 100; clear sale:50 refund:20 -> ok ok; a 0100 1131 3=260000 -> 05; approved b 1130 3=260000

      a decline, a time-out and a reversal release the reservation
      a 0100 900 3=260000; issuer 0100 -> 51; a gets 51; credits 0
      b 0100 900 3=260000; issuer 0100; wait 3; b gets 91; issuer 0420 -> 00; credits 0
      approved c 900 3=260000; r 0420 900 3=260000 of=c 95=200 -> 00; issuer 0420 -> 00; credits 200
      clear refund:801 refund:200:id=3 refund:800 -> acquirer_over_limit ok ok

      of two credits that exceed the limit together, the earlier one passes
      stall-reads; stall-reads @2; a 0100 600 3=260000; b 0100 600 3=260000 2=4111110000000005 @2
      resume-reads; issuer 0100 -> 00; a gets 00; resume-reads @2; b gets 05; credits 600

      other refunds and pay-outs count the reservations
      pay-in 500; approved a 1200 3=260000; clear refund:301 refund:100 -> acquirer_over_limit ok
      pay-out 201 -> member_over_limit; pay-out 200 -> ok; clear refund:1200:id=1 -> ok; credits 0

      a record matches by network id, code or RRN, and counts once
      approved a 300 3=260000; approved b 300 3=260000; approved c 300 3=280000
      clear refund:300:id=1 refund:300:code=2 refund:300:rrn=3 refund:100 refund:1 -> ok ok ok ok acquirer_over_limit
      credits 0; pass P8D; tasks

      a matching record clears whatever has become of the limit or the acquirer, but only once
      approved a 900 3=260000; table CAPS A,EUR,0; suspend
      clear refund:901:id=1 refund:900:id=1 refund:900:id=1 -> amount_exceeds_original ok amount_exceeds_original

      the rest of a credit stays reserved, and an excess or another currency is rejected
      approved a 900 3=260000; clear refund:1:id=1 refund:99:id=1 -> ok ok; credits 800
      clear refund:801:id=1 refund:5:id=1:usd -> amount_exceeds_original original_differs; credits 800
      clear refund:800:id=1 -> ok; credits 0

      a presented credit does not clear again, although there is headroom
      approved a 100 3=260000; clear refund:100:id=1 refund:100:id=1 -> ok amount_exceeds_original
      clear refund:1:code=1 refund:1:rrn=1 refund:900 -> amount_exceeds_original amount_exceeds_original ok

      a reversal leaves the presented part of a credit with the cardholder
      approved a 100 3=260000; clear refund:40:id=1 -> ok
      r 0400 100 3=260000 of=a -> 00; issuer 0420 95=40 -> 00; credits 0; r 0401 100 3=260000 of=a -> 00; owed 0
      clear refund:60:id=1 -> amount_exceeds_original

      an expired credit uses the limit until it is presented, reversed or released
      approved a 300 3=260000; approved b 300 3=260000; approved c 400 3=260000; pass P8D; credits 1000
      d 0100 1 3=260000 -> 05; clear refund:1 refund:100:id=1 -> acquirer_over_limit ok; credits 900; tasks 3.00 4.00 2.00
      r 0420 300 3=260000 id=b -> 00; issuer 0420 -> 00; credits 600; release 3; credits 200
      positions -500 500; e 0100 301 3=260000 -> 05; approved f 300 3=260000

      a released credit is neither cleared nor reversed, although there is headroom
      approved a 200 3=260000; pass P8D; release 1; r 0420 200 3=260000 id=a -> 00; owed 0
      clear refund:200:id=1 refund:1:rrn=1 -> amount_exceeds_original amount_exceeds_original

      a reversed credit, and a refund's own request, give no right to clear
      approved a 900 3=260000; r 0420 900 3=260000 of=a -> 00; issuer 0420 -> 00; approved b 5000 3=200000
      clear refund:900:id=1 refund:5000:id=2 -> amount_exceeds_original acquirer_over_limit; pass P8D; tasks

      an advice neither makes nor raises a credit
      a 0120 5000 3=260000 -> 30 44=003; approved b 10 3=260000; c 0120 5000 3=200000 id=b -> 30 44=003; credits 10

      an expired credit has a task until it is presented, reversed or released
      approved a 100 3=260000; approved b 200 3=260000; approved c 300 3=260000; clear refund:50:id=3 -> ok; tasks
      pass P8D; tasks 1.00 2.00 2.50; table CAPS A,EUR,0; clear refund:100:id=1 -> ok; tasks 2.00 2.50
      r 0420 200 3=260000 id=b -> 00; issuer 0420 -> 00; tasks 2.50
      positions -150 150; release 3; positions -400 400; tasks; clear refund:250:id=3 -> amount_exceeds_original

      without a limit a credit is still reserved, and its record ends that
      table CAPS A,EUR,none; approved a 90000000 3=260000; credits 90000000; clear refund:90000000:id=1 -> ok; credits 0

      credits use none of their issuer's limit
      table CAPS A,EUR,1000/B,EUR,100; approved a 900 3=260000; approved b 100
      """;

  @TempDir Path folder;

  static Stream<Arguments> rules() {
    return Stream.of(RULES.split("\n\n", -1))
        .map(rule -> Arguments.of((Object[]) rule.split("\n", 2)));
  }

  @ParameterizedTest(name = "{0}")
  @MethodSource("rules")
  void holds(String rule, String lines) {
    CreditScript script = new CreditScript(folder);
    script.play(lines);
    script.verifyBooks();
  }

  @Test
  void aRefundThatACreditOvertakesIsJudgedAgain() {
    CreditScript script = new CreditScript(folder);
    Ledger overtaken = beforeRefunds(script, "approved a 600 3=260000");

    assertThat(script.clear(overtaken, List.of("refund:600", "refund:400")))
        .containsExactly("acquirer_over_limit", "ok");
  }

  @ParameterizedTest
  @CsvSource({"release 1, 400", "r 0420 600 3=260000 of=a -> 00; issuer 0420 -> 00, 1000"})
  void aRecordIsRejectedIfItsCreditEndsMeanwhile(String end, long headroom) {
    CreditScript script = new CreditScript(folder);
    script.play("approved a 600 3=260000");

    assertThat(
            script.clear(
                beforeRefunds(script, end), List.of("refund:600:id=1", "refund:" + headroom)))
        .containsExactly("amount_exceeds_original", "ok");
    script.play("credits 0; tasks");
  }

  @Test
  void theOperatorSeesACreditAsSuchAndTheStepThatEndsIt() {
    CreditScript script = new CreditScript(folder);
    script.play("approved a 600 3=260000; clear refund:100:id=1 -> ok; pass P8D");
    long networkId = script.credit("1").key().networkId();

    AuthorisationEvent first = RoutedTrace.read(script.ledger, networkId).events().get(0);
    assertThat(first.name()).isEqualTo("request");
    assertThat(first.detail()).startsWith("Original credit of 6.00 EUR");
    assertThat(script.now())
        .contains("cards authorisation release " + networkId)
        .doesNotContain("position correct");
  }

  @ParameterizedTest
  @CsvSource({"id", "code", "rrn"})
  void theIssuerGetsTheNetworkIdOfTheCreditThatWasFound(String reference) {
    CreditScript script = new CreditScript(folder);
    script.play("approved a 600 3=260000; clear refund:600:" + reference + "=1 refund:5 -> ok ok");

    assertThat(script.forwardedIds()).containsExactly(script.credit("1").key().networkId(), 0L);
  }

  @Test
  void aRefundKeepsOnlyANetworkIdThatItsCardHas() {
    CreditScript script = new CreditScript(folder);
    script.play("approved a 600 3=200000; clear refund:600:id=1 refund:5:stray=1 -> ok ok");

    assertThat(script.forwardedIds()).containsExactly(script.credit("1").key().networkId(), 0L);
  }

  @Test
  void membersAndOperatorsCanTraceTheRepaymentOfAReleasedCredit() throws IOException {
    CreditScript script = new CreditScript(folder);
    script.play("approved a 600 3=260000; clear refund:100:id=1 -> ok; pass P8D; release 1");
    long networkId = script.credit("1").key().networkId();
    new Statements(script.ledger, folder).write(new WindowClosing(script.ledger).close("anna"));

    assertThat(folder.resolve("B/B-EUR-1.csv"))
        .content()
        .contains(",CORRECTION,A,5.00,EUR" + ",".repeat(15) + "credit-" + networkId + ",,,,,");
    assertThat(RoutedTrace.read(script.ledger, networkId).events())
        .last()
        .extracting(
            AuthorisationEvent::name, AuthorisationEvent::amount, AuthorisationEvent::detail)
        .containsExactly(
            "released",
            500L,
            "A repays B by the correction credit-" + networkId + ", requested by anna");
  }

  @Test
  void aReleaseRepaysOnceAndNothingIfARecordOvertakesIt() {
    CreditScript script = new CreditScript(folder);
    ReservationRelease release = new ReservationRelease(script.ledger);
    script.play("approved a 600 3=260000");
    release.release(script.credit("1"), "anna");
    script.play("positions 0 0; clear refund:100:id=1 -> ok");
    script.ledger.approveAll();
    script.play("positions -100 100; credits 500; release 1; positions -600 600; credits 0");

    assertThat(release.release(script.credit("1"), "anna").outcome())
        .isEqualTo(PaymentOutcome.DONE_BEFORE);
    script.play("positions -600 600");
    script.verifyBooks();
  }

  /** Plays some lines after the first chain of refunds was judged, and before it is submitted. */
  private static Ledger beforeRefunds(CreditScript script, String lines) {
    List<String> once = new ArrayList<>(List.of(lines));
    return new ForwardingLedger(script.ledger) {
      @Override
      public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
        if (rows.get(0).code() == Code.REFUND_MARK && !once.isEmpty()) {
          script.play(once.remove(0));
        }
        return super.submit(rows);
      }
    };
  }

  /** The model is a purse: whatever is promised to a cardholder leaves it at once. */
  @ParameterizedTest
  @ValueSource(longs = {1, 2, 3})
  void anAcquirerSpendsNoMoreThanItsLimitFundsAndSales(long seed) {
    Random random = new Random(seed);
    CreditScript script = new CreditScript(folder);
    long purse = 1_000;
    int credits = 0;
    List<String> unpresented = new ArrayList<>();
    for (int step = 0; step < 60; step++) {
      long amount = 1L + random.nextInt(500);
      boolean fits = amount <= purse;
      int choice = random.nextInt(6);
      if (choice < 2) {
        String line = fits ? "approved m%d %d 3=260000" : "m%d 0100 %d 3=260000 -> 05";
        script.play(line.formatted(step, amount));
        credits++;
        if (fits) {
          unpresented.add("refund:" + amount + ":id=" + credits);
        }
      } else if (choice == 2) {
        script.play("clear refund:" + amount + " -> " + (fits ? "ok" : "acquirer_over_limit"));
      } else if (choice == 3 && !unpresented.isEmpty()) {
        script.play("clear " + unpresented.remove(random.nextInt(unpresented.size())) + " -> ok");
      } else if (choice > 3) {
        script.play(choice == 4 ? "pay-in " + amount : "clear sale:" + amount + " -> ok");
        purse += amount;
      }
      purse -= choice <= 2 && fits ? amount : 0;
    }
    script.verifyBooks();
  }
}
