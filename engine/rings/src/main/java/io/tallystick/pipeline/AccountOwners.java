package io.tallystick.pipeline;

import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.member.MemberLimits;
import io.tallystick.participant.MemberDirectory;
import io.tallystick.participant.Submitter;
import java.util.concurrent.atomic.AtomicIntegerArray;

/**
 * Number of accounts per participant, and whether any account is guarded, as applied on this node.
 * Readable by all threads.
 */
final class AccountOwners {
  private final AtomicIntegerArray byOwner =
      new AtomicIntegerArray(MemberLimits.PARTICIPANTS_MAX + 1);
  private final MemberDirectory members;
  private volatile boolean anyGuarded;
  private int counted;

  /**
   * @param members finds the participants of keys, since a body forwarded by another node contains
   *     only its key
   */
  AccountOwners(MemberDirectory members) {
    this.members = members;
  }

  /** Counts new accounts. Called only by the apply thread. */
  void count(LedgerReads reads) {
    for (int accounts = reads.accountCount(); counted < accounts; counted++) {
      // Counted for the opener, or a registrar could use up the share of another participant.
      int owner = reads.accountOpener(counted);
      byOwner.lazySet(owner, byOwner.getPlain(owner) + 1);
      if (!anyGuarded && reads.isGuarded(counted)) {
        anyGuarded = true;
      }
    }
  }

  boolean anyGuarded() {
    return anyGuarded;
  }

  /** Number of accounts of the submitter's participant; 0 for an operator, who has no share. */
  int accountsOf(Submitter submitter) {
    return members
        .key(submitter.key())
        .filter(holder -> !holder.participant().isOperator())
        .map(holder -> byOwner.get(holder.participant().number()))
        .orElse(0);
  }
}
