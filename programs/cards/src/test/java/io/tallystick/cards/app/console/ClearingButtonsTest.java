package io.tallystick.cards.app.console;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.demo.DemoRun;
import io.tallystick.cards.app.demo.LivingDay;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.console.action.Action;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.memory.InMemoryLedger;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The buttons of the demonstration's day, on which BRAVO is short by 4,250.00 EUR. */
class ClearingButtonsTest {
  @TempDir Path folder;
  private final InMemoryLedger ledger = InMemoryLedger.unsigned(Code::isOurs);
  private final InstantSource clock = () -> Instant.ofEpochSecond(0, ledger.newestNs());

  @BeforeEach
  void holdAWindow() throws IOException {
    DemoRun.Place place = new DemoRun.Place(folder, CardKeys.create(new Random(1)), 1);
    new DemoRun(ledger, place, clock, line -> {}).open();
    new LivingDay(ledger, place, clock, new Random(1)).begin();
  }

  private List<ConsolePage> pages() {
    return new CardsPages(ledger, new CardBank(), folder, clock).all();
  }

  private PressedButton button(String label) {
    return PressedButton.now(pages(), label);
  }

  private PressedButton treasuryButton(String label) {
    ConsolePage treasury =
        pages().stream().filter(page -> page.name().equals("treasury")).findFirst().orElseThrow();
    return new PressedButton(treasury.read().apply(Address.parse("treasury")), label);
  }

  private int execute(Ledger used, PrintWriter out, String... words) {
    return CardsCommandLine.create(new ProgramContext(out, out, options -> used, clock, Map.of()))
        .execute(words);
  }

  private void run(String line) {
    StringWriter output = new StringWriter();
    assertThat(execute(ledger, new PrintWriter(output, true), line.split(" ")))
        .as("%s", output)
        .isZero();
    ledger.approveAll();
  }

  private void approved(PressedButton button) {
    button.run(ledger, this::execute);
    ledger.approveAll();
  }

  private String now() {
    return ShownPage.text(pages(), "now");
  }

  @Test
  void aRepeatedPayInHasToBeConfirmedAndItsApproverIsWarned() {
    button("Record a pay-in").with("amount", "500").run(ledger, this::execute);
    PressedButton again = button("Record a pay-in").with("amount", "500");
    assertThatThrownBy(again::words)
        .hasMessageContaining("500.00 EUR awaits approval. Manual pay-in window-1: console states");
    again.with(Action.IS_FURTHER, "yes").run(ledger, this::execute);
    assertThat(ledger.awaitingApproval())
        .filteredOn(row -> row.note().startsWith("Possible duplicate"))
        .hasSize(1);
    ledger.approveAll();
    assertThatThrownBy(button("Record a pay-in").with("amount", "500")::words)
        .hasMessageContaining("500.00 EUR was booked");

    approved(button("Record a pay-in"));
    assertThat(button("Settle the window").run(ledger, this::execute)).contains("SETTLED");
  }

  @Test
  void collateralIsDrawnAndTheNetworkCoversTheRest() {
    run("member pay-in BRAVO EUR 1000 --collateral --reference c");
    approved(button("Draw collateral"));
    assertThat(now()).doesNotContain("short by 4,250.00");
    assertThat(now()).as("the network cannot pay it yet").doesNotContain("window cover");
    approved(button("Record the network's pay-in"));
    button("Request network cover").run(ledger, this::execute);
    assertThat(PressedButton.remarks(pages()))
        .singleElement()
        .asString()
        .startsWith("EFFECT Short in window 1 now: BRAVO by ");
    ledger.approveAll();
    assertThat(now()).doesNotContain("BRAVO is short");
  }

  @Test
  void aWindowIsCarriedAndTheNetworksDebtIsRepaid() {
    approved(button("Carry the window"));
    approved(treasuryButton("Assign").with("amount", "5"));
    PressedButton rest = treasuryButton("Assign");
    assertThatThrownBy(rest::words).hasMessageContaining("has been assigned already");
    approved(rest.with(Action.IS_FURTHER, "yes"));
    assertThat(now()).contains("NETWORK owes 12.50 EUR");
    approved(button("Record a pay-in"));
    assertThat(now()).doesNotContain("NETWORK owes", "is short by", "is open in");
  }

  @Test
  void aDeclinedOrderIsRequestedAgainFromThePageNow() {
    approved(button("Record a pay-in"));
    approved(button("Settle the window"));
    String payOut = "member pay-out CEDAR EUR 20 --reference o-0 --out " + folder.resolve("orders");
    execute(ledger, new PrintWriter(new StringWriter()), payOut.split(" "));
    ledger.declineAll();
    assertThat(now()).contains("The order o-0 of 20.00 EUR to CEDAR was not approved");

    assertThat(button("Request again").run(ledger, this::execute)).contains("waits");

    assertThat(now()).doesNotContain("was not approved");
    assertThat(ledger.approveAll()).containsExactly("created");
    run(payOut);
    assertThat(now()).contains("1 payment order without an answer");
  }

  @Test
  void anExpiredOrderIsWithdrawnAndAnUnansweredOneRejected() {
    approved(button("Record a pay-in"));
    approved(button("Settle the window"));
    String expiring =
        "member pay-out CEDAR EUR 20 --reference o-0 --out " + folder.resolve("orders");
    execute(ledger, new PrintWriter(new StringWriter()), expiring.split(" "));
    ledger.expireAll();
    approved(treasuryButton("Withdraw the order"));
    assertThat(ShownPage.text(pages(), "treasury")).doesNotContain("was not approved");

    String payOut = "member pay-out CEDAR EUR 10 --reference o-1 --out " + folder.resolve("orders");
    run(payOut);
    run(payOut);
    approved(treasuryButton("Reject and refund"));
    assertThat(now()).doesNotContain("without an answer");
  }
}
