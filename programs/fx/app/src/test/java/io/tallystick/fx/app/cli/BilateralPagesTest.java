package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.InstanceOfAssertFactories.STRING;

import io.tallystick.fx.app.event.FxEvents;
import io.tallystick.fx.app.kind.DeskBank;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.bilateral.desk.BilateralAccounts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.console.Address;
import io.tallystick.program.console.ConsolePage;
import io.tallystick.program.console.PressedButton;
import io.tallystick.program.console.ShownPage;
import io.tallystick.program.event.Event;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** The pages of a bank's own desk, and their buttons. They show Central European Time. */
class BilateralPagesTest extends OwnDesk {
  private FxPages all() {
    DeskBank bank = new DeskBank(new DeskOfFolder(place(), this::now));
    return new FxPages(ledger, () -> ledger, bank, place(), this::now);
  }

  private List<ConsolePage> pages() {
    return all().all(DeskKind.OWN);
  }

  private String page(String link) {
    return ShownPage.text(pages(), link);
  }

  private String allSelected() {
    StringJoiner keys = new StringJoiner("-");
    ShownPage.json(pages(), "now").findPath("keys").forEach(key -> keys.add(key.asText()));
    return "now?selected=" + keys;
  }

  private void press(String button) {
    press(allSelected(), button);
  }

  private void press(String link, String button) {
    ConsolePage page =
        pages().stream().filter(one -> link.startsWith(one.name())).findFirst().orElseThrow();
    new PressedButton(page.read().apply(Address.parse(link)), button)
        .run(
            ledger,
            (watched, out, words) ->
                FxCommandLine.inside(
                        new ProgramContext(out, out, options -> watched, this::now, Map.of()),
                        place())
                    .run(watched, out, words));
  }

  private void pressAndApprove(String button, String title) {
    press(button);
    assertThat(
            ledger.awaitingApproval().stream()
                .flatMap(row -> FxEvents.read(row).stream())
                .map(Event::text))
        .anyMatch(one -> one.contains(title));
    ledger.approveAll();
  }

  @Test
  void onePageShowsTheDayWithoutAClubsWords() throws IOException {
    agreedNet();
    ours("C", "T2", 400, ",");
    assertThat(page("now"))
        .contains(
            "Trade unconfirmed: A/T2",
            "A/T2|C|500.00 USD|400.00 EUR|17:00 CET|Trade unconfirmed",
            "B|" + NET + "|2027-01-13||1,000.00 EUR|17:00 CET|Expected",
            "B|" + NET + "|2027-01-13|1,250.00 USD||17:00 CET|Exposure limit",
            "USD-1|2027-01-13|0.00 USD|1,000,000.00 USD|1,250.00 USD|500.00 USD|||Covered",
            "B: 0.00 of 0.00");
    assertThat(ShownPage.followLinks(pages()))
        .contains("banks/B", "treasury/USD-1")
        .allSatisfy(
            link ->
                assertThat(page(link))
                    .doesNotContain("pay-in", "Funding", "Default", "Unmatched", "expires"));
    assertThat(page("trades/A%2FT1")).contains("[Confirmed]", "Booked as: " + NET);
    assertThat(page("search?q=Bank")).contains("B|1|0.00 USD|0.00 USD||Within limit");
    assertThat(page("banks/A")).contains("Our own bank");
  }

  @Test
  void aMenuFromBeforeTheChangeOfKindShowsNoPageOfAClub() {
    assertThat(ShownPage.text(all().all(DeskKind.CLUB), "now")).contains("Nets and gross payments");
    assertThatThrownBy(() -> ShownPage.text(all().all(DeskKind.CLUB), "defaults"))
        .hasMessageContaining("own desk");
  }

