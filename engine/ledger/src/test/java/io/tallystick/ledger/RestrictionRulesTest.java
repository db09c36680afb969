package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.LittleEndian;
import org.junit.jupiter.api.Test;

/**
 * Restricted accounts. Participant 1 runs a program with the accounts {@code pool} and {@code
 * fees}, participant 2 is a member with {@code air} and {@code own}, and {@code house} is the
 * operator's.
 */
class RestrictionRulesTest {
  private static final String ACCOUNTS =
      """
      ledger 1 EUR scale=2              => created
      account house flags=restricted    => created
      owner 1
      account pool flags=restricted     => created
      account fees                      => created
      owner 2
      account air                       => created
      account own                       => created
      """;

  private static Script run(String table) {
    return Script.run(ACCOUNTS + table);
  }

  @Test
  void onlyItsOwnerAndOperatorsCreditIt() {
    run(
        """
        by 2
        transfer t1 air pool 10                        => credit_account_restricted
        transfer t1 air pool 0                         => credit_account_restricted
        transfer t1 air pool 10 flags=pending          => credit_account_restricted
        transfer t1 air pool 10 flags=balancing_debit  => credit_account_restricted
        transfer t1 air pool 0 flags=pending,closing_debit  => credit_account_restricted
        transfer t1 air pool 0 flags=pending,closing_credit => account_not_owned
        transfer t1 air pool 10 flags=balancing_credit => account_not_owned
        transfer t1 air house 10                       => credit_account_restricted
        transfer t1 air fees 10                        => created    # the id was not used up
        balances pool 0 0 0 0
        by 1
        transfer t2 fees pool 7                        => created
        transfer t3 pool air 2                         => created
        transfer t4 pool house 1                       => credit_account_restricted
        by 0
        transfer t4 air pool 1                         => created
        balances pool 0 2 0 8
        """);
  }

  @Test
  void anEarlierHoldCanBeReleasedButOnlyAnOperatorPostsIt() {
    run(
        """
        by 2
        transfer h1 air fees 10 flags=pending           => created
        transfer h2 air fees 20 flags=pending timeout=5 => created
        transfer h3 air fees 30 flags=pending           => created
        by 1
        restrict fees                                   => created
        post     p1 of=h1                               => account_not_owned
        by 2
        post     p1 of=h1                               => credit_account_restricted
        post     p1 of=h1 amount=0                      => credit_account_restricted
        void     p1 of=h1                               => created
        tick 6
        post     p2 of=h2                               => pending_transfer_expired
        balances fees 0 0 30 0
        by 0
        post     p3 of=h3                               => created
        balances fees 0 0 0 30
        """);
  }

  @Test
  void aRetryOfWhatSettledBeforeStillExists() {
    run(
        """
        by 2
        transfer t1 air fees 10                => created
        transfer h1 air fees 10 flags=pending  => created
        post     p1 of=h1                      => created
        by 1
        restrict fees                          => created
        by 2
        transfer t1 air fees 10                => exists
        transfer h1 air fees 10 flags=pending  => exists
        post     p1 of=h1                      => exists
        balances fees 0 0 0 20
        """);
  }

  @Test
  void aRefusedCreditBreaksItsChain() {
    run(
        """
        by 2
        transfer t1 air own 10 flags=linked   => linked_event_failed
        transfer t2 own pool 10 flags=linked  => credit_account_restricted
        transfer t3 air own 10                => linked_event_failed
        balances own 0 0 0 0
        """);
  }

  @Test
  void itsOwnerOrAnOperatorRestrictsAnExistingAccount() {
    run(
        """
        account vault flags=guarded   => created
        account shut flags=closed     => created
        by 2
        restrict own timestamp=1      => timestamp_must_be_zero
        restrict own byte=16          => reserved_field
        restrict own byte=119         => reserved_field
        restrict nothing              => account_not_found
        restrict fees                 => account_not_owned
        restrict pool                 => account_not_owned
        restrict own                  => created
        restrict own                  => exists
        restrict vault                => created
        restrict shut                 => created
        closed shut
        by 0
        restrict fees                 => created
        restrict pool                 => exists
        """);
  }

  @Test
  void closingAndReopeningKeepTheRestriction() {
    run(
        """
        by 1
        transfer c1 pool fees 0 flags=pending,closing_debit => created
        by 2
        transfer t1 air pool 1                              => credit_account_already_closed
        by 1
        void     v1 of=c1                                   => created
        by 2
        transfer t2 air pool 1                              => credit_account_restricted
        """);
  }

  @Test
  void creatingItAgainWithItsOldFlagsExists() {
    run(
        """
        account own flags=restricted  => exists_with_different_flags
        restrict own                  => created
        account own                   => exists
        account own flags=restricted  => exists
        account own flags=history     => exists_with_different_flags
        """);
  }

  @Test
  void anEntryOfAnEarlierFormatKeepsItsResults() {
    run(
        """
        format 2
        account new flags=restricted  => reserved_flag
        by 2
        transfer t1 air pool 1        => credit_account_restricted
        format 3
        account new flags=restricted  => created
        """);
  }

  @Test
  void aCheckpointHasVersionThreeOnceAnAccountIsRestricted() {
    Script script =
        Script.run(
            """
            ledger 1 EUR scale=2                     => created
            account fees                             => created
            account undone flags=restricted,linked   => linked_event_failed
            account bad code=0                       => code_must_not_be_zero
            """);
    assertThat(checkpointVersion(script)).isEqualTo(1);
    assertThat(checkpointVersion(script.more("restrict fees => created"))).isEqualTo(3);
    assertThat(checkpointVersion(run(""))).isEqualTo(3);
  }

  private static int checkpointVersion(Script script) {
    LedgerCheckpoint checkpoint =
        script.harness.ledger.beginCheckpoint((section, page, words, offset, longs) -> {});
    checkpoint.abort();
    return LittleEndian.getInt(checkpoint.meta(), 0);
  }
}
