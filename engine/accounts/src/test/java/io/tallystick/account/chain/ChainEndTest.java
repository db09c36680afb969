package io.tallystick.account.chain;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.account.AccountAnswer;
import io.tallystick.account.AccountCommand.EndWait;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.settlement.Outcome;
import java.util.Arrays;
import java.util.Locale;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** When a chain stops waiting for approvals. */
class ChainEndTest {
  private static final Id WHAT = new Id(1, 2);

  @ParameterizedTest
  @CsvSource(
      delimiter = '|',
      value = {
        "created created                              | created",
        "exists exists                                | exists",
        "exists linked_event_failed                   | linked_event_failed",
        "exists exists_with_different_amount          | exists_with_different_amount",
        "linked_event_failed exceeds_credits          | exceeds_credits",
        "submitter_not_authorised linked_event_failed | submitter_not_authorised",
        "authorisation_required linked_event_failed   | ",
        "linked_event_failed authorisation_stale      | "
      })
  void whatTheLedgerDecidedIsTheEndOfIt(String results, String end) {
    int[] numbers =
        Arrays.stream(results.trim().split(" "))
            .mapToInt(name -> TransferResult.valueOf(name.toUpperCase(Locale.ROOT)).number())
            .toArray();
    Outcome outcome = new Outcome(1, numbers, new long[numbers.length], null, null, null);
    assertThat(
            ChainEnd.of(WHAT, AccountAnswer.settled(outcome), null)
                .map(ended -> TransferResult.of(ended.result()).wireName()))
        .isEqualTo(Optional.ofNullable(end));
  }

  @ParameterizedTest
  @CsvSource({
    "UNPROCESSABLE,   policy_refused,     true",
    "UNAVAILABLE,     policy_unavailable, false",
    "TOO_MANY,        chain_under_way,    false",
    "OUTCOME_UNKNOWN, outcome_unknown,    false"
  })
  void onlyAPolicyEndsItWithoutTheLedger(ErrorKind kind, String code, boolean ends) {
    assertThat(ChainEnd.of(WHAT, null, TallystickException.of(kind, code, "")))
        .isEqualTo(ends ? Optional.of(new EndWait(WHAT, true, 0)) : Optional.empty());
  }

  @Test
  void whatWaitsForOthersGoesOn() {
    assertThat(ChainEnd.of(WHAT, AccountAnswer.document(true, new byte[2]), null)).isEmpty();
  }
}
