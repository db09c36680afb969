package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cards.app.cli.CardsCommandLine;
import io.tallystick.cards.app.demo.DemoRun;
import io.tallystick.cards.app.demo.LivingDay;
import io.tallystick.cards.scheme.token.CardKeys;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.TransferQuery;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.remote.ControlPolicy;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.system.Browser;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.io.TempDir;

/**
 * Anna and Ben finish a day of each program in their tabs. The servers have a key of their own.
 * Writes screenshots to {@code target/console}.
 */
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("programs")
class DaysInBrowserTest {
  private static final Pattern ADDRESS = Pattern.compile("console: (http://\\S+)");
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final String APPROVALS = "/v1/accounts/control/approvals";
  private static final String WAITS = "It waits for a second person, who finds it on this page.";

  private final SigningKey server = SigningKey.generate();
  private final SigningKey auditor = SigningKey.generate();
  private Path folder;
  private SignedDesk node;
  private LedgerClient ledger;
  private Browser browser;
  private OperatorTab anna;
  private OperatorTab ben;
  private Thread serving;
  private volatile Instant deskTime = Instant.parse("2026-11-10T12:00:00Z");

  @BeforeAll
  void start(@TempDir Path temporary) throws IOException {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    folder = temporary;
    node = SignedDesk.start(folder);
    addKey("server", server, "\"submit\",\"read\",\"admin\"");
    addKey("auditor", auditor, "\"read\"");
    KeyFile.write(folder.resolve("ben.pem"), node.ben);
    ledger = node.client(server);
    leaveAHeldWindow();
    leaveAShortBank();
    SignedDesk.post(
        ledger,
        "/v1/accounts/control/policy",
        "{\"version\":1,\"approvals\":1,\"change_approvals\":1,\"approvers\":[\"%s\",\"%s\"],\"key_names\":{\"%1$s\":\"Anna\",\"%2$s\":\"Ben\"}}"
            .formatted(KeyIds.text(node.anna.id()), KeyIds.text(node.ben.id())));
    browser = Browser.start(folder.resolve("profile"));
    anna = new OperatorTab(browser, folder.resolve("anna.pem"));
    ben = new OperatorTab(browser, folder.resolve("ben.pem"));
  }

  private void addKey(String name, SigningKey key, String roles) throws IOException {
    KeyFile.write(folder.resolve(name + ".pem"), key);
    try (LedgerClient operator = node.client(node.operator)) {
      SignedDesk.post(
          operator,
          "/v1/participants/fx/keys",
          "{\"public_key\":\"%s\",\"roles\":[%s]}"
              .formatted(PublicKeyText.write(key.publicKey()), roles));
    }
  }

  /** BRAVO is short by 4,250.00 EUR. An arbitration and a bank charge are open too. */
  private void leaveAHeldWindow() throws IOException {
    RemoteLedger cards = new RemoteLedger(ledger, io.tallystick.cards.scheme.ledger.Code::isOurs);
    DemoRun.Place place =
        new DemoRun.Place(folder.resolve("cards"), CardKeys.create(new Random(1)), 1);
    new DemoRun(cards, place, node.clock, line -> {}).open();
    ControlPolicy.askNobody(ledger);
    new LivingDay(cards, place, node.clock, new Random(1)).begin();
  }

  /**
   * D has bought 100 euros from A, and is short of 90 dollars. Two later trades differ by a cent.
   */
  private void leaveAShortBank() throws IOException {
    Path tables = Files.createDirectories(folder.resolve("tables"));
    Files.writeString(
        tables.resolve("members.csv"),
        "member,name,aggregate_limit_usd\nA,Alpha,0\nB,Beta,0\nD,Delta,1000\n");
    Files.writeString(tables.resolve("limits.csv"), "member,currency,short_limit\nD,USD,1000\n");
    Files.writeString(
        tables.resolve("currencies.csv"),
        "currency,cut_off,zone,instalments\nEUR,15:00,UTC,1\nUSD,15:00,UTC,1\n");
    Files.writeString(
        tables.resolve("rates.csv"),
        "currency,usd_rate,haircut_ppm,valid_from\nEUR,1.1,50000,2026-01-01\nEUR,0.8,50000,2026-11-12 18:00Z\n");
    Path trades =
        Files.writeString(
            folder.resolve("trades.csv"),
            """
            trade_id,party,counterparty,side,base,quote,base_amount,quote_amount,rate,trade_date,value_date
            1,D,A,buy,EUR,USD,100,110,1.1,2026-11-10,2026-11-12
            1,A,D,sell,EUR,USD,100,110,1.1,2026-11-10,2026-11-12
            2,A,B,buy,EUR,USD,1000,1100.01,1.1,2026-11-10,2026-11-20
            2,B,A,sell,EUR,USD,1000,1100.00,1.1,2026-11-10,2026-11-20
            """);
    fx(0, "table", "import", tables.toString());
    fx(0, "trade", "import", trades.toString());
    deskTime = Instant.parse("2026-11-12T17:00:00Z");
    fx(0, "member", "pay-in", "A", "EUR", "100", "--reference", "in");
    fx(0, "member", "pay-in", "D", "USD", "20", "--reference", "in");
    fx(0, "value-date", "open", "2026-11-12");
    fx(1, "value-date", "close", "2026-11-12");
    deskTime = Instant.parse("2026-11-12T18:30:00Z");
  }

