package io.tallystick.nostro;

import static io.tallystick.nostro.TestBank.mt940;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Statements that are refused whole, and payments that would count twice. */
final class RefusedStatementsTest {
  private static final String STATEMENT =
      mt940("1", "100,", "105,", ":61:DAYC5,NTRFNONREF", ":86:NORTH/1");

  @TempDir Path folder;

  @ParameterizedTest
  @CsvSource({
    ":25:123, :25:124, nostro_unknown, the account 124 in EUR",
    ":62F:C2, :62F:C3, statement_date_wrong, ask the bank for a corrected statement",
    "EUR, USD, nostro_unknown, the account 123 in USD",
    "'105,', '106,', statement_sum_wrong, 'opens with 100.00 EUR and its entries add up to 5.00"
        + " EUR, but it closes with 106.00 EUR'",
  })
  void noneOfTheirEntriesIsBooked(String right, String wrong, String code, String message)
      throws IOException {
    TestBank bank = new TestBank(folder);
    int before = bank.ledger.size();
    // A correct statement in the same file is not booked either.
    String file = STATEMENT + STATEMENT.replace("28C:1", "28C:2").replace(right, wrong);

    assertThatThrownBy(() -> bank.load(file))
        .isInstanceOfSatisfying(
            TallystickException.class, refusal -> assertThat(refusal.code()).isEqualTo(code))
        .hasMessageContaining(message);
    assertThat(bank.ledger.size()).isEqualTo(before);
  }

  @Test
  void aPayInThatTheBankHasReportedIsNotTyped() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.load(STATEMENT);

    assertThatThrownBy(() -> bank.announcePayIn("NORTH", 5_00, "in-1"))
        .hasMessageContaining("the bank reported this amount on " + TestBank.DAY);
    bank.announcePayIn("NORTH", 6_00, "in-1");
    bank.announcePayIn("SOUTH", 5_00, "in-1");
  }

  @Test
  void aCreditWaitsWhileAnEqualPayInIsBeingApproved() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.requestPayIn("NORTH", 5_00, "in-1");
    bank.load(STATEMENT);
    bank.ledger.approveAll();

    assertThat(bank.has("NORTH")).isEqualTo(5_00);
    bank.approve(bank.decisions().match(bank.item(5_00).name(), List.of("in-1")));
    assertThat(bank.reconcile().isEven()).isTrue();
    // The typed pay-in is explained, so the next equal credit is other money.
    bank.load(mt940("2", "105,", "110,", ":61:DAYC5,NTRFNONREF", ":86:NORTH/2"));
    assertThat(bank.has("NORTH")).isEqualTo(10_00);
    assertThat(bank.reconcile().isEven()).as(bank.reconcile().toString()).isTrue();
  }

  @Test
  void theProgramDecidesWhoHasPaid() throws IOException {
    TestBank bank = new TestBank(folder);
    bank.money.ownPayers = Optional.of(entry -> Optional.of("SOUTH"));
    bank.load(STATEMENT);
    assertThat(bank.has("NORTH")).isZero();
    assertThat(bank.has("SOUTH")).isEqualTo(5_00);
  }
}
