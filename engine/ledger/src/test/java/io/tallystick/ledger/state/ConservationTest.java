package io.tallystick.ledger.state;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.ledger.format.BatchFormat;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** The check that ends each batch: in every ledger, debits equal credits. */
class ConservationTest {
  private final LedgerTable ledgers = LedgerState.empty(BatchFormat.NEWEST).ledgers();
  private final int euro = ledgers.add(978, 2, 1, 0, 1);
  private final int dollar = ledgers.add(840, 2, 2, 0, 2);

  @ParameterizedTest
  @CsvSource({
    // debits pending, posted | credits pending, posted | conserved
    "5, 7, 5, 7, true",
    "5, 7, 4, 7, false",
    "5, 7, 5, 8, false",
    "5, 7, 7, 5, false",
  })
  void pendingAndPostedTotalsMustEachAgree(
      long debitsPending,
      long debitsPosted,
      long creditsPending,
      long creditsPosted,
      boolean conserved) {
    ledgers.add(dollar, AccountTable.DEBITS_PENDING, debitsPending);
    ledgers.add(dollar, AccountTable.DEBITS_POSTED, debitsPosted);
    ledgers.add(dollar, AccountTable.CREDITS_PENDING, creditsPending);
    ledgers.add(dollar, AccountTable.CREDITS_POSTED, creditsPosted);

    assertThat(ledgers.conserved()).isEqualTo(conserved);
  }

  @Test
  void aCreditInAnotherLedgerOffsetsNoDebit() {
    ledgers.add(euro, AccountTable.DEBITS_POSTED, 5);
    ledgers.add(dollar, AccountTable.CREDITS_POSTED, 5);

    assertThat(ledgers.conserved()).isFalse();
  }

  @Test
  void aDifferenceOfTwoToThe64IsFound() {
    for (int quarter = 0; quarter < 4; quarter++) {
      ledgers.add(euro, AccountTable.DEBITS_POSTED, 1L << 62);
    }

    assertThat(ledgers.conserved()).isFalse();
  }
}
