package io.tallystick.cards.day;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.closing.Settlement;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.WaitingRow;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** B owes A 1,000.00 EUR in window 1, and has paid in 400.00. The network has 700.00. */
class CoveredDebtTest {
  @TempDir Path folder;
  private Defaults day;

  @BeforeEach
  void holdTheWindow() {
    day = new Defaults(folder);
    day.owe("B", "A", 1_000_00, "EUR");
    day.payIn("B EUR 400");
    day.payIn("NETWORK EUR 700");
    day.settle();
  }

  private void cover() throws IOException {
    day.press("Request network cover");
    assertThat(day.run("window cover 1")).contains("(as before)");
    assertThat(day.serve()).containsExactly("out-1-A 100000");
  }

  @ParameterizedTest
  @CsvSource({
    // pay-in, credit, write-off, B's debt, B's funds, the network's funds, B's pay-out
    "0,   0,   0,   600, 0,   100, 0",
    "250, 0,   0,   350, 0,   350, 0",
    "650, 0,   0,   0,   50,  700, 0",
    "0,   200, 0,   400, 0,   300, 0",
    "0,   900, 0,   0,   0,   700, 300",
    "0,   0,   600, 0,   0,   100, 0",
    "100, 200, 250, 50,  0,   400, 0",
  })
  void payInsAndCreditsRepayTheNetworkAndAWriteOffDoesNot(
      long payIn, long credit, long writeOff, long debt, long funds, long network, long paidOut)
      throws IOException {
    cover();
    if (payIn > 0) {
      day.payIn("B EUR " + payIn);
    }
    day.owe("C", "B", credit * 100, "EUR");
    day.payIn("C EUR 900");
    assertThat(day.settle()).as("the debt holds no later window").doesNotContain("HELD");
    assertThat(day.serve())
        .isEqualTo(paidOut == 0 ? List.of() : List.of("out-2-B " + paidOut * 100));
    if (writeOff > 0) {
      day.approved("member write-off B EUR " + writeOff + " --reference lost");
      assertThat(day.run("member write-off B EUR " + writeOff + " --reference lost"))
          .contains("done before");
      assertThat(day.serve()).isEmpty();
    }

    assertThat(
            Stream.of(
                "cards-owes:B",
                "cards-covered:B",
                "set:B",
                "set:NETWORK",
                "cards-owes:NETWORK",
                "pos:B",
                "withheld:B"))
        .map(account -> day.euros(account) / 100)
        .containsExactly(-debt, debt, funds, network, 0L, 0L, 0L);
    assertThat(new Audit(day.ledger).unbacked())
        .map(ForeignTransfer::code)
        .containsOnly(Code.CORRECTION);
  }

  @Test
  void aWriteOffAboveWhatIsStillOwedIsOutOfDate() throws IOException {
    cover();
    day.run("member write-off B EUR 600 --reference lost");
    assertThat(ShownPage.json(day.pages(), "requests").findValuesAsText("kind"))
        .doesNotContain("STALE");

    day.run("member pay-in B EUR 200 --reference late");
    day.ledger.approve(day.ledger.waiting().get(1));
    day.serve();

    assertThat(ShownPage.json(day.pages(), "requests").findValuesAsText("kind")).contains("STALE");
    long debt = day.ledger.net("cards-owes:B:EUR");
    assertThat(day.ledger.approveAll()).doesNotContain("created").hasSize(1);
    assertThat(day.ledger.net("cards-owes:B:EUR")).isEqualTo(debt).isNegative();
  }

  @Test
  void collateralIsUsedBeforeAWriteOffWhoseApproverSeesWhatTheMemberKeeps() throws IOException {
    day.approved(
        "member pay-in B EUR 150 --collateral --reference c; member pay-in B USD 90 --reference d");
    cover();
    assertThat(day.run("member write-off B EUR 450 --reference lost"))
        .contains("collateral_not_drawn");

    day.press("Draw collateral");
    assertThat(day.run("member write-off B EUR 451 --reference lost"))
        .contains("amount_above_debt");
    day.run("member write-off B EUR 1 --reference part");
    assertThat(day.ledger.awaitingApproval())
        .map(WaitingRow::note)
        .contains("B owes 450.00 EUR. It keeps 90.00 USD.");
    day.ledger.approveAll();
    day.press("Write off the debt");
    day.serve();

    assertThat(day.now()).doesNotContain("owes");
    assertThat(List.of(day.euros("col:B"), day.euros("set:NETWORK"))).containsExactly(0L, 250_00L);
    assertThat(day.run("member pay-out B USD 90 --reference home")).startsWith("done");
  }

  @Test
  void aWriteOffThatARepaymentOvertakesMovesNothing() throws IOException {
    cover();
    day.run("member write-off B EUR 600 --reference lost");
    day.run("member pay-in B EUR 1 --reference late");
    day.ledger.approve(day.ledger.waiting().get(1));

    assertThat(day.ledger.approveAll()).doesNotContain("created");
    assertThat(day.euros("cards-owes:B")).isEqualTo(-599_00);
  }

  @Test
  void whatAnEarlierReleaseCoveredIsCollectedOnceThroughTheNextWindow() throws IOException {
    WindowReads reads = new WindowReads(day.ledger);
    Nets nets = reads.nets(1, "EUR");
    StateChange settled =
        reads.states(1).get("EUR").next(WindowState.SETTLED, new StateCause.Settle("anna"));
    List<Shortfall> covered = Shortfall.of(nets, reads.funds(nets, "EUR"));
    day.ledger
        .submit(
            Settlement.chain(settled, nets, covered, Settlement.Cover.IN_POSITIONS, new Ids(), 0))
        .join();

    assertThat(day.settle()).contains("B owes 600.00");
    day.approved("window cover 2");
    day.serve();
    day.payIn("B EUR 600");
    day.settle();

    assertThat(Stream.of("cards-owes:B", "set:B", "pos:B", "cards-covered:B", "pos:NETWORK"))
        .map(day::euros)
        .containsOnly(0L);
    assertThat(day.euros("set:NETWORK") + day.euros("ext:NETWORK"))
        .as("the network has lost nothing")
        .isZero();
  }
}
