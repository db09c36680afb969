package io.tallystick.ledger;

import static org.assertj.core.api.Assertions.assertThat;

import io.tallystick.base.LittleEndian;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/**
 * Issued and private ledgers. Ledger 1 is ordinary, 2 is issued by the account {@code issued}, and
 * 3 is private with participant 1 as its registrar.
 */
class OpeningRulesTest {
  private static final String PARTICIPANTS =
      """
      ledger 1 EUR   => created
      owner 3
      account plain  => created
      """;
  private static final String LEDGERS =
      PARTICIPANTS
          + """
          ledger 2 ACME issue=issued       => created
          ledger 3 CLUB registrar=bank-1   => created
          """;

  private static Script run(String table) {
    return Script.run(LEDGERS + table);
  }

  @Test
  void theOptionsOfALedgerNeverChange() {
    run(
        """
        ledger 2 ACME issue=issued       => exists
        ledger 2 ACME                    => exists_with_different_issue_account
        ledger 1 EUR issue=other         => exists_with_different_issue_account
        ledger 3 CLUB registrar=bank-2   => exists_with_different_registrar
        ledger 3 CLUB                    => exists_with_different_registrar
        ledger 4 X registrar=nobody      => registrar_not_found
        ledger 4 X issue=issued          => issue_account_in_use
        ledger 4 X issue=plain           => issue_account_in_use
        """);
  }

  @Test
  void onlyTheIssueAccountCanBeOverdrawn() {
    run(
        """
        account air ledger=2 flags=history                                   => account_must_be_limited
        account air ledger=2 flags=history,credits_must_not_exceed_debits    => account_must_be_limited
        account air ledger=2 flags=debits_must_not_exceed_credits            => history_required
        account a ledger=2 flags=debits_must_not_exceed_credits,history      => created
        account issued ledger=1                                              => issue_account_in_use
        account issued ledger=2                                              => history_required
        account issued ledger=2 flags=debits_must_not_exceed_credits,history => issue_account_must_not_be_limited
        account issued ledger=2 flags=history                                => created
        by 3
        transfer t1 issued a 1000 ledger=2  => created
        transfer t2 a issued 150 ledger=2   => created
        transfer t3 a issued 851 ledger=2   => exceeds_credits
        balances issued 0 1000 0 150
        """);
  }

  @Test
  void theRegistrarOpensAccountsThatOnlyTheirOwnersDebit() {
    run(
        """
        owner 2
        account own ledger=3             => registrar_required
        account own ledger=3 for=bank-2  => registrar_required
        owner 1
        account own for=bank-2           => ledger_not_private
        account own ledger=3 for=nobody  => owner_not_found
        account own ledger=3 for=bank-2  => created
        account own ledger=3 for=bank-2  => exists
        account own ledger=3 for=bank-3  => exists_with_different_owner
        account own ledger=3             => exists_with_different_owner
        account fees ledger=3            => created
        owner 0
        account ops ledger=3 for=bank-2  => created
        by 1
        transfer t own fees 1 ledger=3   => account_not_owned
        by 2
        transfer t own fees 1 ledger=3   => created
        transfer c ops own 0 ledger=3 flags=pending,closing_debit => created
        """);
  }

  @Test
  void anIssuerOpensItsIssueAccountInAPrivateLedger() {
    run(
        """
        ledger 4 FUND issue=units registrar=bank-1       => created
        owner 2
        account units ledger=4 flags=history for=bank-3  => registrar_required
        account units ledger=4 flags=history             => created
        """);
  }

  @Test
  void anAccountKeepsTheScopeOfItsOpenerAndIsListedForItsOwner() {
    Script script =
        run(
            """
            owner 1
            account own ledger=3 for=bank-2  => created
            owner 0
            account ops ledger=3 for=bank-2  => created
            by 2
            restrict own                     => created
            """);
    LedgerReads reads = script.harness.ledger.reads();
    assertThat(script.account("own").name()).isEqualTo("@bank-1/own");
    assertThat(script.account("ops").name()).isEqualTo("@/ops");
    assertThat(script.account("own").owner()).isEqualTo(2);
    assertThat(
            IntStream.rangeClosed(0, 3).filter(owner -> reads.isListedFor(reads.ledger(3), owner)))
        .containsExactly(1, 2);
  }

  @Test
  void anEntryOfAnEarlierFormatKeepsItsResults() {
    run(
        """
        format 3
        ledger 4 X issue=other           => reserved_field
        ledger 4 X registrar=bank-1      => reserved_field
        account own ledger=3 for=bank-2  => reserved_flag
        account own ledger=3             => registrar_required
        """);
  }

  @Test
  void aCheckpointHasVersionFourOnceItHasAnOptionOrAnEscrow() {
    String accounts = PARTICIPANTS + "account other => created\n";
    assertThat(checkpointVersion(Script.run(accounts))).isEqualTo(1);
    assertThat(checkpointVersion(run(""))).isEqualTo(4);
    assertThat(
            checkpointVersion(
                Script.run(accounts + "transfer h plain other 1 lock=1 timeout=9 => created")))
        .isEqualTo(4);
  }

  private static int checkpointVersion(Script script) {
    LedgerCheckpoint checkpoint =
        script.harness.ledger.beginCheckpoint((section, page, words, offset, longs) -> {});
    checkpoint.abort();
    return LittleEndian.getInt(checkpoint.meta(), 0);
  }
}