  private void fx(int exitCode, String... words) {
    StringWriter written = new StringWriter();
    assertThat(run(written, "fx", words)).as(written.toString()).isEqualTo(exitCode);
  }

  private int run(StringWriter written, String program, String... words) {
    List<String> all = new ArrayList<>(List.of(words));
    all.addAll(
        List.of("--url", node.url().toString(), "--key", folder.resolve("server.pem").toString()));
    all.addAll(List.of("--folder", folder.resolve(program).toString()));
    String[] arguments = all.toArray(String[]::new);
    PrintWriter out = new PrintWriter(written, true);
    if (program.equals("cards")) {
      ProgramContext context =
          new ProgramContext(
              out,
              out,
              at -> at.ledger(1, io.tallystick.cards.scheme.ledger.Code::isOurs),
              node.clock,
              Map.of("TALLYSTICK_CARDS_PASSWORD", "secret"));
      return CardsCommandLine.create(context).execute(arguments);
    }
    ProgramContext context =
        new ProgramContext(
            out,
            out,
            at -> at.ledger(1, io.tallystick.fx.trades.ledger.Code::isOurs),
            () -> deskTime,
            Map.of());
    return FxCommandLine.create(context).execute(arguments);
  }

  /** Returns the address of the program's pages. */
  private String serve(String program, String... options) {
    StringWriter written = new StringWriter();
    List<String> words = new ArrayList<>(List.of("serve", "--console", "0"));
    words.addAll(List.of(options));
    serving = new Thread(() -> run(written, program, words.toArray(String[]::new)), program);
    serving.start();
    await()
        .atMost(WAIT)
        .until(() -> !serving.isAlive() || ADDRESS.matcher(written.toString()).find());
    Matcher address = ADDRESS.matcher(written.toString());
    assertThat(address.find()).as(written.toString()).isTrue();
    return address.group(1);
  }

  @AfterEach
  void stopServing() throws InterruptedException {
    if (serving != null) {
      serving.interrupt();
      serving.join();
    }
  }

  @AfterAll
  void stop() {
    if (browser != null) {
      browser.close();
    }
    if (node != null) {
      ledger.close();
      node.close();
    }
  }

  @Test
  void aCardDayWithAHeldWindow() throws IOException {
    String pages = serve("cards", "--card-keys", folder.resolve("keys.p12").toString());
    aKeyThatOnlyReadsBooksNothing(pages);
    anna.open(pages);
    ben.open(pages);
    aReloadBeforeSigningBooksNothing();
    aDeclinedDecisionIsOfferedAgain();
    anna.begin("Assign");
    anna.press("Continue");
    anna.sign("12.50 EUR", WAITS);
    ben.approve("Books item", "to NETWORK. Requested by Anna.");
    anna.begin("Carry the window");
    anna.sign("Window 1 ends unsettled", WAITS);
    ben.awaitText("Short in window 1 now: BRAVO by 4,250.00 EUR");
    aPayInIsBookedOnce();
    ben.awaitText("It is out of date");
    ben.decline("All its nets are carried into the next window");
    anna.open(pages + "#/windows/1");
    anna.awaitText("settled by schedule");
    anna.open(pages + "#/members/BRAVO");
    anna.awaitText("Statements and result files");
    browser.saveInto(folder);
    anna.press("BRAVO-EUR-1.csv");
    await()
        .atMost(WAIT)
        .untilAsserted(
            () ->
                assertThat(folder.resolve("BRAVO-EUR-1.csv"))
                    .content(StandardCharsets.UTF_8)
                    .startsWith("\uFEFF")
                    .hasLineCount(
                        Files.readAllLines(folder.resolve("cards/out/BRAVO/BRAVO-EUR-1.csv"))
                            .size()));
    anna.open(pages + "#/requests");
    anna.awaitText("the receipt is signed");
    anna.look("past");
    anna.open(pages + "#/now");
    anna.awaitText("Requested by the server's key");
    for (String creditor : List.of("ALPHA", "CEDAR")) {
      ben.approve("EUR to " + creditor);
    }
    anna.awaitText("2 payment orders without an answer");
    assertThat(browser.text())
        .doesNotContain("is short by", "is due for decision", "is open in", "owes");
  }

