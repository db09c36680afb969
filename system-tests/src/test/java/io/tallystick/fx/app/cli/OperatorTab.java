package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;

import com.fasterxml.jackson.databind.node.TextNode;
import io.tallystick.system.Browser;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

/** A person with a key, who works in a tab of their own. */
final class OperatorTab {
  private static final Duration WAIT = Duration.ofMinutes(1);
  private static final Path PICTURES = Path.of("target", "console");
  private static final int WIDE = 1_360;

  private final Browser browser;
  private final Path key;
  private final String tab;

  OperatorTab(Browser browser, Path key) {
    this.browser = browser;
    this.key = key;
    this.tab = browser.openTab();
    browser.resize(WIDE, 900, false);
  }

  /** Opens an address, and the key if the page was loaded again. */
  void open(String address) {
    browser.useTab(tab);
    browser.open(address);
    if (!browser.text().contains("Close key")) {
      openKey();
    }
  }

  void reload() {
    browser.useTab(tab);
    browser.reload();
    openKey();
  }

  private void openKey() {
    awaitText("Open your key");
    browser.type(".keyfile", key.toString());
    awaitText("Close key");
  }

  void awaitText(String text) {
    browser.useTab(tab);
    browser.await(text);
  }

  void press(String button) {
    press("body", "", button);
  }

  /** Finds and presses a button in one step, since a refresh can move it. */
  private void press(String parts, String about, String button) {
    browser.useTab(tab);
    String script =
        """
        const found = [...document.querySelectorAll(%s)].filter((part) => part.innerText.includes(%s))
          .flatMap((part) => [...part.querySelectorAll('button')]).find((one) => one.textContent === %s);
        found?.click();
        return found ? '' : (document.querySelector('dialog[open]') ?? document.body).innerText;
        """
            .formatted(new TextNode(parts), new TextNode(about), new TextNode(button));
    await()
        .atMost(WAIT)
        .untilAsserted(() -> assertThat(browser.run(script).asText()).as(button).isEmpty());
  }

  /** Opens the dialog of a step. */
  void begin(String button) {
    press(".task", "", button);
    awaitText("before you sign");
  }

  void enter(String field, String text) {
    browser.useTab(tab);
    // Control-A, then the key that releases Control.
    browser.type("dialog [name=" + field + "]", "\uE009a\uE000" + text);
  }

  /** Signs once the dialog states a text, and waits for the result. */
  void sign(String stated, String result) {
    press("dialog", stated, "Sign and send");
    finish(result);
  }

  void finish(String result) {
    press("dialog", result, "Close");
  }

  void approve(String request) {
    press(".request", request, "Approve");
    press("dialog", request, "Sign the approval");
    finish("Approved, and settled.");
  }

  /** Approves a request whose dialog states some texts. */
  void approve(String request, String stated) {
    press(".request", request, "Approve");
    press("dialog", stated, "Sign the approval");
    finish("Approved, and settled.");
  }

  /** States that a booking is no repeat. */
  void confirmFurther() {
    awaitText("a further booking, and no repeat");
    browser.run("document.querySelector('dialog [name=is_further]').click()");
  }

  void decline(String request) {
    decline(request, "");
  }

  void decline(String request, String reason) {
    press(".request", request, "Decline");
    enter("decline_reason", reason);
    press("dialog", request, "Decline for good");
    finish("Declined.");
    // A hidden tab stops reading, and would still offer this request in place of its repeat.
    String isListed =
        "return [...document.querySelectorAll('.request')].some((one) => one.innerText.includes(%s))"
            .formatted(new TextNode(request));
    await().atMost(WAIT).until(() -> !browser.run(isListed).asBoolean());
  }

  void look(String picture) throws IOException {
    browser.useTab(tab);
    browser.inspect(PICTURES, "action-" + picture);
  }
}
