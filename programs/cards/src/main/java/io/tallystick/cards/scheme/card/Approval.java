package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;

/**
 * An approved message of an authorisation: its request, an increment or a completion.
 *
 * <p>Its copies may reach different acceptors, and each may be answered too late. So the ledger
 * lists the copies that may have been approved: the first one with the hold itself, a repeat before
 * its response. A copy that was late removes only itself, and the last one withdraws the approval.
 * These steps take numbered ids, so of two concurrent ones one fails and is judged again.
 */
public final class Approval {
  private final Id id;
  private final MessageAnswered event;
  private final ApprovedCopies copies = new ApprovedCopies();
  private int steps;
  private boolean isReversed;

  /** Minor units of an increment that no reversal of it, and no completion, has removed. */
  private long remains;

  /** Minor units that later partial reversals have removed from the whole authorisation. */
  private long loweredSince;

  Approval(Settled row, MessageAnswered event) {
    this.id = row.data().data128();
    this.event = event;
    this.remains = isIncrement() ? event.change() : 0;
    copies.add(row.data().data32());
  }

  void apply(int copy, CopyRecorded step) {
    steps++;
    copies.apply(step.step(), copy);
    if (step.step() == CopyRecorded.Step.WITHDRAWN) {
      remains = 0;
    }
  }

  /** Applies a reversal that names this message. */
  void reverse(MessageAnswered reversal) {
    isReversed |= reversal.amount() == 0;
    remains = Math.max(0, remains + reversal.change());
  }

  void lowerWhole(long by) {
    loweredSince += by;
  }

  void supersede() {
    remains = 0;
  }

  public Id id() {
    return id;
  }

  MessageAnswered event() {
    return event;
  }

  public boolean isIncrement() {
    return event.type() == MessageType.INCREMENT;
  }

  public ApprovedCopies copies() {
    return copies;
  }

  int steps() {
    return steps;
  }

  /** Whether it ended because no copy was approved in time. */
  public boolean isWithdrawn() {
    return copies.isWithdrawn();
  }

  /** Whether the acquirer has sent a full reversal of it. */
  public boolean isReversed() {
    return isReversed;
  }

  /** Minor units that remain of an increment. */
  public long remains() {
    return remains;
  }

  /**
   * Minor units of an increment that its withdrawal releases. The acquirer never counted it, so the
   * remainder that a later partial reversal has named stays on hold.
   */
  long withdrawable() {
    return Math.max(0, remains - loweredSince);
  }
}
