package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.HoldReleased;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;

/** The chain by which two people end an authorisation's latest hold. Not thread-safe. */
public final class ReleaseRows {
  private final MessageRows messages = new MessageRows();
  private final Authorisation found;

  public ReleaseRows(Authorisation found) {
    this.found = found;
  }

  /** The id of the approval. */
  public Id id() {
    return HoldReleased.id(found.id(), found.hold().timestampNs(), new Ids());
  }

  /** Approvers see these rows, so the repayment is limited to the amount that is released. */
  public List<Posting> chain(String who) {
    String currency = found.accounts().currency();
    String note =
        new HoldReleased(Code.CONTROL, found.held(), currency, found.networkId(), who).note();
    return Ops.chain(
        List.of(
            Posting.of(id(), Code.CONTROL, Ops.approval(Accounts.MARKED))
                .with(new UserData(Id.ZERO, found.networkId(), 0))
                .with(note),
            messages.release(id(), found).with(note),
            found.accounts().repayment(messages.part(id(), "repay"), found.held())));
  }
}
