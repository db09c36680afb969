package io.tallystick.cards.scheme.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import java.util.Arrays;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The row that broke a chain has the reason for its refusal. */
class AnswersTest {
  private static List<RowResult> chain(String results) {
    return Arrays.stream(results.split(" ")).map(one -> RowResult.of(one)).toList();
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "linked_event_failed authorisation_required, approvers_unknown",
    "linked_event_failed exceeds_credits, exceeds_credits",
    "credit_account_not_found linked_event_failed, accounts_missing",
    "linked_event_failed linked_event_failed, linked_event_failed",
  })
  void aRefusalNamesItsCause(String results, String cause) {
    assertThatThrownBy(() -> Answers.allSettled(chain(results)))
        .extracting(e -> ((TallystickException) e).code() + ": " + e.getMessage())
        .asString()
        .contains(cause);
  }

  @ParameterizedTest(name = "{0}: {1}")
  @CsvSource({
    "created created, true",
    "exists linked_event_failed, true",
    "linked_event_failed exists, false",
    "exists exceeds_credits, false",
  })
  void theFirstRowShowsThatAChainSettledBefore(String results, boolean settled) {
    TallystickException refusal =
        catchThrowableOfType(TallystickException.class, () -> Answers.allSettled(chain(results)));
    assertThat(refusal == null).isEqualTo(settled);
  }
}
