package shop;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Transfer;
import io.tallystick.testkit.TallystickExtension;
import io.tallystick.testkit.TestLedger;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.RepeatedTest;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.web.reactive.function.client.WebClient;

// MavenRepositoryTest takes ServiceTest from docs/build/testkit.md.

class HoldTest extends ServiceTest {
  @Autowired LedgerClient service;

  @RepeatedTest(2)
  void theServicesClientWorksWithEachLedger(TestLedger ledger) {
    ledger.requireSignatures();
    service.createAccounts(List.of(NewAccount.of("a", "EUR", 1), NewAccount.of("b", "EUR", 1)));
    Transfer hold =
        Transfer.withId("hold")
            .debit("a")
            .credit("b")
            .amount(5)
            .ledger("EUR")
            .code(1)
            .pending(Duration.ofDays(3))
            .build();
    assertThat(service.transfer(hold.id())).isEmpty();

    ledger.loseNextResponse();
    assertThat(service.submit(List.of(hold)).rows().get(0).result()).isEqualTo("exists");
    ledger.advance(Duration.ofDays(3));

    assertThat(service.transfer(hold.id()).orElseThrow().pendingState()).isEqualTo("expired");
  }
}

/** Shares the context with the class above. Reactor Netty keeps its connections between tests. */
class WebClientTest extends ServiceTest {
  @RepeatedTest(3)
  void reactorNettyReadsTheLedger(TestLedger ledger) {
    WebClient client = WebClient.create(ledger.url().toString());
    assertThat(client.get().uri("/v1/ledgers").retrieve().bodyToMono(String.class).block())
        .contains("EUR");
    assertThat(client.get().uri("/metrics").retrieve().bodyToMono(String.class).block())
        .contains("tallystick_settled_height");
  }
}

@ExtendWith(TallystickExtension.class)
class PlainTest {
  @Test
  void aLedgerWithoutAContext(TestLedger ledger) {
    assertThat(ledger.client().ledgers()).isEmpty();
  }
}