  private void aKeyThatOnlyReadsBooksNothing(String pages) {
    OperatorTab reader = new OperatorTab(browser, folder.resolve("auditor.pem"));
    reader.open(pages);
    reader.awaitText("Your key may not take these steps.");
    assertThat(browser.text()).doesNotContain("Carry the window");
    JsonNode withoutTheButton =
        browser.run(
            """
            return Promise.all([import('/console/api.js'), import('/console/action-run.js')]).then(async ([{ get }, { runAction }]) => {
              const { action } = (await get('/data/now')).tasks.flatMap((task) => task.commands)
                .find((step) => step.action?.button === 'Carry the window');
              return runAction({ page: 'now', action: action.id, values: {} }, action.terms, async () => true);
            });
            """);
    assertThat(withoutTheButton.path("output").asText()).contains("role_missing");
    assertThat(waiting(Codes.CARD_WINDOW_STATE)).isEmpty();
    browser.open("about:blank");
  }

  private void aReloadBeforeSigningBooksNothing() throws IOException {
    anna.awaitText("BRAVO is short by 4,250.00 EUR");
    anna.look("tasks");
    anna.begin("Decide for BRAVO");
    anna.press("Continue");
    anna.awaitText("Do not sign");
    anna.look("review");
    anna.reload();
    assertThat(waiting(Codes.CARD_ARBITRATION)).isEmpty();
  }

  private void aDeclinedDecisionIsOfferedAgain() {
    anna.begin("Decide for BRAVO");
    anna.press("Continue");
    anna.sign("pos:NETWORK:EUR", WAITS);
    ben.decline("BRAVO gets or keeps", "the receipt is signed");
    anna.awaitText("was declined by Ben at");
    anna.awaitText("Reason: the receipt is signed");
    anna.begin("Decide for CEDAR");
    anna.press("Continue");
    anna.sign("1,249.90 EUR", WAITS);
    ben.approve("CEDAR gets or keeps");
  }

  private void aPayInIsBookedOnce() throws IOException {
    ben.begin("Record a pay-in");
    ben.enter("reference", "seen-by-ben");
    anna.begin("Record a pay-in");
    anna.enter("amount", "4,250");
    anna.awaitText("From ext:BRAVO:EUR to set:BRAVO:EUR");
    anna.look("pay-in");
    browser.run(
        "const send = document.querySelector('dialog button.main'); send.click(); send.click();");
    anna.finish(WAITS);
    ben.sign("4,250.00 EUR", "This step has been done meanwhile");

    List<JsonNode> requests = waiting(Codes.CARD_PAY_IN);
    assertThat(requests).hasSize(1);
    assertThat(requests.get(0).path("requester_key").asText())
        .isEqualTo(KeyIds.text(node.anna.id()));
    anna.awaitText("Another person has to approve it.");
    assertThatThrownBy(() -> approveAsAnna(requests.get(0)))
        .hasMessageContaining("cannot approve their own requests");
    ben.awaitText("Pay-in of 4,250.00 EUR by BRAVO");
    ben.look("request");
    ben.approve("Pay-in of 4,250.00 EUR by BRAVO");
    assertThat(
            ledger
                .transfers(TransferQuery.ALL.code(Codes.CARD_PAY_IN))
                .map(one -> one.transfer().note())
                .filter(note -> note.startsWith("pay-in ")))
        .containsExactly("pay-in window-1 by Anna");
  }

  private List<JsonNode> waiting(int code) {
    List<JsonNode> requests = new ArrayList<>();
    ledger.api().get(APPROVALS).path("waiting").forEach(requests::add);
    requests.removeIf(request -> request.at("/legs/0/code").asInt() != code);
    return requests;
  }

