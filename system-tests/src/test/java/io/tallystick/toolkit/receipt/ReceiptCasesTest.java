package io.tallystick.toolkit.receipt;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.format.Json;
import io.tallystick.cli.CliRun;
import io.tallystick.protocol.TransferResult;
import io.tallystick.system.Browser;
import io.tallystick.transparency.receipt.ReceiptPage;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** {@code receipt verify}, and {@code receipt.html} in a real Chromium, on {@code cases.txt}. */
@Tag("ci")
final class ReceiptCasesTest {
  private static final String PLAIN = "log {log}; quorum none";
  private static final int MUTATIONS = 150;
  private static final Set<String> UNDECIDED = Set.of("ml_dsa_needed", "policy_malformed");
  private static final Map<String, String> OUTCOMES =
      Map.of(
          "Paid", "paid",
          "Held, not paid", "held",
          "Refused, not paid", "refused",
          "Hold released, not paid", "released",
          "Nothing moved, not paid", "nothing moved",
          "No payment", "no payment",
          "Another document", "another document");

  /** Chooses the files, as a user does, and returns what the page then shows. */
  private static final String CHOOSE =
      """
      const result = document.getElementById('result');
      Object.entries(%s).forEach(([id, base64]) => {
        const chosen = new DataTransfer();
        if (base64 !== null) {
          chosen.items.add(new File([Uint8Array.from(atob(base64), (c) => c.charCodeAt(0))], id));
        }
        document.getElementById(id).files = chosen.files;
      });
      return new Promise((resolve) => {
        new MutationObserver((_, observer) => {
          if (result.firstChild === null) return;
          observer.disconnect();
          const facts = [...result.querySelectorAll('dt')].map((dt) => [dt.textContent, dt.nextSibling.textContent]);
          resolve({headline: result.firstChild.textContent, colour: result.className, ...Object.fromEntries(facts)});
        }).observe(result, {childList: true});
        document.getElementById('receipt').dispatchEvent(new Event('change'));
      });
      """;

  @TempDir static Path folder;
  private static SampleReceipts samples;
  private static Browser browser;

  record Case(String policy, String signatures, String changes, String result, String inBrowser) {}

  @BeforeAll
  static void start() throws Exception {
    samples = new SampleReceipts();
    if (Browser.isInstalled()) {
      Path page = folder.resolve("receipt.html");
      assertThat(CliRun.of("receipt", "page", "create", page.toString()).exitCode()).isZero();
      browser = Browser.start(folder.resolve("profile"));
      browser.open(page.toUri().toString());
    }
  }

  @AfterAll
  static void stop() {
    if (browser != null) {
      browser.close();
    }
  }

  static List<Case> cases() throws IOException {
    List<Case> cases = new ArrayList<>();
    String policy = null;
    try (InputStream in = ReceiptCasesTest.class.getResourceAsStream("cases.txt")) {
      for (String line : new String(in.readAllBytes(), UTF_8).lines().toList()) {
        if (line.startsWith("policy ")) {
          policy = line.substring("policy ".length());
        } else if (line.startsWith("malformed")) {
          String text = line.substring("malformed".length());
          cases.add(new Case(text, "log a", "", "policy_malformed", "policy_malformed"));
        } else if (!line.isEmpty() && !line.startsWith("#")) {
          String[] cells = line.split(" *\\| *", -1);
          cases.add(new Case(policy, cells[0], cells[1], cells[2], cells[cells.length - 1]));
        }
      }
    }
    return cases;
  }

  private static CliRun command(byte[] receipt, byte[] policy, String... options)
      throws IOException {
    Stream<String> arguments =
        Stream.of(
            "receipt",
            "verify",
            Files.write(folder.resolve("receipt"), receipt).toString(),
            "--policy=" + Files.write(folder.resolve("policy"), policy));
    return CliRun.of(Stream.concat(arguments, Stream.of(options)).toArray(String[]::new));
  }

  private static String commandResult(byte[] receipt, byte[] policy) throws IOException {
    CliRun run = command(receipt, policy, "--json");
    JsonNode json = Json.mapper().readTree(run.out() + run.err());
    String result = json.path("error").asText(json.path("outcome").asText().replace('_', ' '));
    assertThat(run.exitCode()).as(run.err()).isEqualTo(result.equals("paid") ? 0 : 1);
    return result;
  }