  @Test
  void buttonsEndTheTasksOfConfirmations() throws IOException {
    ours("B", "T1", 100, ",");
    pressAndApprove("Affirm A/T1", "A/T1");
    ours("B", "T2", 200, ",");
    press("Cancel A/T2");
    theirs("B", "T3", 300, ",");
    press("Drop B/XT3");
    ours("B", "T4", 400, ",");
    side("B", "A", "XT4", -400, ",");
    press("Amend A/T4");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void buttonsLeadFromAnUnagreedNetToItsWriteOff() throws IOException {
    confirmed("B", "T1", 1000);
    at(DAY, "10:01");
    ok("fixing run");
    pressAndApprove("Void " + NET, NET);
    ok("fixing run");
    String net = "B/N270113-2";
    pressAndApprove("Agree " + net, net);
    pressAndApprove("Release " + net, "1,250.00");
    ok("fixing run");
    ledger.declineAll();
    assertThat(ShownPage.json(pages(), "now").findValuesAsText("why").toString())
        .containsOnlyOnce("declined, or");
    assertThat(page("treasury"))
        .contains("fx fixing pay " + net + " USD")
        .doesNotContain("member pay-out", "close");
    press("Pay USD of " + net);
    assertThat(pay()).hasSize(1);

    receive("B", "EUR", 900, "");
    at(DAY, "16:01");
    pressAndApprove("Apply to " + net, net);
    assertThat(page("now")).contains("B: 125.00 of 0.00", "B|" + net + "|17:00 CET|100.00 EUR");
    assertThat(ok("member list")).contains("AAAADEFF own", "BBBBDEFF overdue");
    pressAndApprove("Write off EUR of " + net, "100.00");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void buttonsEndUnexpectedCredits() throws IOException {
    receive("B", "EUR", 7, "");
    pressAndApprove("Write off", "7.00");
    receive("B", "EUR", 8, "");
    pressAndApprove("Repay", "8.00");
    assertThat(items()).isEmpty();
  }

  @Test
  void cutOffsCashAndTheTableOfExceptionsComeBeforeAnyTask() throws IOException {
    for (int number = 1; number <= 12; number++) {
      ours("B", "T" + number, 100L * number, ",");
    }
    assertThat(ShownPage.json(pages(), "now").path("tasks")).hasSize(3);
    assertThat(page("now"))
        .containsSubsequence("EUR cut-off: 17:00", "Exceptions: 12", "Cash that each", "A/T1|B|");
    assertThat(ShownPage.json(pages(), "now").path("leading_rows").asInt()).isEqualTo(2);
    assertThat(ShownPage.json(pages(), "now").path("rows_before_tasks").asInt()).isOne();
    assertThat(ShownPage.json(pages(), allSelected()).path("tasks")).hasSize(10);
    assertThat(ShownPage.json(pages(), "banks/B").findValuesAsText("what"))
        .filteredOn(one -> one.startsWith("Trade"))
        .hasSize(12);
  }

  @Test
  void theLimitOfACounterpartyIsItsExposureLimit() throws IOException {
    limitOfB("1500");
    ledger.guardImports();
    assertThat(run("table import " + folder.resolve("tables"))).isEqualTo(4);
    assertThat(ledger.awaitingApproval().get(1).note())
        .contains("The exposure limit of B changes from USD 0.00 to 1500.00.");
  }

  @ParameterizedTest
  @ValueSource(strings = {"confirm", "dismiss"})
  void aProposalShowsThatItsDecisionWaits(String step) throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");
    entry("EUR", "C", 1000, "NONREF");
    assertThat(page("now")).contains("Receipt proposed").doesNotContain("proposed|Awaits approval");

    request("receipt " + step + ' ' + item());

    assertThat(page("now")).contains("Receipt proposed|Awaits approval");
  }

  @Test
  void oneButtonReleasesAllSelectedPayables() throws IOException {
    confirmed("C", "T2", 1000);
    confirmed("C", "T3", 400);
    agreedNet();
    assertThat(pay()).isEmpty();
    assertThat(page("now")).doesNotContain("Awaits approval");

    press("Release all");

    assertThat(page("now")).contains("Exposure limit|Awaits approval");
    assertThat(pay()).hasSize(3);
  }

  @Test
  void oneButtonWritesOffAllSelectedClaims() throws IOException {
    confirmed("C", "T1", 1000);
    confirmed("C", "T2", 400);
    ok("fixing run");
    receive("C", "EUR", 990, "");
    approved("receipt apply " + item() + " C/T1-1");
    approved("fixing release C/T1-1 C/T2-1");
    pay();
    at(DAY, "16:01");
    assertThat(ShownPage.json(pages(), "now").toString()).contains("EUR 10.00 open");

    pressAndApprove("Write off all", "10.00");

    assertThat(tasks()).isEmpty();
    assertThat(ledger.balance("fx-written-off:EUR").net()).isEqualTo(-410_00);
  }

  @Test
  void buttonsStopAndResumeACounterpartyWithoutPayables() throws IOException {
    press("banks/C", "Stop payments to C");

    assertThat(page("now")).contains("Exceptions: 1", "Payments stopped: C");
    assertThat(page("banks")).contains("Payments stopped");
    pressAndApprove("Resume payments to C", "Lifts the stop");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void buttonsRecallAnOrderOrSetItOff() throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");
    approved("fixing release C/T1-1");
    pay();
    confirmed("C", "T2", 1000, "cancel,T1");
    confirmed("C", "T3", 1000);
    ok("fixing run");

    press("Recall C/USD/T1-1-C");
    assertThat(page("now")).contains("Recall needed|Awaits approval");
    ledger.declineAll();
    pressAndApprove("Set off C/T3-1", "1,250.00");

    assertThat(tasks()).isEmpty();
  }

  @Test
  void thePageStatesTheNextRunAndRequestsItEarlier() throws IOException {
    table(
        "currencies",
        "currency,cut_off,zone,instalments,runs_at",
        "EUR,16:00,UTC,,\nUSD,16:00,UTC,,08:00");
    importTables();
    confirmed("C", "T1", 1000);
    ok("fixing run");
    assertThat(page("now"))
        .contains("Next run, USD: 09:00 CET", "The next USD run is due at 09:00 CET");

    pressAndApprove("Request the USD run", "USD 1,250.00 in 1 order");

    assertThat(page("now")).doesNotContain("The next USD run");
  }

  @Test
  void thePageDoesNotCallANetAFixing() throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");
    theirs("C", "T2", 1000, "cancel,T1");
    confirmed("B", "T3", 400);

    assertThat(page("now").replace("fx fixing", ""))
        .contains("Payable held", "Not booked yet")
        .doesNotContainIgnoringCase("fix");
  }

