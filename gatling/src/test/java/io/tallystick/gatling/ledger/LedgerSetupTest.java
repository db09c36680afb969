package io.tallystick.gatling.ledger;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ScriptedServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;

/** Banks' keys open accounts in existing ledgers. */
final class LedgerSetupTest {
  @Test
  void aMissingLedgerIsReportedWithTheCommandThatCreatesIt() throws IOException {
    try (ScriptedServer server =
        new ScriptedServer(
            request ->
                request.target().startsWith("/v1/ledgers")
                    ? ScriptedServer.json(403, "{\"status\":403,\"code\":\"role_missing\"}")
                    : ScriptedServer.json(200, "[{\"result\":\"ledger_not_found\"}]"))) {
      LedgerSetup setup = new LedgerSetup(server.url(), Optional.empty(), Optional.empty());
      assertThatThrownBy(() -> setup.open("EUR", List.of("a")))
          .hasMessageContaining("there is no ledger EUR")
          .hasMessageContaining("./tallystick ledger create EUR --key operator.pem");
    }
  }
}