  private static JsonNode page(byte[] receipt, byte[] policy, String document) {
    assumeTrue(browser != null, "no chromium and chromedriver on the PATH");
    Base64.Encoder base64 = Base64.getEncoder();
    return browser.run(
        CHOOSE.formatted(
            Json.mapper()
                .createObjectNode()
                .put("receipt", base64.encodeToString(receipt))
                .put("policy", base64.encodeToString(policy))
                .put(
                    "document",
                    document == null ? null : base64.encodeToString(document.getBytes(UTF_8)))));
  }

  private static String pageResult(byte[] receipt, byte[] policy) {
    JsonNode shown = page(receipt, policy, null);
    String headline = shown.path("headline").asText();
    assertThat(shown.path("colour").asText().equals("yes")).isEqualTo(headline.equals("Paid"));
    if (!shown.has("Code")) {
      return OUTCOMES.get(headline);
    }
    String code = shown.path("Code").asText();
    assertThat(headline).isEqualTo(UNDECIDED.contains(code) ? "Cannot decide" : "Not valid");
    assertThat(shown.fieldNames())
        .toIterable()
        .as("nothing that was not verified")
        .containsOnly("headline", "colour", "Reason", "Code");
    return code;
  }

  @ParameterizedTest
  @MethodSource("cases")
  void command(Case one) throws IOException {
    byte[] receipt = samples.receipt(one.signatures(), one.changes());
    assertThat(commandResult(receipt, samples.policy(one.policy()))).isEqualTo(one.result());
  }

  @ParameterizedTest
  @MethodSource("cases")
  void browser(Case one) throws IOException {
    byte[] receipt = samples.receipt(one.signatures(), one.changes());
    assertThat(pageResult(receipt, samples.policy(one.policy()))).isEqualTo(one.inBrowser());
  }

  @Test
  void aChangedFileIsCheckedWhenItIsChosenAgain() throws IOException {
    assumeTrue(browser != null, "no chromium and chromedriver on the PATH");
    browser.reload();
    byte[] invoice = SampleReceipts.INVOICE.getBytes(UTF_8);
    byte[] receipt = samples.receipt("log", "record=post");
    choose("policy", samples.policy(PLAIN), "Check a payment receipt");
    choose("receipt", receipt, "Paid");
    choose("receipt", samples.receipt("log", "record=post amount=altered"), "Not valid");
    choose("receipt", receipt, "Paid");
    choose("document", invoice, "referenced by the payment");
    choose("document", "Invoice 4712".getBytes(UTF_8), "Another document");
    choose("policy", samples.policy("log {stranger}; quorum none"), "Not valid");
    assertThat(browser.run("return document.getElementById('receipt').value").asText())
        .endsWith("chosen-receipt");
  }

  private static void choose(String input, byte[] content, String shown) throws IOException {
    browser.type("#" + input, Files.write(folder.resolve("chosen-" + input), content).toString());
    browser.await(shown);
  }

  @Test
  void bothAgreeOnDamagedFiles() throws IOException {
    Random random = new Random(1);
    byte[] receipt = samples.receipt("log a b", "record=post");
    byte[] policy = samples.policy("log {log};witness a {a};witness b {b};group g 2 a b;quorum g");
    for (int round = 0; round < MUTATIONS; round++) {
      boolean ofPolicy = round % 4 == 0;
      byte[] oneReceipt = ofPolicy ? receipt : damaged(receipt, random);
      byte[] onePolicy = ofPolicy ? damaged(policy, random) : policy;
      assertThat(commandResult(oneReceipt, onePolicy))
          .as(new String(ofPolicy ? onePolicy : oneReceipt, UTF_8))
          .isEqualTo(pageResult(oneReceipt, onePolicy));
    }
  }

  /** Cuts the text, or removes, inserts or replaces a character, most often near its end. */
  private static byte[] damaged(byte[] file, Random random) {
    StringBuilder text = new StringBuilder(new String(file, UTF_8));
    int at = text.length() - 1 - random.nextInt(1 + random.nextInt(text.length()));
    String characters = "\n\r\t =+/#0Az\u0000\u0085\u00a0\u2014\ufeff";
    char other = characters.charAt(random.nextInt(characters.length()));
    switch (random.nextInt(4)) {
      case 0 -> text.setLength(at);
      case 1 -> text.deleteCharAt(at);
      case 2 -> text.insert(at, other);
      default -> text.setCharAt(at, other);
    }
    return text.toString().getBytes(UTF_8);
  }

