package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;

/**
 * The chains by which copies of a request keep or withdraw its {@link Approval}. Not thread-safe.
 */
public final class CopyRows {
  private final MessageRows messages = new MessageRows();

  /**
   * A withdrawal.
   *
   * @param released minor units by which the card's holds fall
   */
  public record Withdrawal(List<Posting> rows, long released) {}

  /** Must settle before a repeat is approved. */
  public Posting repeated(CardRequest copy, Authorisation found, Approval approval) {
    return step(copy, found, approval, new CopyRecorded(CopyRecorded.Step.REPEATED, 0));
  }

  /** Removes a copy that was not approved. The last one releases what the request holds. */
  public Withdrawal late(CardRequest copy, Authorisation open, Approval approval, long nowNs) {
    // An acquirer that has continued an authorisation relies on its hold.
    if (approval.copies().hasOtherThan(copy.copy())
        || (!approval.isIncrement() && open.isContinued())) {
      return new Withdrawal(
          List.of(step(copy, open, approval, new CopyRecorded(CopyRecorded.Step.LATE, 0))), 0);
    }
    long removed = approval.isIncrement() ? approval.withdrawable() : open.authorised();
    long held = Math.max(0, open.held() - removed);
    Posting step =
        step(copy, open, approval, new CopyRecorded(CopyRecorded.Step.WITHDRAWN, removed));
    List<Posting> rows = new ArrayList<>(List.of(step, messages.release(step.id(), open)));
    if (approval.isIncrement()) {
      rows.add(messages.renewal(step.id(), open, held, nowNs));
    }
    rows.add(messages.repayment(step.id(), open));
    return new Withdrawal(Ops.chain(rows), open.held() - held);
  }

  /** Takes the id of a request whose chain may still be on its way. */
  public Posting beforeArrival(CardRequest copy) {
    Id id = messages.id(copy.key());
    return Posting.of(id, Code.MESSAGE, Accounts.none())
        .with(new UserData(id, MessageKey.networkId(id), copy.copy()))
        .with(copy.reversal().answered(ResponseCode.NO_ORIGINAL, "").note());
  }

  private Posting step(
      CardRequest copy, Authorisation found, Approval approval, CopyRecorded event) {
    return Posting.of(
            CopyRecorded.id(approval.id(), approval.steps(), new Ids()),
            event.code(),
            found.accounts().debit(0))
        .with(new UserData(approval.id(), found.networkId(), copy.copy()))
        .with(event.note());
  }
}
