package io.tallystick.ledger;

import io.tallystick.ledger.member.Authority;
import io.tallystick.ledger.member.ParticipantRules;
import io.tallystick.ledger.state.AccountTable;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.ledger.state.LedgerTable;
import io.tallystick.ledger.state.ParticipantTable;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.AccountRequest;
import io.tallystick.protocol.AccountResult;

/**
 * Decides who may open which account in an issued or a private ledger, and who owns it
 * (docs/build/issued-assets.md). Null means that no rule refuses.
 */
final class OpeningRules {
  /** The request names a participant that does not exist. */
  static final int UNKNOWN_OWNER = -1;

  private OpeningRules() {}

  /** Decides a new account of a declared ledger. */
  static AccountResult judge(LedgerState state, byte[] b, int at, Authority submitter) {
    LedgerTable ledgers = state.ledgers();
    int ledger = ledgers.find(AccountRequest.ledger(b, at));
    int issues = ledgers.issuedBy(AccountRequest.idHigh(b, at), AccountRequest.idLow(b, at));
    AccountResult opener = opener(state, b, at, submitter, issues == ledger);
    if (opener != null) {
      return opener;
    }
    if (issues != LedgerTable.ABSENT && issues != ledger) {
      return AccountResult.ISSUE_ACCOUNT_IN_USE;
    }
    return ledgers.isIssued(ledger) ? flags(AccountRequest.flags(b, at), issues == ledger) : null;
  }

  /** Only the issuer can create the id of its issue account, so it needs no registrar for that. */
  private static AccountResult opener(
      LedgerState state, byte[] b, int at, Authority submitter, boolean isIssueAccount) {
    int registrar = state.ledgers().registrar(state.ledgers().find(AccountRequest.ledger(b, at)));
    boolean namesOwner = AccountRequest.namesOwner(b, at);
    if (registrar == ParticipantTable.NOBODY) {
      return namesOwner ? AccountResult.LEDGER_NOT_PRIVATE : null;
    }
    boolean registers = submitter.isOperator() || submitter.participant() == registrar;
    if (!registers && (namesOwner || !isIssueAccount)) {
      return AccountResult.REGISTRAR_REQUIRED;
    }
    return owner(state, b, at, submitter) == UNKNOWN_OWNER ? AccountResult.OWNER_NOT_FOUND : null;
  }

  /** Only the issue account can be overdrawn, so its debit balance is the supply. */
  private static AccountResult flags(int flags, boolean isIssueAccount) {
    boolean limited = (flags & AccountFlags.DEBITS_MUST_NOT_EXCEED_CREDITS) != 0;
    if (limited == isIssueAccount) {
      return limited
          ? AccountResult.ISSUE_ACCOUNT_MUST_NOT_BE_LIMITED
          : AccountResult.ACCOUNT_MUST_BE_LIMITED;
    }
    return (flags & AccountFlags.HISTORY) == 0 ? AccountResult.HISTORY_REQUIRED : null;
  }

  /** The owner's number: that of the named participant, or else of the submitter. */
  static int owner(LedgerState state, byte[] b, int at, Authority submitter) {
    if (!AccountRequest.namesOwner(b, at)) {
      return submitter.owner();
    }
    int named = ParticipantRules.find(state, b, at + AccountRequest.OWNER);
    return named == ParticipantTable.NOBODY
        ? UNKNOWN_OWNER
        : Authority.ownerOf(state.participants(), named);
  }

  /** The opener of an account for this owner, see {@link AccountTable#openedBy}. */
  static int openedBy(int owner, Authority submitter) {
    if (owner == submitter.owner()) {
      return AccountTable.BY_OWNER;
    }
    return submitter.owner() == Authority.OPERATORS
        ? AccountTable.BY_OPERATOR
        : AccountTable.BY_REGISTRAR;
  }
}
