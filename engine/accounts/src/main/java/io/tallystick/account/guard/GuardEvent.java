package io.tallystick.account.guard;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.policy.Approval;
import io.tallystick.protocol.policy.Policy;
import java.util.ArrayList;
import java.util.List;

/** The events of a guarded account in its journal. */
sealed interface GuardEvent {
  /** A new policy is in force. */
  record PolicySet(long version, Policy policy) implements GuardEvent {}

  /** A request started to wait. */
  record Opened(Approval approval) implements GuardEvent {}

  /** A request was approved. */
  record Approved(Id what, Approval.Signed signed) implements GuardEvent {}

  /**
   * A request no longer waits.
   *
   * @param how see {@link End}
   * @param detail the transfer's result if it settled, otherwise 0
   */
  record Ended(Id what, End how, int detail) implements GuardEvent {}

  /**
   * An approver ended a request.
   *
   * @param transfer id of its first row that debits the account; {@link Id#ZERO} for a policy
   * @param at ns since 1970
   * @param signature snapshots keep it, and the reason, only in {@link Past}
   * @param reason empty for none
   */
  record Declined(Id what, Id transfer, Id key, long at, byte[] signature, String reason)
      implements GuardEvent {
    boolean isOfPolicy() {
      return transfer.equals(Id.ZERO);
    }
  }

  /**
   * A request that has ended, for the list of past requests. Only in snapshots.
   *
   * @param end an {@link Ended} or a {@link Declined}
   */
  record Past(Approval request, GuardEvent end) implements GuardEvent {}

  /** The events that bring a request to its current state. */
  static List<GuardEvent> of(Approval request) {
    List<GuardEvent> events = new ArrayList<>(List.of(new Opened(request.unsigned())));
    request.signed().forEach(signed -> events.add(new Approved(request.what(), signed)));
    return events;
  }

  /** How a request ended. */
  enum End {
    /** The transfer was ordered; {@code detail} is its result. */
    SETTLED,
    EXPIRED,
    /** The policy now forbids it, or the proposer of a policy may no longer set it. */
    REFUSED,
    /** The policy no longer requires approvals for it, and it was sent again. */
    NOT_NEEDED
  }
}
