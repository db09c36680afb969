package io.tallystick.ledger;

import java.math.BigInteger;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Test;

/**
 * All 128 bits of an id count. In these tables {@code 1'} is 2^64 + 1, which differs from the id 1
 * only in its upper half.
 */
class WideIdsTest {
  private static final Pattern PRIMED = Pattern.compile("([0-9]+)'");

  private static final String HOLD =
      """
      ledger   1 EUR                     => created
      account  1                         => created
      account  1'                        => created
      account  2                         => created
      account  2'                        => created
      transfer 7 1 2 10 flags=pending    => created
      batch
      """;

  private static void run(String table) {
    Script.run(
        PRIMED
            .matcher(HOLD + table)
            .replaceAll(id -> new BigInteger(id.group(1)).setBit(Long.SIZE).toString()));
  }

  @Test
  void accountsKeepTheirOwnBalancesAndCanPayEachOther() {
    run(
        """
        transfer t1 1 1' 3     => created
        balances 1  10 3 0 0
        balances 1' 0 0 0 3
        balances 2' 0 0 0 0
        """);
  }

  @Test
  void holdsEndSeparately() {
    run(
        """
        transfer 7' 1 2 25 flags=pending  => created
        post     t1 of=7'                 => created
        balances 1 10 25 0 0
        void     t2 of=7                  => created
        balances 1 0 25 0 0
        """);
  }

  @Test
  void aPostMustNameTheAccountsOfItsHold() {
    run(
        """
        post 7' of=7 from=1'      => pending_transfer_has_different_debit_account_id
        post 7' of=7 to=2'        => pending_transfer_has_different_credit_account_id
        post 7' of=7 from=1 to=2  => created
        balances 2 0 0 0 10
        """);
  }

  @Test
  void aRetryWithAnotherAccountOrHoldIsNotReportedAsSettled() {
    run(
        """
        transfer 7 1' 2  10 flags=pending  => exists_with_different_debit_account_id
        transfer 7 1  2' 10 flags=pending  => exists_with_different_credit_account_id
        post     t1 of=7                   => created
        post     t1 of=7'                  => exists_with_different_pending_id
        post     t1 of=7 from=1'           => exists_with_different_debit_account_id
        post     t1 of=7 to=2'             => exists_with_different_credit_account_id
        post     t1 of=7 from=1 to=2       => exists
        balances 1 0 10 0 0
        """);
  }
}
