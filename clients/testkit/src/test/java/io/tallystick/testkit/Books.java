package io.tallystick.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.tallystick.base.TallystickException;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.NewAccount;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import java.util.List;
import org.assertj.core.api.Assertions;

/** The accounts {@code main} and {@code shop} in EUR, and payments between them. */
final class Books {
  private Books() {}

  static void open(LedgerClient client) {
    List<NewAccount> accounts =
        List.of(NewAccount.of("main", "EUR", 1), NewAccount.of("shop", "EUR", 1));
    assertThat(client.createAccounts(accounts))
        .extracting(RowResult::result)
        .containsOnly("created");
  }

  static Transfer.Builder payment(String id) {
    return Transfer.withId(id).debit("main").credit("shop").amount(500).ledger("EUR").code(1);
  }

  static String submit(LedgerClient client, Transfer.Builder transfer) {
    return client.submit(List.of(transfer.build())).rows().get(0).result();
  }

  static long paidToShop(LedgerClient client) {
    return client.account("shop").orElseThrow().balances().creditsPosted();
  }

  static String codeOf(Runnable refused) {
    return Assertions.catchThrowableOfType(TallystickException.class, refused::run).code();
  }

  static JsonNode json(String text) {
    try {
      return new ObjectMapper().readTree(text);
    } catch (JsonProcessingException malformed) {
      throw new IllegalArgumentException(malformed);
    }
  }
}
