package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.Names;
import java.util.List;
import org.junit.jupiter.api.Test;

/**
 * Escrows. Participant 1 is the payer, 2 the payee, 3 the agent with the accounts {@code agent},
 * {@code contra} and the guarded {@code panel}, and 4 a stranger.
 */
class EscrowRulesTest {
  private static final String ACCOUNTS =
      """
      ledger 1 EUR scale=2          => created
      owner 1
      account payer                 => created
      account spare                 => created
      owner 2
      account payee                 => created
      owner 3
      account agent                 => created
      account contra                => created
      account panel flags=guarded   => created
      owner 4
      account stranger              => created
      by 1
      transfer e payer payee 50 agent=agent timeout=60 => created
      transfer h payer payee 25 lock=7 timeout=60      => created
      """;

  private static Script run(String table) {
    return Script.run(ACCOUNTS + table);
  }

  @Test
  void termsAreCheckedWithoutUsingUpTheId() {
    run(
        """
        transfer n payer payee 1 agent=agent                                => escrow_needs_timeout
        transfer n payer payee 1 lock=1                                     => escrow_needs_timeout
        transfer n payer payee 1 flags=escrow of=agent                      => escrow_needs_timeout
        transfer n payer payee 1 flags=escrow of=agent timeout=5            => timeout_reserved_for_pending_transfer
        transfer n payer payee 1 agent=nobody timeout=5                     => agent_account_not_found
        transfer n payer payee 1 flags=escrow,pending timeout=5             => agent_account_not_found
        transfer n payer payee 1 flags=closing_debit agent=agent timeout=5  => flags_are_mutually_exclusive
        transfer n payer spare 1 flags=closing_credit lock=1 timeout=5      => flags_are_mutually_exclusive
        transfer n payer payee 1 lock=1 agent=agent timeout=5               => flags_are_mutually_exclusive
        transfer n payer payee 1 secret=1                                   => fulfilment_wrong
        void     n of=e flags=escrow                                        => flags_are_mutually_exclusive
        transfer n payer payee 1 agent=agent timeout=5                      => created
        """);
  }

  @Test
  void aRetryComparesTheTerms() {
    run(
        """
        transfer e payer payee 50 agent=agent timeout=60    => exists
        transfer e payer payee 50 agent=contra timeout=60   => exists_with_different_pending_id
        transfer e payer payee 50 flags=pending timeout=60  => exists_with_different_flags
        transfer h payer payee 25 lock=7 timeout=60         => exists
        transfer h payer payee 25 lock=8 timeout=60         => exists_with_different_pending_id
        """);
  }

  @Test
  void thePayerCannotEndItAndAStrangerCannotFindIt() {
    run(
        """
        void v of=e           => agent_required
        post v of=e amount=0  => agent_required
        void v of=h           => escrow_not_yours
        post v of=h secret=7  => escrow_not_yours
        by 3
        post v of=h secret=7  => pending_transfer_not_found
        by 4
        void w of=e           => pending_transfer_not_found
        balances payer 75 0 0 0
        """);
  }

  @Test
  void thePayeeOrAnOperatorRefundsButDoesNotPay() {
    run(
        """
        by 2
        post p of=e  => agent_required
        void v of=h  => created
        by 0
        post p of=e  => agent_required
        void w of=e  => created
        balances payer 0 0 0 0
        """);
  }

  @Test
  void theAgentPostsAPartAndTheRestReturns() {
    run(
        """
        by 3
        transfer d agent contra 1 flags=linked  => linked_event_failed
        post     p of=e to=contra               => pending_transfer_has_different_credit_account_id
        transfer d agent contra 1 flags=linked  => created
        post     p of=e amount=32               => created
        balances payer 25 32 0 0
        balances payee 0 0 25 32
        transfer d2 agent contra 1 flags=linked => linked_event_failed
        void     v of=e                         => pending_transfer_already_posted
        """);
  }

  @Test
  void onlyTheFirstRowOfTheSameChainDecides() {
    run(
        """
        by 3
        post     p of=e                                         => agent_required
        transfer a agent contra 1                               => created
        post     p of=e                                         => agent_required
        transfer d agent contra 0 flags=linked                  => linked_event_failed
        post     p of=e                                         => agent_required
        transfer d agent payee 1 flags=linked                   => linked_event_failed
        post     p of=e                                         => agent_required
        transfer d contra agent 1 flags=linked                  => linked_event_failed
        post     p of=e                                         => agent_required
        transfer d agent contra 1 flags=linked,pending          => linked_event_failed
        post     p of=e                                         => agent_required
        transfer b contra agent 9                               => created
        transfer d agent contra 1 flags=linked,balancing_debit  => linked_event_failed
        post     p of=e                                         => agent_required
        transfer c contra agent 1 flags=linked                  => linked_event_failed
        transfer d agent contra 1 flags=linked                  => linked_event_failed
        post     p of=e                                         => agent_required
        transfer d agent contra 1 flags=linked                  => linked_event_failed
        transfer x agent agent 1                                => accounts_must_be_different
        post     p of=e                                         => agent_required
        transfer d agent contra 1 flags=linked                  => linked_event_failed
        transfer x agent contra 1 flags=linked                  => linked_event_chain_open
        body
        post     p of=e                                         => agent_required
        by 1
        transfer d agent contra 1 flags=linked                  => account_not_owned
        void     p of=e                                         => linked_event_failed
        """);
  }

  @Test
  void aGuardedAgentRequiresAGrantForADecision() {
    run(
        """
        transfer g payer payee 9 agent=panel timeout=60               => created
        claim panel c1                                                => created
        by 3
        transfer d panel contra 1 flags=linked decision=1             => authorisation_required
        post     p of=g                                               => linked_event_failed
        transfer d panel contra 1 flags=linked grant=present          => linked_event_failed
        post     p of=g                                               => agent_required
        transfer d panel contra 1 flags=linked grant=present decision=1 => created
        post     p of=g                                               => created
        """);
  }

