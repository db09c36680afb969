package io.tallystick.cli.view;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class AccountViewTest {
  @ParameterizedTest
  @CsvSource({
    // flag, debits posted, credits posted, available
    "debits_must_not_exceed_credits, 10, 100, 50",
    "credits_must_not_exceed_debits, 100, 10, 83",
    "history, 100, 10, -130"
  })
  void onlyHoldsAgainstAnAccountLowerWhatIsAvailable(
      String flag, String debits, String credits, long available) {
    ObjectNode account = JsonNodeFactory.instance.objectNode();
    account.put("debits_posted", debits).put("credits_posted", credits);
    account.put("debits_pending", "40").put("credits_pending", "7");
    account.putArray("flags").add(flag);

    assertThat(AccountView.available(account)).isEqualTo(available);
  }
}
