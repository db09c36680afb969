package io.tallystick.testkit;

import static io.tallystick.testkit.Books.paidToShop;
import static io.tallystick.testkit.Books.payment;
import static io.tallystick.testkit.Books.submit;
import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.extension.RegisterExtension;

class SharedTallystickExtensionTest {
  @RegisterExtension
  static final SharedTallystickExtension TALLYSTICK = new SharedTallystickExtension();

  /** Without retries, so that a request on a connection to the previous ledger would fail. */
  private static LedgerClient service;

  /** Of the previous test's feed; null in the first test. */
  private static String cursor;

  @BeforeAll
  static void startService() throws IOException {
    service =
        LedgerClient.connect(
            ClientOptions.of(TALLYSTICK.url())
                .signedBy(TALLYSTICK.member("bank-a").keyFile())
                .retryFor(Duration.ZERO));
    assertThat(service.ledgers()).isEmpty();
  }

  @AfterAll
  static void stopService() {
    assertThat(paidToShop(service)).as("the last ledger still answers").isEqualTo(500);
    service.close();
    TALLYSTICK.close();
  }

  @RepeatedTest(4)
  void oneClientWorksWithEachEmptyLedger(TestLedger ledger) {
    assertThat(ledger.url()).isEqualTo(service.options().url());
    assertThat(ledger.now()).isBefore(Instant.now().plus(Duration.ofHours(1)));
    ledger.client().createLedger("EUR");
    Books.open(service);

    assertThat(submit(service, payment("first"))).isEqualTo("created");
    assertThat(paidToShop(ledger.member("bank-a").client())).isEqualTo(500);

    if (cursor != null) {
      assertThat(Books.codeOf(() -> service.changes(cursor).forEach(change -> {})))
          .isEqualTo("cursor_of_other_ledger");
    }
    cursor = service.changes().iterator().next().cursor();

    // None of these may reach the next test.
    ledger.advance(Duration.ofDays(2));
    ledger.loseNextResponse();
  }
}