  private void approveAsAnna(JsonNode request) throws IOException {
    ApprovalStatement statement = ApprovalStatement.of(request);
    String signature = Base64.getEncoder().encodeToString(node.anna.sign(statement.bytes()));
    try (LedgerClient client = node.client(node.anna)) {
      SignedDesk.post(
          client,
          APPROVALS + '/' + statement.id().toHex(),
          "{\"key\":\"%s\",\"signature\":\"%s\"}"
              .formatted(KeyIds.text(node.anna.id()), signature));
    }
  }

  @Test
  void anFxDayWithADefault() throws IOException {
    String pages = serve("fx");
    anna.open(pages);
    ben.open(pages);
    anna.awaitText("D is short of 90.00 USD");
    anna.look("default");
    anna.begin("Amend A/2");
    anna.press("Sign and send");
    anna.sign("The server carries this out", WAITS);
    ben.approve("Amend or cancel a trade", "A pays USD 1,100.00");

    anna.begin("Suspend D");
    anna.sign("its short positions become debts", WAITS);
    ben.approve("Suspend D");
    ben.begin("Close 2026-11-12");
    ben.sign("No matched trade is left.", "value date 2026-11-12 is closed");

    ben.begin("Cover USD");
    ben.enter("rate", "0,8");
    ben.look("cover");
    ben.press("Continue");
    ben.sign("A pays 80.00 USD for its 100.00 EUR", WAITS);
    anna.approve("Cover D: A pays 80.00 USD for its 100.00 EUR", "EUR/USD 0.8");
    anna.awaitText("D is suspended, and owes 10.00 USD");
    anna.begin("Share the loss in USD");
    anna.sign("A bears 10.00 USD", WAITS);
    ben.decline("Share a loss");
    anna.begin("Share the loss in USD");
    anna.press("Sign and send");
    anna.sign("Request it again?", WAITS);
    ben.approve("Share a loss of up to 10.00 USD", "A bears 10.00 USD");

    anna.awaitText("Write off USD");
    // Until the server has collected the shares, a pay-in has a further row that repays the debt.
    Ledger desk = new RemoteLedger(ledger, io.tallystick.fx.trades.ledger.Code::isOurs);
    String debt = Accounts.debt("D", "USD");
    await().atMost(WAIT).until(() -> desk.balances(List.of(debt), Ledger.NOW).get(debt).net() == 0);
    aSecondPayInOfTheSameAmountIsConfirmedByBoth();
    anna.begin("Reinstate D");
    anna.sign("Its trades settle again", WAITS);
    ben.approve("Reinstate D");
    for (String currency : List.of("EUR", "USD")) {
      anna.begin("Pay out " + currency + " to A");
      anna.press("Continue");
      anna.sign("Payment order of", WAITS);
      ben.approve(currency + " to A");
    }
    // The server pauses between two rounds of pay-outs, by the desk's clock.
    deskTime = deskTime.plusSeconds(60);
    String tasks = "return document.querySelector('.task:not(.request)')?.innerText ?? ''";
    await().atMost(WAIT).untilAsserted(() -> assertThat(browser.run(tasks).asText()).isEmpty());

    StringWriter defaults = new StringWriter();
    run(defaults, "fx", "default", "list");
    assertThat(defaults.toString()).contains("no bank is in default");
    theTabSignsOnlyWhatItsDialogStates();
    typedAmountsAndFailuresAreRead();
    aCardNumberReachesNoAddressOrTitle(pages);
  }

  private void aSecondPayInOfTheSameAmountIsConfirmedByBoth() throws IOException {
    anna.begin("Record a pay-in of USD");
    anna.enter("amount", "5");
    anna.sign("From ext:D:USD to fx:D:USD", WAITS);
    anna.reload();
    anna.begin("Record a pay-in of USD");
    anna.awaitText("This may be a repeat. 5.00 USD awaits approval");
    anna.press("Sign and send");
    anna.look("repeat");
    assertThat(waiting(Codes.FX_PAY_IN)).hasSize(1);
    anna.confirmFurther();
    anna.sign("From ext:D:USD to fx:D:USD", WAITS);
    ben.awaitText("Possible duplicate: the same amount");
    ben.approve("5.00 USD");
    await()
        .until(
            () -> browser.run("return document.querySelectorAll('.request').length").asInt() == 1);
    ben.press("Approve");
    ben.press("Sign the approval");
    ben.confirmFurther();
    assertThat(waiting(Codes.FX_PAY_IN)).hasSize(1);
    ben.press("Sign the approval");
    ben.finish("Approved, and settled.");
  }