  @Test
  void aRunsCutOffIsShownInThePagesZone() throws IOException {
    confirmed("C", "T1", 1000);
    ok("fixing run");

    assertThat(ShownPage.json(pages(), "requests").path("remarks").findValuesAsText("text"))
        .singleElement(STRING)
        .startsWith("Cut-off: 17:00 CET, ");
  }

  @ParameterizedTest
  @CsvSource({
    "yes, Confirm,         0",
    "yes, Book as our own, 1",
    "no,  Apply to C/T1-1, 0",
    "no,  Book as our own, 1"
  })
  void aDebitThatEqualsAPayableIsOneTask(String shared, String button, int orders)
      throws IOException {
    table(
        "nostros",
        "nostro,currency,use,bic,account,own_bic,zone,from,credit_line,shared",
        "EUR-1,EUR,fx,NOSTDEFF,111111,AAAADEFF,UTC,2027-01-04,,no\nUSD-1,USD,fx,NOSTDEFF,222222,AAAADEFF,UTC,2027-01-04,9000,"
            + shared);
    importTables();
    confirmed("C", "T1", 1000);
    ok("fixing run");
    receive("C", "EUR", 1000, "");
    entry("USD", "D", 1250, "CUSTOMER//BK9");
    assertThat(text)
        .endsWith(shared.equals("yes") ? ": 1 for matching on a shared account " : ": 1 open ");
    assertThat(pay()).isEmpty();

    assertThat(ShownPage.json(pages(), "now").path("tasks")).hasSize(1);
    assertThat(page("now")).contains("Exceptions: 1").doesNotContain("NETWORK");
    press(button);
    ledger.approveAll();
    assertThat(pay()).hasSize(orders);
    assertThat(items()).isEmpty();
  }

  @Test
  void aStopIsOneException() throws IOException {
    confirmed("C", "T1", 1000);
    confirmed("C", "T2", 400);
    ok("fixing run");
    ok("payment stop C");
    assertThat(tasks()).containsExactly("payments_stopped C");

    assertThat(page("now"))
        .contains("Exceptions: 1", "which holds USD 1,750.00 for C/T1-1, C/T2-1");
  }

  @Test
  void tomorrowsWaitForTheReceiptIsAnExceptionToday() throws IOException {
    String terms = "EUR,USD,400,500,1.25,2027-01-11," + DAY.plusDays(1) + ",,\n";
    ok("trade import " + file(TRADE_COLUMNS + "T1,A,C,buy," + terms + "T1,C,A,sell," + terms));
    pay();
    assertThat(tasks()).containsExactly("exposure_limit C");
    assertThat(page("now")).contains("Exceptions: 1", "Exposure limit: C");
  }

  @Test
  void aButtonAgreesToTheirCancellation() throws IOException {
    confirmed("C", "T1", 1000);
    theirs("C", "T2", 1000, "cancel,T1");
    press("Cancel A/T1");
    assertThat(tasks()).isEmpty();
  }

  @Test
  void aSweepIsAssignedToOurOwnBank() throws IOException {
    entry("EUR", "D", 900, "NONREF//BK1");
    assertThat(page("now")).contains("Exceptions: 1");
    assertThat(page("now"))
        .containsSubsequence("item assign " + item() + " A", "item assign " + item() + " NETWORK");

    press("Assign to our bank");
    assertThat(ledger.approveAll()).containsExactly("created");

    assertThat(items()).isEmpty();
    assertThat(ledger.balance(BilateralAccounts.of("A", "EUR")).net()).isEqualTo(-900_00);
  }
}
