package io.tallystick.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.net.http.HttpResponse;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;

/** Some proxies decode {@code %2F} to a slash. This must not return a different object. */
final class SlashedNamesTest {
  private static ServerUnderTest server;

  @BeforeAll
  static void start() throws Exception {
    server = ServerUnderTest.withAccounts();
    server.post(
        "/v1/accounts",
        """
        [{"id":"fees","ledger":"EUR","code":1}, {"id":"fees/transfers","ledger":"EUR","code":2},
         {"id":"rent","ledger":"EUR","code":3}]\
        """);
    server.post(
        "/v1/transfers",
        """
        [{"id":"t","debit_account_id":"fees","credit_account_id":"rent","amount":"5",
          "ledger":"EUR","code":1},
         {"id":"t/proof","debit_account_id":"rent","credit_account_id":"fees","amount":"6",
          "ledger":"EUR","code":1}]\
        """);
  }

  @AfterAll
  static void stop() {
    server.close();
  }

  private static String code(String path) throws Exception {
    HttpResponse<String> answer = server.get(path);
    assertThat(answer.statusCode()).as(path).isGreaterThanOrEqualTo(400);
    return answer.statusCode() + " " + ServerUnderTest.json(answer).get("code").asText();
  }

  @Test
  void aPathThatMayBeTwoThingsIsRefusedWhereBothExist() throws Exception {
    assertThat(code("/v1/accounts/fees/transfers")).isEqualTo("409 path_ambiguous");
    assertThat(code("/v1/transfers/t/proof")).isEqualTo("409 path_ambiguous");
    assertThat(server.get("/v1/accounts/rent/transfers").statusCode()).isEqualTo(200);
    assertThat(server.get("/v1/accounts/fees/balances").statusCode()).isEqualTo(200);
    assertThat(server.get("/v1/accounts/fees%2Ftransfers").body()).contains("\"code\":2");
  }

  @Test
  void theQueryCanNameWhatIsAskedFor() throws Exception {
    assertThat(server.get("/v1/accounts/-?id=fees/transfers").body()).contains("\"code\":2");
    assertThat(server.get("/v1/accounts/-?id=fees%2Ftransfers&consistency=local").body())
        .contains("\"code\":2");
    assertThat(server.get("/v1/accounts/-/transfers?id=fees&limit=1").statusCode()).isEqualTo(200);
    assertThat(server.get("/v1/transfers/-?id=t/proof").body()).contains("\"amount\":\"6\"");
    assertThat(server.get("/v1/transfers/-/proof?id=t").statusCode()).isEqualTo(200);
  }

  @Test
  void aDashWithoutANameInTheQueryAsksForNothing() throws Exception {
    assertThat(code("/v1/accounts/-")).isEqualTo("400 parameter_missing");
    assertThat(code("/v1/accounts/-?id=a&id=b")).isEqualTo("400 parameter_missing");
    assertThat(code("/v1/accounts/fees?id=rent")).isEqualTo("400 parameter_unknown");
  }
}
