package io.tallystick.ledger;

import io.tallystick.ledger.state.AccountTable;
import io.tallystick.ledger.state.IdMap;
import io.tallystick.ledger.state.LedgerState;
import io.tallystick.ledger.state.PendingTable;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.member.KeyLimit;

/**
 * Decides whether a limited key may submit a transfer
 * (docs/operate/security/access.md#limited-keys).
 *
 * <p>If an account or a hold does not exist, or is not the submitter's to use, only the request's
 * kind and code are compared. Another rule then refuses it as for any key, so that limits reveal no
 * holds of others.
 */
final class KeyLimitRules {
  private final AccountTable accounts;
  private final PendingTable pendings;
  private final EscrowRules escrows;

  KeyLimitRules(LedgerState state, EscrowRules escrows) {
    this.accounts = state.accounts();
    this.pendings = state.pendings();
    this.escrows = escrows;
  }

  boolean permits(TransferEvent t) {
    if (t.has(TransferFlags.POST_PENDING_TRANSFER | TransferFlags.VOID_PENDING_TRANSFER)) {
      int slot = pendings.find(t.pendingHigh, t.pendingLow);
      return (slot != IdMap.ABSENT && escrows.isParty(t, slot))
          ? permits(t, pendings.code(slot), pendings.debitSlot(slot), pendings.creditSlot(slot))
          : coversRequest(t);
    }
    boolean usable =
        t.debitFound != IdMap.ABSENT
            && t.creditFound != IdMap.ABSENT
            && t.mayDecideFor(accounts.owner(t.debitFound));
    return usable ? permits(t, t.code, t.debitFound, t.creditFound) : coversRequest(t);
  }

  private boolean permits(TransferEvent t, int code, int debitSlot, int creditSlot) {
    boolean own =
        t.mayDecideFor(accounts.owner(debitSlot)) && t.mayDecideFor(accounts.owner(creditSlot));
    for (int i = 0; i < t.limits.size(); i++) {
      KeyLimit limit = t.limits.get(i);
      if (limit.code() == code
          && limit.debitAccountCode() == accounts.code(debitSlot)
          && limit.creditAccountCode() == accounts.code(creditSlot)
          && (own || !limit.ownAccounts())
          && limit.covers(t.buffer, t.at)) {
        return true;
      }
    }
    return false;
  }

  private static boolean coversRequest(TransferEvent t) {
    return t.limits.stream().anyMatch(limit -> limit.covers(t.buffer, t.at));
  }
}