  private void aCardNumberReachesNoAddressOrTitle(String pages) {
    for (String separator : List.of("/", ", ", "\u2013")) {
      anna.open(pages + "#/now");
      browser.run(
          "const form = document.getElementById('search'); form.elements.text.value = '%s'; form.requestSubmit();"
              .formatted(String.join(separator, "4111", "1111", "1111", "1111")));
      anna.awaitText("Nothing was found");
      assertThat(browser.run("return location.hash + document.title").asText())
          .doesNotContain("4111");
    }
  }

  private void typedAmountsAndFailuresAreRead() {
    JsonNode read =
        browser.run(
            """
            return Promise.all([import('/console/format.js'), import('/console/action-words.js')]).then(([{ minorUnits }, words]) => [
              ...['1.000,50', '1 000.50', '1 000,50', '1,000.50', '1.000', '1.00,50'].map((text) => String(minorUnits(text, 2))),
              words.failureText('tallystick: "x" is not a rate. See: ./tallystick fx default cover --help'),
              words.decision([{ code: 830, ledger: 'OPS', note: 'stored', text: 'Write off 36,000.00 HKD. It is final.' }]).title,
            ]);
            """);
    assertThat(read)
        .extracting(JsonNode::asText)
        .containsExactly(
            "100050",
            "100050",
            "100050",
            "100050",
            "null",
            "null",
            "\"x\" is not a rate.",
            "Write off 36,000.00 HKD");
  }

  /** Each case changes the stated pay-in, after the tab has signed that once. */
  private void theTabSignsOnlyWhatItsDialogStates() {
    JsonNode verdicts =
        browser.run(
            """
            return import('/console/action-check.js').then(({ Check, filled }) => {
              const term = { code: 722, debit: 'ext:A', credit: 'set:A', ledger: 'EUR', amount: '{amount}', note: ['in {reference} by ', ''] };
              const row = { id: '1', code: 722, debit_account_id: 'ext:A', credit_account_id: 'set:A', ledger: 'EUR', amount: '100', note: 'in r.1 by x', flags: ['linked'] };
              const approval = { code: 706, debit: 'control', credit: 'marked', ledger: 'OPS', amount: '1', note: [''], is_approval: true };
              const control = { id: '9', code: 706, debit_account_id: 'control', credit_account_id: 'marked', ledger: 'OPS', amount: '1' };
              const judge = (changes, rest = [control], target = '/v1/transfers') => {
                const check = new Check([filled(term, { amount: '100', reference: 'r.1' }), approval, { code: 900, note: [], is_routine: true }]);
                check.judge({ method: 'POST', target: '/v1/transfers', body: JSON.stringify([row, control]) });
                const { refusal, isStated } = check.judge({ method: 'POST', target, body: JSON.stringify([{ ...row, ...changes }, ...rest]) });
                return refusal ? 'refused' : isStated ? 'signed' : 'shown';
              };
              return {
                retry: judge({}), again: judge({ id: '2' }), amount: judge({ amount: '101' }), payee: judge({ credit_account_id: 'set:B' }),
                reference: judge({ note: 'in r-1 by x' }), hold: judge({ flags: ['pending'] }), other: judge({ code: 723 }),
                record: judge({ code: 900, amount: '0', flags: [] }, []), moneyAsRecord: judge({ code: 900 }),
                policy: judge({}, [], '/v1/accounts/control/policy'), restriction: judge({}, [], '/v1/accounts/restrictions'),
                unapproved: judge({ flags: [] }, []), unlinked: judge({ flags: [] }), escrow: judge({ agent: 'A' }),
                controlNote: judge({}, [{ ...control, note: 'x' }]), controlPayee: judge({}, [{ ...control, credit_account_id: 'suspended:A' }]),
                controlAsRecord: judge({ ...control, code: 900, flags: [] }, []), approvedRecord: judge({ code: 900, amount: '0' }),
              };
            });
            """);
    assertThat(
            verdicts.properties().stream().map(one -> one.getKey() + ' ' + one.getValue().asText()))
        .containsExactlyInAnyOrder(
            "retry signed",
            "again shown",
            "amount refused",
            "payee refused",
            "reference refused",
            "hold refused",
            "other shown",
            "record signed",
            "moneyAsRecord shown",
            "policy refused",
            "restriction refused",
            "unapproved refused",
            "unlinked refused",
            "escrow refused",
            "controlNote refused",
            "controlPayee refused",
            "controlAsRecord shown",
            "approvedRecord shown");
  }
}
