package io.tallystick.fx.app.cli;

import static org.assertj.core.api.Assertions.assertThat;
import static org.awaitility.Awaitility.await;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.system.Browser;
import java.io.IOException;
import java.io.StringWriter;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The pages of {@code fx serve} beside a node that takes signed requests only, in a browser. */
@Tag("ci")
class SignedPagesTest {
  private static final Pattern ADDRESS = Pattern.compile("console: (http://\\S+)");
  private static final Duration START_MAX = Duration.ofMinutes(1);

  @TempDir Path folder;

  @Test
  void readersOpenAKeyOfTheDesksParticipant() throws Exception {
    assumeTrue(
        Browser.isInstalled(),
        "no chromium and chromedriver on the PATH: the pages are not tested in a browser");
    StringWriter written = new StringWriter();
    try (SignedDesk desk = SignedDesk.start(folder);
        Browser browser = Browser.start(folder.resolve("profile"))) {
      assertThat(desk.run(new StringWriter(), "table", "import", desk.writeTables(""))).isZero();
      Thread serving = new Thread(() -> desk.run(written, "serve", "--console", "0"), "fx serve");
      serving.start();
      try {
        browser.open(address(written));
        browser.await("This ledger requires signed requests");

        SigningKey stranger = SigningKey.generate();
        desk.createParticipant("other", stranger);
        open(browser, stranger, "stranger.pem");
        browser.await("This key does not belong to participant fx.");

        open(browser, desk.ben, "ben.pem");
        browser.await("Nothing needs attention");
        browser.click("[data-page=positions]");
        browser.await("Nets and dues");
        browser.click("[data-page=now]");
        browser.await("Nothing needs attention");

        desk.close();
        browser.await("The ledger does not respond.");
        assertThat(browser.text()).contains("Unknown").doesNotContain("Nothing needs attention");
      } finally {
        serving.interrupt();
        serving.join();
      }
    }
  }

  private static String address(StringWriter written) {
    await().atMost(START_MAX).until(() -> ADDRESS.matcher(written.toString()).find());
    Matcher address = ADDRESS.matcher(written.toString());
    assertThat(address.find()).isTrue();
    return address.group(1);
  }

  /** Opens a key file as a person does. */
  private void open(Browser browser, SigningKey key, String name) throws IOException {
    Path file = folder.resolve(name);
    KeyFile.write(file, key);
    browser.type(".keyfile", file.toString());
  }
}
