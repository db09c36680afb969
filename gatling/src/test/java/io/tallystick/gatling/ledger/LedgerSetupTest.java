package io.tallystick.gatling.ledger;

import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.ScriptedServer;
import java.io.IOException;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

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
      LedgerSetup setup =
          new LedgerSetup(List.of(server.url()), Optional.empty(), Optional.empty());
      assertThatThrownBy(() -> setup.open("EUR", List.of("a")))
          .hasMessageContaining("there is no ledger EUR")
          .hasMessageContaining("./tallystick ledger create EUR --key operator.pem");
    }
  }

  @ParameterizedTest
  @ValueSource(strings = {"exists_with_different_user_data_64", "exists_with_different_flags"})
  void anAccountThatNoSimulationHasCreatedIsRefused(String result) throws IOException {
    String accounts = "[{\"result\":\"exists\"},{\"result\":\"" + result + "\"}]";
    try (ScriptedServer server =
        new ScriptedServer(
            request ->
                ScriptedServer.json(
                    200,
                    request.target().startsWith("/v1/ledgers")
                        ? "{\"result\":\"exists\"}"
                        : accounts))) {
      LedgerSetup setup =
          new LedgerSetup(List.of(server.url()), Optional.empty(), Optional.empty());
      assertThatThrownBy(() -> setup.open("EUR", List.of("a", "b")))
          .hasMessageContainingAll("account b exists without the mark", "omit --url");
      Accounts customers = new Accounts(Accounts.Kind.CUSTOMER, Currency.EUR, 2);
      assertThatThrownBy(() -> setup.open(List.of(customers)))
          .hasMessageContaining("account 7000000001 exists without the mark");
    }
  }
}
