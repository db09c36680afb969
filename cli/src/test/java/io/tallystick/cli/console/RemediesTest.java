package io.tallystick.cli.console;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RemediesTest {
  @Test
  void whoWaitsForAClusterIsSentToTheCommandThatShowsIt() {
    TallystickException slow =
        TallystickException.of(
            ErrorKind.UNAVAILABLE, "cluster_start_timeout", "After 180 s the nodes are not ready.");
    assertThat(Remedies.explain(slow).next()).contains("./tallystick cluster status");
  }

  @ParameterizedTest
  @CsvSource({"USD, USD", "840, CODE", "'US; rm', CODE", ", CODE"})
  void theRemedyForAnUnknownLedgerNamesItIfItIsACode(String typed, String named) {
    TallystickException unknown =
        TallystickException.field(
            ErrorKind.UNPROCESSABLE,
            "ledger_unknown",
            "ledger",
            typed,
            TallystickException.NO_ROW,
            "No such ledger is declared.");
    assertThat(Remedies.explain(unknown).next()).endsWith("./tallystick ledger create " + named);
  }
}
