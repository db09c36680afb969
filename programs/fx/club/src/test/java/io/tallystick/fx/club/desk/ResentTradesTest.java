package io.tallystick.fx.club.desk;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Delivery;
import io.tallystick.fx.trades.book.MatchedTrade;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.VenueIds;
import io.tallystick.fx.trades.book.VenueReport;
import io.tallystick.fx.trades.event.trade.TradesAdmitted;
import io.tallystick.fx.trades.event.trade.TradesAdmitted.Admitted;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.event.Event;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * The ledger is recovered after the cut-off. It has kept both banks' funding and A's side of trade
 * 0, in which A buys 500 euro cents from B.
 */
class ResentTradesTest extends DeskCase {
  private static final DeskRules RULES = Samples.rules("A: all 0", "B: all 0");

  private final List<String> refusals = new ArrayList<>();

  @BeforeEach
  void recover() {
    restart(Requester.PERSON);
    payIn("A", "USD", 10_000_000);
    payIn("B", "EUR", 10_000_000);
    play("A new 0 500");
    ledger.recover(ledger.newestNs(), 0);
    now = Samples.SETTLE;
    restart(Requester.PERSON);
    settleDay();
  }

  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                  | steps                                                                     | A gets | refusals
          both sides were lost    | A new 1 100; B new 1 100; admit; approve                                  | 100 |
          one side was lost       | B new 0 500; admit; approve                                               | 500 |
          over FIX                | fix A new 1 100; fix B new 1 100; admit; approve                          | 100 |
          FIX needs it too        | fix A new 1 100; fix B new 1 100; fix B new 0 500                         | 0   |
          one person is too few   | B new 0 500; admit                                                        | 0   |
          repeats                 | B new 0 500; admit; admit; approve; B new 0 500; admit; resume; B new 0 500 | 500 |
          a restart admits none   | B new 0 500; restart                                                      | 0   |
          nor loses one           | B new 0 500; restart; admit; restart; approve                             | 500 |
          only the named trade    | B new 0 500; A new 1 100; B new 1 100; admit B/1; approve                 | 100 |
          not a later trade       | B new 0 500; admit; A new 1 100; B new 1 100; approve                     | 500 |
          not a later amendment   | B new 0 500; admit; A amend 1 0 900; B amend 1 0 900; approve             | 0   |
          a resent amendment      | B new 0 500; A amend 1 0 900; B amend 1 0 900; admit; approve             | 900 |
          a resent cancellation   | B new 0 500; A cancel c 0; B cancel c 0; admit; approve                   | 0   |
          declined                | B new 0 500; admit; decline; admit; approve                               | 0   | request_declined
          declined by mistake     | B new 0 500; admit; decline; again; admit; approve                        | 500 |
          an expired request      | B new 0 500; admit; expire; admit; approve                                | 500 |
          a close waits           | B new 0 500; close; admit; approve; close                                 | 500 | admission_pending
          a closed date stays so  | close; B new 0 500                                                        | 0   | value_date_closed
          resent too late         | resume; B new 0 500                                                       | 0   | after_cut_off
          requested too late      | B new 0 500; resume; admit; close                                         | 0   | admission_closed
          approved too late       | B new 0 500; admit; resume; approve                                       | 0   |
          """)
  void aLateTradeSettlesOnlyIfTwoPeopleAdmitIt(
      String name, String steps, long euros, String refused) {
    play(steps);

    assertThat(balance("A", "EUR")).isEqualTo(euros);
    assertThat(refusals).isEqualTo(Stream.ofNullable(refused).toList());
    play("resume; restart");
    assertThat(desk.book().trades()).allMatch(view -> view.state().isEnd());
    assertThat(balance("A", "EUR")).isEqualTo(euros);
  }

  @Test
  void theApproverSeesWhatEachSidePays() {
    play("B new 0 500; admit");

    Event event = TradesAdmitted.of(ledger.awaitingApproval().get(0));
    assertThat(event.note()).isEqualTo("2026-11-12 A/0 USD 5.50 B/0 EUR 5.00");
    assertThat(event.text()).endsWith("A/0 pays USD 5.50 and B/0 pays EUR 5.00 on 2026-11-12.");
    assertThat(desk.schedule().dues()).isEmpty();
  }

  @ParameterizedTest
  @CsvSource({"A/0 USD 0.11 B/0 EUR 0.10", "A/0 USD 5.50 B/0 EUR 5.00"})
  void anApprovalOfOtherAmountsAdmitsNothingWhateverItsNote(String note) {
    Trade other = Samples.trade("A/0 buys EUR 10 from B for USD 11");
    Admitted shown = Admitted.of(new MatchedTrade(other, Samples.mirrored(other)), Samples.SCALES);
    List<Posting> signed = TradesAdmitted.request(List.of(shown), 0);
    ledger.submit(List.of(signed.get(0).with("2026-11-12 " + note), signed.get(1))).join();

    play("B new 0 500; approve");

    assertThat(balance("A", "EUR")).isZero();
  }

  @Test
  void manyTradesTakeSeveralRequests() {
    capture(
        IntStream.rangeClosed(1, TradesAdmitted.TRADES_OF_REQUEST_MAX + 1)
            .mapToObj(number -> "A/%032d buys EUR 10 from B for USD 11".formatted(number))
            .toArray(String[]::new));

    play("admit; admit; approve");
    assertThat(refusals).isEmpty();
    assertThat(desk.book().matched()).hasSize(1);
    play("admit; approve");
    assertThat(balance("A", "EUR")).isEqualTo(10L * (TradesAdmitted.TRADES_OF_REQUEST_MAX + 1));
  }

  private void restart(Requester requester) {
    desk =
        Clubs.open(
            new RequestingLedger(ledger, requester), RULES, folder.resolve("desk"), () -> now);
  }

  /** As under {@code serve}, a settlement follows each step. */
  private void play(String steps) {
    for (String step : steps.split("; ")) {
      try {
        take(step);
      } catch (TallystickException refusal) {
        refusals.add(refusal.code());
      }
      desk.settle();
    }
  }

  private void take(String step) {
    String[] words = step.split(" ", 2);
    switch (words[0]) {
      case "admit" -> desk.lateTrades().admit(words.length > 1 ? Set.of(id(words[1])) : Set.of());
      case "approve" -> ledger.approveAll();
      case "decline" -> ledger.declineAll();
      case "expire" -> ledger.expireAll();
      case "resume" -> ledger.confirmRestore();
      case "close" -> desk.closeDay(Samples.VALUE_DATE);
      case "again" -> restart(Requester.PERSON_AGAIN);
      case "restart" -> {
        assertThat(desk.save()).isTrue();
        restart(Requester.PERSON);
      }
      case "fix" -> {
        VenueReport report =
            new VenueReport("X", "X", 1, VenueIds.NONE, VenueReport.Resent.RETRANSMITTED);
        send(
            Samples.message(words[1])
                .delivered(new Delivery(report, Set.of("X"), Optional.empty(), false)));
      }
      default -> send(Samples.message(step));
    }
  }

  private void send(TradeMessage message) {
    desk.apply(List.of(message)).get(0).refusal().ifPresent(one -> refusals.add(one.code()));
  }
}
