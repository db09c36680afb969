package io.tallystick.clients;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;
import static org.junit.jupiter.api.DynamicTest.dynamicTest;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.NullNode;
import io.tallystick.clients.CaseSite.Bank;
import io.tallystick.protocol.AccountResult;
import io.tallystick.protocol.TransferResult;
import io.tallystick.system.Browser;
import io.tallystick.system.Launcher;
import io.tallystick.testkit.TallystickExtension;
import io.tallystick.testkit.TestLedger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.DynamicTest;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestFactory;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.io.TempDir;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;

/** Runs clients/cases/cases.yaml with each client, and the examples of the clients' READMEs. */
@Tag("ci")
class ClientCasesTest {
  private static final ObjectMapper JSON = new ObjectMapper();

  @TempDir static Path folder;
  private static CaseSite site;
  private static InstalledClient python;
  private static InstalledClient javascript;

  @BeforeAll
  static void start() throws Exception {
    site = CaseSite.ofNodes(folder);
  }

  @AfterAll
  static void stop() {
    Stream.of(python, javascript).flatMap(Stream::ofNullable).forEach(InstalledClient::close);
    site.close();
  }

  private static InstalledClient python() throws IOException {
    if (python == null) {
      python = InstalledClient.python(folder.resolve("python"));
    }
    return python;
  }

  private static InstalledClient javascript() throws IOException {
    if (javascript == null) {
      javascript = InstalledClient.javascript(folder.resolve("javascript"));
    }
    return javascript;
  }

  @TestFactory
  Stream<DynamicTest> casesInJava() throws IOException {
    return cases("java", new JavaDriver());
  }

  @TestFactory
  Stream<DynamicTest> casesInPython() throws IOException {
    return cases("python", python());
  }

  @TestFactory
  Stream<DynamicTest> casesInJavaScript() throws IOException {
    return cases("javascript", javascript());
  }

  @TestFactory
  @ExtendWith(TallystickExtension.class)
  Stream<DynamicTest> casesOfOneNodeOnTheTestKit(TestLedger ledger, @TempDir Path keys)
      throws Exception {
    CaseSite kit = CaseSite.ofKit(keys, ledger);
    Driver driver = new JavaDriver();
    return casesOf("java")
        .filter(
            one -> Collections.disjoint(one.findValuesAsText("server"), Set.of("tls", "cluster")))
        .map(one -> dynamicTest(one.get("name").asText(), () -> run(kit, one, "java", driver)))
        .onClose(kit::close);
  }

  @Test
  void theTableHasEveryResult() throws IOException {
    JsonNode table = load("results.yaml");
    assertThat(table.get("transfers").fieldNames())
        .toIterable()
        .containsAll(Stream.of(TransferResult.values()).map(TransferResult::wireName).toList());
    assertThat(table.get("accounts").fieldNames())
        .toIterable()
        .containsAll(Stream.of(AccountResult.values()).map(AccountResult::wireName).toList());
  }

  private static JsonNode load(String file) throws IOException {
    LoaderOptions options = new LoaderOptions();
    options.setMaxAliasesForCollections(1_000);
    String text = Files.readString(Launcher.ROOT.resolve("clients/cases").resolve(file));
    return JSON.valueToTree(new Yaml(options).load(text));
  }

  private static Stream<DynamicTest> cases(String language, Driver driver) throws IOException {
    return casesOf(language)
        .map(one -> dynamicTest(one.get("name").asText(), () -> run(site, one, language, driver)));
  }

  private static Stream<JsonNode> casesOf(String language) throws IOException {
    JsonNode table = load("results.yaml");
    return Stream.concat(
            StreamSupport.stream(load("cases.yaml").spliterator(), false),
            Stream.of("transfers", "accounts").map(kind -> ResultCases.of(table, kind)))
        .filter(one -> !one.path("except").asText().equals(language))
        .filter(one -> one.path("only").asText(language).equals(language));
  }

  private static void run(CaseSite site, JsonNode one, String language, Driver driver)
      throws Exception {
    try {
      runSteps(site, one, language, driver);
    } finally {
      site.endCase();
    }
  }

  private static void runSteps(CaseSite site, JsonNode one, String language, Driver driver)
      throws Exception {
    Bank bank = site.newBank();
    for (JsonNode step : one.required("steps")) {
      site.prepare(step.path("before").asText(), bank);
      site.proxy().script(step.path("proxy"));
      site.proxy().readiness(step.path("readiness").asText("ready"));
      long startNanos = System.nanoTime();
      JsonNode outcome = driver.call(site.resolve(step, bank));
      String expected = step.has("fails") ? "fails" : "returns";
      assertThat(outcome.has(expected) && matches(step.required(expected), outcome.get(expected)))
          .withFailMessage("%s: the step%n  %s%nended with%n  %.2000s", language, step, outcome)
          .isTrue();
      if (step.has("within")) {
        assertThat(Duration.ofNanos(System.nanoTime() - startNanos))
            .as("%s: duration of %s", language, step)
            .isLessThan(Duration.ofSeconds(step.get("within").asInt()));
      }
      if (step.has("requests")) {
        assertThat(site.proxy().requests())
            .as("%s: requests of %s", language, step)
            .isEqualTo(step.get("requests").asInt());
      }
    }
    if (one.has("paid")) {
      assertThat(bank.paidTo("shop")).as("%s: paid", language).isEqualTo(one.get("paid").asText());
    }
  }

