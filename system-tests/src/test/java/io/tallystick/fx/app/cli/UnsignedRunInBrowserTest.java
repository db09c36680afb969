package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.client.LedgerClient;
import io.tallystick.fx.bilateral.event.BilateralEvents;
import io.tallystick.fx.bilateral.event.RunEvent;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Browser;
import io.tallystick.system.TestClock;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Anna requests a run that Ben has declined, and pauses between its two signatures. */
@Tag("programs")
class UnsignedRunInBrowserTest {
  private static final Pattern ADDRESS = Pattern.compile("console: (http://\\S+)");
  private static final Path EXAMPLES = Path.of("..", "examples", "bilateral");
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final String EUROS = "Payment run EUR/";

  @TempDir Path folder;
  private final SkippingClock clock = new SkippingClock();
  private final StringWriter log = new StringWriter();
  private SignedDesk desk;
  private Browser browser;
  private OperatorTab anna;
  private OperatorTab ben;

  private static final class SkippingClock extends Clock {
    volatile Clock current = TestClock.start();

    @Override
    public Instant instant() {
      return current.instant();
    }

    @Override
    public ZoneId getZone() {
      return ZoneOffset.UTC;
    }

    @Override
    public Clock withZone(ZoneId zone) {
      return this;
    }
  }

  @Test
  void onlyHerOwnSignatureRequestsItAndOnlyBenCanApproveIt() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    try (SignedDesk started = SignedDesk.start(folder, clock);
        Browser opened = Browser.start(folder.resolve("profile"))) {
      desk = started;
      browser = opened;
      prepare();
      Path key = desk.createServerKey();
      Thread serving =
          new Thread(() -> desk.runWith(key, log, "serve", "--console", "0"), "fx serve");
      serving.start();
      try {
        await().atMost(WAIT).until(() -> ADDRESS.matcher(log.toString()).find());
        String pages = ADDRESS.matcher(log.toString()).results().findFirst().orElseThrow().group(1);
        anna = new OperatorTab(browser, folder.resolve("anna.pem"));
        ben = new OperatorTab(browser, folder.resolve("ben.pem"));
        anna.open(pages);
        ben.open(pages);
        ben.decline(EUROS);

        doNotSignLeavesNothingWaiting();
        aSignatureAfterTenMinutesRequestsNothing();
        theRequestIsAnnasAndReadsTheSameEverywhere();
      } finally {
        serving.interrupt();
        serving.join();
      }
    }
  }

  private void signTheListing() {
    anna.begin("Request the EUR run");
    anna.press("Continue");
    anna.awaitText("Lists a part of the payment run");
    anna.press("Sign and send");
    anna.awaitText("It waits for a second person if");
  }

  private void doNotSignLeavesNothingWaiting() {
    signTheListing();
    // The round that requests the dollars also passes over the euros.
    run("fixing", "agree", "B/N260107-1");
    ben.approve("B/N260107-1");
    ben.awaitText("Payment run USD/");
    assertThat(desk.approvalList()).doesNotContain(EUROS);

    anna.press("Do not sign");

    anna.finish("Nothing waits for approval.");
    assertThat(desk.approvalList()).doesNotContain(EUROS);
  }

  private void aSignatureAfterTenMinutesRequestsNothing() {
    signTheListing();
    clock.current = Clock.offset(clock.current, Duration.ofMinutes(10));
    await().atMost(WAIT).until(() -> lapses() == 2);

    anna.sign(EUROS, "was not signed within 10 minutes");

    assertThat(desk.approvalList()).doesNotContain(EUROS);
  }

  private void theRequestIsAnnasAndReadsTheSameEverywhere() throws IOException {
    String title = "Payment run EUR/2026-01-07/4: EUR 1,000,000.00 in 1 order";
    String doubt = "Declined, expired or left out before, EUR 1,000,000.00: C/T2-1.";
    signTheListing();
    anna.sign(EUROS, "It waits for a second person, who finds it on this page.");

    anna.awaitText("You requested it");
    assertThat(browser.text()).containsSubsequence(title, "Another person has to approve it.");
    assertThat(desk.approvalList())
        .containsSubsequence(
            "request", title, "for the approver", title, doubt, KeyIds.text(desk.anna.id()))
        .doesNotContain("{", "\\n", " legs");
    anna.open(desk.url() + "/console/#/approvals");
    anna.awaitText(doubt);
    assertThat(browser.text()).contains(title + " at control").doesNotContain("{", "\\n");
    anna.look("run-in-console");
    ben.approve(title, doubt);
  }

  private long lapses() {
    try (LedgerClient client = desk.client(desk.anna)) {
      return new RemoteLedger(client, Code::isOurs)
          .find(Query.of(Code.BILATERAL)).stream()
              .flatMap(row -> BilateralEvents.read(row).stream())
              .filter(RunEvent.Lapsed.class::isInstance)
              .count();
    }
  }

  private void prepare() throws IOException {
    KeyFile.write(folder.resolve("ben.pem"), desk.ben);
    try (LedgerClient ledger = desk.client(desk.anna)) {
      // This creates the account control, and is refused until that has a policy.
      desk.run(new StringWriter(), "table", "import", EXAMPLES.resolve("tables").toString());
      ControlPolicy.askNobody(ledger);
      run("table", "import", EXAMPLES.resolve("tables").toString());
      run("trade", "import", EXAMPLES.resolve("trades.csv").toString());
      run("trade", "import", EXAMPLES.resolve("b-confirmation.mt300").toString());
      run("trade", "affirm", "A/T2");
      SignedDesk.post(
          ledger,
          "/v1/accounts/control/policy",
          "{\"version\":1,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"]}"
              .formatted(KeyIds.text(desk.anna.id()), KeyIds.text(desk.ben.id())));
    }
  }

  private String run(String... arguments) {
    StringWriter written = new StringWriter();
    assertThat(desk.run(written, arguments)).as(written::toString).isZero();
    return written.toString();
  }
}
