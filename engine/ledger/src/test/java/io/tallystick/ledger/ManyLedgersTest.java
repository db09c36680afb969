package io.tallystick.ledger;

import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** Money stays in its own ledger after the index of ledgers has grown, and after a restart. */
class ManyLedgersTest {
  private static final int LEDGERS = 100;

  /** Repeats a table for each ledger, whose number replaces {@code $}. */
  private static String inEach(String table) {
    return IntStream.rangeClosed(1, LEDGERS)
        .mapToObj(number -> table.replace("$", Integer.toString(number)))
        .collect(Collectors.joining());
  }

  @Test
  void eachTransferIsBookedInTheLedgerThatItNames() {
    Script.run(
        inEach("ledger $ COIN$ => created\n")
            + inEach(
                """
                account  payer$ ledger=$                  => created
                account  payee$ ledger=$                  => created
                transfer first$ payer$ payee$ $ ledger=$  => created
                """)
            + "restart\n"
            + inEach("transfer back$ payee$ payer$ 1 ledger=$ => created\n")
            + """
            transfer t1 payer1 payee100 5            => accounts_must_have_the_same_ledger
            transfer t1 payer99 payee99 5 ledger=98  => transfer_must_have_the_same_ledger_as_accounts
            """
            + inEach("balances payee$ 0 1 0 $\n"));
  }
}