  /** Numbers are compared as text, since JavaScript can send a bigint only as a string. */
  private static boolean matches(JsonNode expected, JsonNode actual) {
    if (expected.has("count")) {
      return actual.isArray() && actual.size() == expected.get("count").asInt();
    }
    if (expected.isArray()) {
      boolean all = actual.isArray() && actual.size() == expected.size();
      for (int item = 0; all && item < expected.size(); item++) {
        all = matches(expected.get(item), actual.get(item));
      }
      return all;
    }
    if (expected.isObject()) {
      return actual.isObject()
          && expected.properties().stream()
              .allMatch(field -> matches(field.getValue(), orNull(actual.get(field.getKey()))));
    }
    return actual.isValueNode() && expected.asText().equals(actual.asText());
  }

  private static JsonNode orNull(JsonNode value) {
    return value == null ? NullNode.getInstance() : value;
  }

  @Test
  void thePythonExamplePaysOnceAndHasValidTypes() throws Exception {
    paysOnce(python(), "python", "example.py");
    Path cache = InstalledClient.TOOLS.resolve("mypy-cache");
    Path home = python().folder();
    Path interpreter = home.resolve("venv/bin/python");
    InstalledClient.run(
            home, interpreter, "-m", "mypy", "--strict", "--cache-dir", cache, "example.py")
        .ok();
  }

  @Test
  void theJavaScriptExamplePaysOnceAndHasValidTypes() throws Exception {
    paysOnce(javascript(), "javascript", "example.mjs");
    Path tools = InstalledClient.TOOLS.resolve("javascript/node_modules");
    String node = " --lib es2022 --types node --typeRoots \"$0/@types\" example.mjs";
    String bundler = "--module esnext --moduleResolution bundler";
    Files.writeString(
        javascript().folder().resolve("page.mjs"), "export { Client } from 'tallystick';");
    // The page has the DOM's types, and not those of Node.js.
    for (String options :
        List.of("--module nodenext" + node, bundler + node, bundler + " page.mjs")) {
      String command = "\"$0/.bin/tsc\" --noEmit --checkJs --strict --target es2022 " + options;
      InstalledClient.run(javascript().folder(), "sh", "-c", command, tools).ok();
    }
  }

  @Test
  void theJavaScriptClientBoundsAndClosesItsConnections() throws Exception {
    javascript().runCase("connections.mjs", Map.of()).ok();
  }

  @Test
  void thePythonClientReplacesForgottenConnections() throws Exception {
    python().runCase("connections.py", Map.of()).ok();
  }

  @Test
  void theJavaScriptCombinerBoundsItsQueues() throws Exception {
    javascript().runCase("combining.mjs", Map.of()).ok();
  }

  @Test
  void thePythonCombinerBoundsItsQueuesCancelsAndCloses() throws Exception {
    python().runCase("combining.py", Map.of()).ok();
  }

  private static void paysOnce(InstalledClient client, String language, String file)
      throws Exception {
    Bank bank = site.newBank();
    Files.writeString(client.folder().resolve(file), client.readmeBlock(language));
    Map<String, String> environment =
        Map.of(
            "TALLYSTICK_URL", site.nodeUrl().toString(),
            "TALLYSTICK_KEY", bank.key("maker").toString());
    String printed = client.readmeBlock("text");
    assertThat(client.runScript(file, environment).ok().out()).isEqualTo(printed);
    assertThat(client.runScript(file, environment).ok().out())
        .isEqualTo(printed.replace("created", "exists"));
    assertThat(bank.paidTo("shop:7")).isEqualTo("1250");
  }

  @Test
  void aBrowserSignsAndDoesNotTrustARefusalThatMayAnswerASecondCopy() throws Exception {
    assumeTrue(Browser.isInstalled(), "no Chromium: the client is not tested in a browser");
    Bank bank = site.newBank();
    site.proxy().servePage(javascript().folder().resolve("node_modules/tallystick/src"));
    try (Browser browser = Browser.start(folder.resolve("profile"))) {
      browser.open(site.proxy().url() + "/page/");
      site.proxy().script(List.of());
      assertThat(payIn(browser, bank, "t-1", "EUR")).isEqualTo("created");
      assertThat(payIn(browser, bank, "t-2", "CHF")).isEqualTo("NothingEntered");
      // Chromium sends the request again by itself if a connection that it reused closes.
      site.proxy()
          .script(
              JSON.readTree(
                  """
                      [{"forward":true,"fault":"close"}, {"status":503,"code":"starting"}]"""));
      assertThat(payIn(browser, bank, "t-3", "EUR")).isEqualTo("OutcomeUnknown");
      site.proxy().script(JSON.readTree("[{\"status\":404,\"body\":\"default backend\"}]"));
      assertThat(payIn(browser, bank, "t-3", "EUR")).isEqualTo("OutcomeUnknown");
      assertThat(payIn(browser, bank, "t-3", "EUR")).isEqualTo("exists");
    }
    assertThat(bank.paidTo("shop")).isEqualTo("10");
  }

  private static String payIn(Browser browser, Bank bank, String id, String ledger)
      throws IOException {
    String script =
        """
        return import('./index.js').then(async ({ Client, readKey }) => {
          const client = new Client(location.origin, { key: await readKey(`%s`), retryForMs: 0 });
          const payment = { id: '%s', debitAccountId: 'main', creditAccountId: 'shop', amount: 5n, ledger: '%s', code: 1 };
          return client.submit([payment]).then(({ rows }) => rows[0].result, (failure) => failure.name);
        });""";
    return browser.run(script.formatted(Files.readString(bank.key("maker")), id, ledger)).asText();
  }
}
