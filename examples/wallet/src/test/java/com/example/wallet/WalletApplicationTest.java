package com.example.wallet;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.testkit.SharedTallystickExtension;
import io.tallystick.testkit.TestLedger;
import java.util.List;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.boot.webmvc.test.autoconfigure.AutoConfigureMockMvc;
import org.springframework.dao.DataAccessException;
import org.springframework.http.MediaType;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.context.DynamicPropertyRegistry;
import org.springframework.test.context.DynamicPropertySource;
import org.springframework.test.web.servlet.assertj.MockMvcTester;
import org.springframework.test.web.servlet.assertj.MvcTestResult;
import org.springframework.transaction.support.TransactionTemplate;

/** The whole service. Spring keeps it between tests, so the ledger keeps its URL. */
@SpringBootTest(properties = {"spring.datasource.url=jdbc:h2:mem:statements", "wallet.follow=-"})
@AutoConfigureMockMvc
class WalletApplicationTest {
  @RegisterExtension
  static final SharedTallystickExtension TALLYSTICK = new SharedTallystickExtension();

  @Autowired MockMvcTester http;
  @Autowired Statements statements;
  @Autowired JdbcClient database;

  @DynamicPropertySource
  static void ledger(DynamicPropertyRegistry properties) {
    properties.add("wallet.ledger-url", () -> TALLYSTICK.url().toString());
    properties.add("wallet.key", () -> TALLYSTICK.member("wallets").keyFile().toString());
  }

  @BeforeEach
  void open(TestLedger ledger) {
    database.sql("delete from statement_line; delete from feed_position").update();
    ledger.client().createLedger("EUR");
    ledger.member("shops").client().createAccounts(List.of(NewAccount.of("shop:7", "EUR", 20)));
    assertThat(put("/top-ups/bank-1", "{'customer':'anna','amount':10000}")).hasStatusOk();
  }

  @Test
  void aStatementHasOnlyMoneyThatMoved() {
    assertThat(pay("17", "2500")).hasStatusOk();
    assertThat(pay("18", "100000"))
        .hasStatus(422)
        .bodyJson()
        .isEqualTo("{\"code\":\"exceeds_credits\",\"final\":true}");
    assertThat(put("/orders/19/hold", "{'customer':'anna','amount':1000}")).hasStatusOk();
    assertThat(put("/orders/19/capture", "{'payee':'@shops/shop:7','amount':700}")).hasStatusOk();

    statements.catchUp();

    assertThat(http.get().uri("/wallets/anna/statement"))
        .bodyJson()
        .extractingPath("$[*].amount")
        .isEqualTo(List.of("10000", "-2550", "-750"));
    assertThat(http.get().uri("/wallets/anna"))
        .bodyJson()
        .extractingPath("$.debits_posted")
        .isEqualTo("3300");
  }

  @Test
  void theFollowerContinuesAfterItFailedBetweenALineAndItsCursor(
      @Autowired LedgerClient client, @Autowired TransactionTemplate transaction) {
    statements.catchUp();
    pay("17", "2500");
    String cursor =
        database.sql("select cursor_after from feed_position").query(String.class).single();
    database
        .sql(
            "alter table feed_position add constraint stuck check (cursor_after = '%s')"
                .formatted(cursor))
        .update();
    assertThatThrownBy(statements::catchUp).isInstanceOf(DataAccessException.class);
    database.sql("alter table feed_position drop constraint stuck").update();

    Statements restarted = new Statements(client, database, transaction);
    restarted.catchUp();

    assertThat(restarted.of("anna"))
        .containsExactly(
            new Statements.Line("top-up/bank-1", "10000"),
            new Statements.Line("order/17/debit", "-2550"));
  }

  @ParameterizedTest
  @ValueSource(strings = {"12.50", "'12.50'", "0", "-1", "null"})
  void anAmountIsAPositiveNumberOfCents(String amount) {
    assertThat(pay("17", amount)).hasStatus(400);
  }

  @ParameterizedTest
  @ValueSource(strings = {"17;2", "a.b", "12345678901234567890123456789012345678901"})
  void anOrderIdIsTakenWholeOrRefused(String order) {
    assertThat(pay(order, "100")).hasStatus(400);
  }

  private MvcTestResult pay(String order, String amount) {
    return put(
        "/orders/" + order + "/payment",
        "{'customer':'anna','payee':'@shops/shop:7','amount':" + amount + "}");
  }

  private MvcTestResult put(String path, String body) {
    return http.put()
        .uri(path)
        .contentType(MediaType.APPLICATION_JSON)
        .content(body.replace('\'', '"'))
        .exchange();
  }
}
