package io.tallystick.e2e.console;

import static io.tallystick.system.SignedBanks.transfer;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.protocol.Id;
import io.tallystick.system.TestNode;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The console calls a transfer paid or reversed only if it is, and a period has its last day. */
@Tag("ci")
class WordsInBrowserTest extends BrowserCase {
  private TestNode node;
  private String base;

  @BeforeEach
  void startNode() throws Exception {
    node = TestNode.in(folder.resolve("data")).embed();
    base = node.url() + "/console/";
    node.create("/v1/ledgers", "{\"code\":\"EUR\"}");
    node.create(
        "/v1/accounts",
        """
        [{"id":"payer","ledger":"EUR","code":1}, {"id":"shop","ledger":"EUR","code":1}]""");
    node.create("/v1/transfers", transfer("sale", "payer", "shop"));
  }

  @AfterEach
  void stopNode() throws Exception {
    if (node != null) {
      node.close();
    }
  }

  @Test
  void a_transfer_of_0_is_never_paid() throws Exception {
    node.create("/v1/transfers", transfer("zero", "payer", "shop").replace("\"5\"", "\"0\""));
    browser.open(base + "#/transfer/zero");
    browser.await("signed that no money moved from payer to shop");
    assertThat(browser.text()).contains("It proves no payment").doesNotContain("paid");

    Path receipt = folder.resolve("zero.tlog-proof");
    assertThat(node.client("transfer", "show", "zero", "--receipt", receipt.toString()).out())
        .doesNotContain("paid");
    browser.open(base + "#/receipts");
    browser.type(".receipt", receipt.toString());
    browser.await("zero.tlog-proof is valid: nothing moved");
    browser.inspect(PICTURES, "receipt-of-0");
  }

  @Test
  void a_transfer_is_reversed_only_once_nothing_is_left() throws Exception {
    node.create("/v1/transfers/sale/reverse", "{\"reversal_id\":\"refund\",\"amount\":\"2\"}");
    String sale = Id.parse("sale", "").toHex();
    String fields = ",\"user_data_128\":\"" + sale + "\"}";
    node.create("/v1/transfers", transfer("look-alike", "shop", "payer").replace("}", fields));
    page(base + "#/transfer/sale", "Partly reversed: 0.02 EUR", "partly-reversed");
    assertThat(browser.text()).contains("Reversal, 0.02 EUR: refund").doesNotContain("look-alike");
    browser.open(base + "#/transfers");
    browser.await("Reverses sale");
    assertThat(browser.text())
        .containsPattern("look-alike\\s+0.05 EUR\\s+Payment")
        .containsPattern("refund\\s+0.02 EUR\\s+Reversal")
        .containsPattern("sale\\s+0.05 EUR\\s+Partly reversed");

    node.create("/v1/transfers/sale/reverse", "{}");
    browser.open(base + "#/transfer/sale");
    browser.await("Reversal, 0.03 EUR");
    assertThat(browser.text()).contains("Reversed", "0.02 EUR: refund").doesNotContain("Partly");
  }

  @Test
  void a_period_includes_its_last_day_in_the_zone_that_the_page_names() {
    // In Santiago, 2026-04-04 has 25 hours and two minutes 23:59, and 2026-09-06 starts at 01:00.
    for (List<String> row :
        List.of(
            List.of("Asia/Tokyo", "2026-03-31", "03-30T15:00", "03-31T14:59"),
            List.of("America/Santiago", "2026-04-04", "04-04T03:00", "04-05T03:59"),
            List.of("America/Santiago", "2026-09-06", "09-06T04:00", "09-07T02:59"))) {
      browser.useZone(row.get(0));
      browser.open(base + "#/transfers");
      browser.reload();
      browser.await("Times in " + row.get(0));
      browser.type("[name=from]", row.get(1));
      browser.type("[name=to]", row.get(1) + "\n");
      browser.await("No transfer matches.");
      assertThat(browser.run("return decodeURIComponent(location.hash)").asText())
          .contains(
              "from=2026-" + row.get(2) + ":00.000Z", "to=2026-" + row.get(3) + ":59.999999999Z");
      assertThat(browser.run("return document.querySelector('[name=to]').value").asText())
          .isEqualTo(row.get(1));
    }
  }

  @Test
  void a_dialog_that_the_browser_closes_during_its_step_returns_for_the_result() {
    browser.open(base);
    String script =
        """
        return import('/console/action-view.js').then(({ Dialog }) => new Promise((resolve) => {
          const dialog = new Dialog('Pay', () => {});
          dialog.isBusy = true;
          dialog.element.addEventListener('close', () => resolve(dialog.element.open));
          dialog.element.close();
        }))""";
    assertThat(browser.run(script).asBoolean()).isTrue();
  }

  @Test
  void an_error_names_its_field_and_value() throws Exception {
    page(
        base + "#/holds?account=a%20b",
        "Account: \"a b\" is not accepted. The rule is: a number,",
        "mistake");
    browser.open(base + "#/accounts?code=x");
    browser.await("Code: \"x\" is not accepted");
    browser.open(base + "#/accounts?name=" + "x".repeat(65));
    browser.await("Name begins with: \"xxx");
    browser.open(base + "#/transfer/a%20b");
    browser.await("id: \"a b\" is not accepted");
    browser.open(base + "#/accounts/nope");
    browser.await("There is no account \"nope\", or you may not see it.");
    browser.open(base + "#/transfer/nope");
    browser.await("There is no transfer \"nope\", or you may not see it.");
  }
}
