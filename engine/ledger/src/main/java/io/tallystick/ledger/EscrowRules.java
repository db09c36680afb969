package io.tallystick.ledger;

import static io.tallystick.protocol.TransferFlags.CLOSING_CREDIT;
import static io.tallystick.protocol.TransferFlags.CLOSING_DEBIT;
import static io.tallystick.protocol.TransferFlags.ESCROW;
import static io.tallystick.protocol.TransferFlags.HASHLOCK;
import static io.tallystick.protocol.TransferFlags.LINKED;
import static io.tallystick.protocol.TransferFlags.VOID_PENDING_TRANSFER;

import io.tallystick.ledger.member.Authority;
import io.tallystick.ledger.state.AccountTable;
import io.tallystick.ledger.state.IdMap;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.ledger.state.PendingTable;
import io.tallystick.protocol.AccountFlags;
import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.TransferResult;

/**
 * Decides the terms of a new escrow, and who may end one (docs/build/escrow.md). Null means that no
 * rule refuses.
 *
 * <ul>
 *   <li>The payee and operators may void.
 *   <li>An agent posts or voids in a chain whose first row is its <b>decision</b>: a debit of the
 *       agent's account in favour of another account of the same owner.
 *   <li>The payee posts a hash lock with its fulfilment.
 *   <li>The payer can do nothing but wait for the expiry.
 * </ul>
 */
final class EscrowRules {
  private final LedgerState state;
  private final AccountTable accounts;
  private final PendingTable pendings;

  EscrowRules(LedgerState state) {
    this.state = state;
    this.accounts = state.accounts();
    this.pendings = state.pendings();
  }

  /** Whether an escrow has both kinds of terms, or would close an account. */
  static boolean hasExclusiveFlags(TransferEvent t) {
    return (t.has(ESCROW) && t.has(HASHLOCK)) || t.has(CLOSING_DEBIT | CLOSING_CREDIT);
  }

  /** Finds the agent of a new escrow. Its account may be in any ledger. */
  TransferResult findAgent(TransferEvent t) {
    t.agentSlot = accounts.find(t.pendingHigh, t.pendingLow);
    return t.agentSlot == IdMap.ABSENT ? TransferResult.AGENT_ACCOUNT_NOT_FOUND : null;
  }

  /** Follows the current chain through a transfer that was created. */
  void follow(TransferEvent t) {
    if (!t.has(LINKED)) {
      t.endChain();
    } else if (!t.inChain) {
      t.inChain = true;
      t.decidingAgent = isDecision(t) ? t.debitSlot : IdMap.ABSENT;
    }
  }

  /**
   * An ordinary grant does not suffice for a guarded agent: the policy may let small debits pass
   * without approvals, and the decision debits only one minor unit.
   */
  private boolean isDecision(TransferEvent t) {
    return !t.has(Escrows.NOT_IN_DECISION)
        && t.actualAmount >= 1
        && accounts.owner(t.debitSlot) == accounts.owner(t.creditSlot)
        && ((t.debitFlags & AccountFlags.GUARDED) == 0 || t.grantedAsDecision);
  }

  /** Whether the submitter acts for the payer, the payee or the agent of an open escrow. */
  boolean isParty(TransferEvent t, int slot) {
    return t.mayDecideFor(accounts.owner(pendings.debitSlot(slot)))
        || t.mayDecideFor(accounts.owner(pendings.creditSlot(slot)))
        || ((pendings.flags(slot) & ESCROW) != 0
            && t.mayDecideFor(accounts.owner(pendings.agentSlot(slot))));
  }

  /** Decides a party's post or void of an open escrow. */
  TransferResult end(TransferEvent t, int slot) {
    boolean voids = t.has(VOID_PENDING_TRANSFER);
    boolean payee = t.mayDecideFor(accounts.owner(pendings.creditSlot(slot)));
    TransferResult refused =
        (pendings.flags(slot) & ESCROW) != 0
            ? byAgent(t, slot, voids && payee)
            : byFulfilment(t, slot, payee);
    return refused != null || voids ? refused : creditable(slot);
  }

  private TransferResult byAgent(TransferEvent t, int slot, boolean payeeVoids) {
    int agent = pendings.agentSlot(slot);
    if (!payeeVoids && !(t.decidingAgent == agent && t.mayDecideFor(accounts.owner(agent)))) {
      return TransferResult.AGENT_REQUIRED;
    }
    return t.fulfilment == null ? null : TransferResult.FULFILMENT_WRONG;
  }

  private TransferResult byFulfilment(TransferEvent t, int slot, boolean payee) {
    if (!payee) {
      return TransferResult.ESCROW_NOT_YOURS;
    }
    boolean right =
        t.has(VOID_PENDING_TRANSFER)
            ? t.fulfilment == null
            : t.fulfilment != null
                && t.fulfilment.length == Escrows.CONDITION_BYTES
                && pendings.hasCondition(slot, Escrows.conditionOf(t.fulfilment).toBytes());
    return right ? null : TransferResult.FULFILMENT_WRONG;
  }

  /**
   * A restriction judges the post by the hold's submitter, so neither an agent nor a fulfilment
   * lifts it. A closed debit account does not count: the payer could otherwise stop the post.
   */
  private TransferResult creditable(int slot) {
    int credit = pendings.creditSlot(slot);
    if ((accounts.flags(credit) & AccountFlags.CLOSED) != 0) {
      return TransferResult.CREDIT_ACCOUNT_ALREADY_CLOSED;
    }
    if ((accounts.flags(credit) & AccountFlags.RESTRICTED) == 0) {
      return null;
    }
    int submitter = Authority.ownerOf(state.participants(), pendings.submitter(slot));
    return submitter == Authority.OPERATORS || submitter == accounts.owner(credit)
        ? null
        : TransferResult.CREDIT_ACCOUNT_RESTRICTED;
  }
}