  @Test
  void aVoidShowsItsIdAndTheAccountsAndAmountOfItsHold() throws IOException {
    byte[] receipt = samples.receipt("log a q", "record=void");
    byte[] policy = samples.policy("log {log}; witness a {a}; witness q {q}; quorum a");

    assertThat(command(receipt, policy).out().lines().map(line -> line.replaceAll("  +", ": ")))
        .startsWith(
            "receipt: released",
            "transfer: void",
            "payer: bank-a",
            "payee: bank-b",
            "amount: 12.5000 POINTS");
    JsonNode shown = page(receipt, policy, null);
    assertThat(Stream.of("Transfer", "Payer", "Payee", "Amount", "Witnessed by"))
        .map(name -> shown.path(name).asText())
        .containsExactly(
            "void", "bank-a", "bank-b", "12.5000 POINTS", "a.example at 2026-09-21T14:13:20Z");
  }

  @Test
  void aRecordOfAnotherTypeShowsNoPayerOrAmount() throws IOException {
    byte[] receipt = samples.receipt("log", "record=ledger");
    byte[] policy = samples.policy(PLAIN);
    assertThat(command(receipt, policy).out())
        .contains("no payment")
        .doesNotContain("payer", "amount");
    assertThat(command(receipt, policy, "--json").out())
        .contains("no_payment")
        .doesNotContain("account", "amount");
    assertThat(page(receipt, policy, null).fieldNames())
        .toIterable()
        .contains("Time")
        .doesNotContain("Payer", "Amount");
  }

  @Test
  void aPostReferencesTheDocumentOfItsHold() throws IOException {
    byte[] receipt = samples.receipt("log", "record=post");
    byte[] policy = samples.policy(PLAIN);
    for (String text : List.of(SampleReceipts.INVOICE, "another")) {
      boolean isRight = text.equals(SampleReceipts.INVOICE);
      Path document = Files.writeString(folder.resolve("document"), text);
      assertThat(command(receipt, policy, "--document=" + document).exitCode())
          .isEqualTo(isRight ? 0 : 1);
      assertThat(page(receipt, policy, text).path("headline").asText())
          .isEqualTo(isRight ? "Paid" : "Another document");
    }
  }

  @Test
  void aReceiptCannotWriteToTheTerminalOrReorderThePage() throws IOException {
    for (String change :
        List.of(
            "extra.id=\"\\\\u001b[2J\\\\nreceipt:paid\\\\u202e\"",
            "s/\\nledger.example\\n/\\nledger\\u009b2J\\u202e\\n/")) {
      byte[] receipt = samples.receipt(change.startsWith("s/") ? "a" : "log", change);
      CliRun run = command(receipt, samples.policy(PLAIN));
      assertThat(run.out()).isEmpty();
      assertThat(run.err().strip()).contains("2J?").matches("[ -~]+");
      assertThat(page(receipt, samples.policy(PLAIN), null).path("Reason").asText())
          .contains("2J?")
          .matches("[ -~]+");
    }
  }

  @Test
  void aGarbledReceiptIsRefusedWithCauseAndRemedy() throws IOException {
    byte[] policy = samples.policy(PLAIN);
    for (String change : List.of("s/(.{76})/$1\\n/", "s/\u2014/-/", "encoding=windows-1252")) {
      byte[] receipt = samples.receipt("log", change);
      assertThat(
              List.of(
                  command(receipt, policy).err(),
                  page(receipt, policy, null).path("Reason").asText()))
          .allSatisfy(
              text ->
                  assertThat(text).contains("wrapped lines or replaced dashes, use the original"));
    }
  }

  @Test
  void theBrowserNamesEveryRefusalThatIsRecorded() {
    assertThat(TransferResult.values())
        .filteredOn(TransferResult::transientResult)
        .isNotEmpty()
        .allSatisfy(
            result ->
                assertThat(ReceiptPage.html())
                    .contains(result.number() + ": '" + result.wireName() + "'"));
  }
}
