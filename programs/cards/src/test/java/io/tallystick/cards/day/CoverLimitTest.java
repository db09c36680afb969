package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.CardEvents;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.console.PressedButton;
import java.io.IOException;
import java.nio.file.Path;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** B owes A 1,000.00 EUR in the held window 1, and has paid in 400.00. The network has 5,000.00. */
class CoverLimitTest {
  @TempDir Path folder;
  private Defaults day;

  @BeforeEach
  void holdTheWindow() {
    day = new Defaults(folder);
    day.owe("B", "A", 1_000_00, "EUR");
    day.payIn("B EUR 400");
    day.payIn("NETWORK EUR 5000");
    day.approved("member pay-in B EUR 50 --collateral --reference c");
    day.settle();
  }

  /** A later window settles first, and uses some of B's funds. */
  private void spend(long minorUnits) {
    day.owe("B", "C", minorUnits, "EUR");
    assertThat(day.settle()).doesNotContain("HELD");
  }

  private long covered() throws IOException {
    day.serve();
    return day.euros("cards-covered:B");
  }

  @ParameterizedTest
  @CsvSource({
    // spent after the request, paid in after the approval, state, covered
    "0,     0,   SETTLED, 60000",
    "0,     100, SETTLED, 50000",
    "1,     0,   HELD,    0",
    "30000, 299, HELD,    0",
    "30000, 300, SETTLED, 60000",
  })
  void theNetworkCoversAtMostWhatWasApproved(
      long spent, long paidIn, WindowState state, long covered) throws IOException {
    day.run("window cover 1");
    spend(spent);
    day.ledger.approveAll();
    if (paidIn > 0) {
      day.payIn("B EUR " + paidIn);
    }

    assertThat(covered()).isEqualTo(covered);
    assertThat(day.scheme.state(1)).isEqualTo(state);
  }

  @Test
  void theLimitOutlastsADrawAndANewCoverReplacesIt() throws IOException {
    day.press("Request network cover");
    spend(300_00);
    day.approved("window draw 1 --member B");
    assertThat(covered()).isZero();
    assertThat(day.now()).contains("exceed the approved cover of 600.00 EUR");

    day.press("Request network cover");
    assertThat(covered()).isEqualTo(850_00);
  }

  @ParameterizedTest
  @ValueSource(strings = {"approved", "declined", "expired"})
  void aLargerCoverIsRequestedOnceTheWaitingOneHasEnded(String end) throws IOException {
    day.run("window cover 1");
    spend(300_00);
    assertThat(day.run("window cover 1")).contains("request_waiting");
    assertThat(day.now()).doesNotContain("window cover");

    switch (end) {
      case "approved" -> day.ledger.approveAll();
      case "declined" -> day.ledger.declineAll();
      default -> day.ledger.expireAll();
    }
    day.approved("window cover 1" + (end.equals("declined") ? " --again" : ""));
    assertThat(covered()).isEqualTo(900_00);
  }

  @ParameterizedTest
  @CsvSource({"/cover, false", "/cover, true", "'', false", "'', true"})
  void aCoverThatAnEarlierReleaseLeftWaitingEnds(String step, boolean isDeclined)
      throws IOException {
    StateChange cover =
        new WindowReads(day.ledger).states(1).get("EUR").cover(StateChange.UNLIMITED, "anna");
    assertThat(cover.note()).isEqualTo("EUR 3 cover by anna");
    day.ledger.submit(FourEyes.change(cover, step, new Ids(), 0)).join();
    if (isDeclined) {
      day.ledger.declineAll();
      assertThat(day.run("window cover 1")).contains("request_declined");
    }

    day.approved("window cover 1" + (isDeclined ? " --again" : ""));
    assertThat(covered()).isEqualTo(600_00);
  }

  @ParameterizedTest
  @CsvSource({
    "Request network cover, up to 600.00 EUR",
    "Draw collateral,       Moves 50.00 EUR",
    "Carry the window,      no creditor is paid",
    "Suspend the member,    no new authorisations",
  })
  void theApproverReadsWhatTheClerkRead(String label, String words) {
    String effect = PressedButton.now(day.pages(), label).effect();
    day.request(label);

    assertThat(CardEvents.read(day.ledger.awaitingApproval().get(0)).orElseThrow().text())
        .contains(effect, words);
  }
}