  @Test
  void oneDecisionSettlesBothSidesOrNeither() {
    run(
        """
        by 2
        transfer s payee payer 5 agent=agent timeout=2  => created
        tick 3
        by 3
        transfer d agent contra 1 flags=linked  => linked_event_failed
        post     p1 of=e flags=linked           => linked_event_failed
        post     p2 of=s                        => pending_transfer_expired
        balances payer 75 0 0 0
        by 2
        transfer t payee payer 5 agent=agent timeout=9  => created
        by 3
        transfer d agent contra 1 flags=linked  => created
        post     p1 of=e flags=linked           => created
        post     p2 of=t                        => created
        balances payer 25 50 0 5
        """);
  }

  @Test
  void thePayeePostsTheWholeAmountWithTheSecret() {
    run(
        """
        by 2
        post p of=h                     => fulfilment_wrong
        post p of=h secret=8            => fulfilment_wrong
        post p of=h secret=7 amount=24  => pending_transfer_has_different_amount
        post p of=h secret=7            => created
        post p of=h secret=7            => exists
        post q of=h secret=7            => pending_transfer_already_posted
        balances payee 0 0 50 25
        """);
  }

  @Test
  void expiryRefundsIt() {
    run(
        """
        tick 61
        by 2
        post p of=h secret=7  => pending_transfer_expired
        balances payer 0 0 0 0
        """);
  }

  @Test
  void closingThePayersAccountDoesNotStopAPost() {
    run(
        """
        transfer c payer spare 0 flags=pending,closing_debit => created
        by 2
        post     p of=h secret=7                => created
        by 3
        transfer d agent contra 1 flags=linked  => created
        post     q of=e                         => created
        balances payee 0 0 0 75
        """);
  }

  @Test
  void aRestrictionJudgesByTheSubmitterOfTheHold() {
    run(
        """
        by 2
        restrict payee                                     => created
        post     p of=h secret=7                           => credit_account_restricted
        by 1
        transfer n payer payee 1 agent=agent timeout=60    => credit_account_restricted
        by 0
        transfer o payer payee 1 agent=agent timeout=60    => created
        transfer d agent contra 1 flags=linked             => linked_event_failed
        post     p of=e                                    => credit_account_restricted
        by 3
        transfer d agent contra 1 flags=linked             => created
        post     p of=o                                    => created
        """);
  }

  @Test
  void anEntryOfAnEarlierFormatKeepsItsResults() {
    run(
        """
        format 3
        transfer n payer payee 1 agent=agent timeout=5  => reserved_flag
        transfer n payer payee 1 lock=1 timeout=5       => reserved_flag
        format 1
        void     v of=e                                 => agent_required
        """);
  }

  @Test
  void aReplayChecksTheFulfilment() {
    Harness harness = run("by 2\npost p of=h secret=7 => created").harness;
    Ledger again = new Ledger(harness.limits, new Harness.NoLookup());
    ApplyOutput out = new ApplyOutput();
    assertThatThrownBy(
            () -> {
              for (MemoryLog.Sealed batch : harness.log.batches) {
                boolean posts = batch.firstNumber() == harness.log.size() - 1 && batch.count() == 1;
                Names beside = posts ? Names.EMPTY : batch.nameSource();
                again.replay(
                    batch.timestamp(),
                    batch.firstNumber(),
                    batch.records(),
                    0,
                    batch.count(),
                    beside,
                    out);
              }
            })
        .hasMessageContaining("fulfilment_wrong");
  }

  @Test
  void openEscrowsAreListedForTheirPartiesNewestFirst() {
    Script script =
        run(
            """
            transfer plain payer payee 1 flags=pending       => created
            transfer s spare payee 1 agent=agent timeout=60  => created
            """);
    LedgerReads reads = script.harness.ledger.reads();
    long newest = reads.nextNumber() - 1;
    List<Long> all = List.of(newest, newest - 2, newest - 3);
    assertThat(open(reads, null, null, Long.MAX_VALUE, 9)).isEqualTo(all);
    assertThat(open(reads, 1, null, Long.MAX_VALUE, 2)).isEqualTo(all.subList(0, 2));
    assertThat(open(reads, 2, null, newest, 9)).isEqualTo(all.subList(1, 3));
    assertThat(open(reads, 3, null, Long.MAX_VALUE, 9)).containsExactly(newest, newest - 3);
    assertThat(open(reads, 4, null, Long.MAX_VALUE, 9)).isEmpty();
    assertThat(open(reads, null, "spare", Long.MAX_VALUE, 9)).containsExactly(newest);
    assertThat(open(reads, null, "nobody", Long.MAX_VALUE, 9)).isEmpty();
  }

  private static List<Long> open(
      LedgerReads reads, Integer party, String account, long below, int most) {
    List<Id> ids = account == null ? null : List.of(Id.parse(account, ""));
    HoldScan scan = reads.holds(new HoldFilter(true, party, null, ids, null, most), below, most);
    boolean done = false;
    while (!done) {
      done = scan.advance(1);
    }
    return scan.numbers();
  }

  @Test
  void aClosedPayeeIsNotPaidButCanRefund() {
    run(
        """
        by 2
        transfer c payee stranger 0 flags=pending,closing_debit  => created
        post     p of=h secret=7                                 => credit_account_already_closed
        balances payer 75 0 0 0
        void     v of=h                                          => created
        balances payer 50 0 0 0
        """);
  }
}
