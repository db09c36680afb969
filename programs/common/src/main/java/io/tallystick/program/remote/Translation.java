package io.tallystick.program.remote;

import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;

/** Converts transfers between the forms of programs and of the client. */
final class Translation {
  private Translation() {}

  static Transfer transfer(Posting posting) {
    Movement movement = posting.movement();
    Transfer.Builder transfer =
        Transfer.withId(TransferId.of(posting.id()))
            .debit(movement.debit())
            .credit(movement.credit())
            .amount(movement.amount())
            .ledger(movement.ledger())
            .code(posting.code())
            .userData(posting.data())
            .note(posting.note());
    if (posting.levels()) {
      transfer.flag(TransferFlag.BALANCING_CREDIT);
    }
    if (!posting.voids().equals(PublicId.NONE)) {
      // A void inherits its accounts, whose names depend on the caller.
      transfer =
          Transfer.withId(TransferId.of(posting.id()))
              .voids(TransferId.named(posting.voids().toReference()));
    }
    return posting.linked() ? transfer.linked().build() : transfer.build();
  }

  static ForeignTransfer foreign(SettledTransfer foreign) {
    Settled settled = settled(foreign);
    return new ForeignTransfer(
        settled.id(),
        settled.code(),
        settled.movement(),
        foreign.submitter(),
        settled.timestampNs());
  }

  static Settled settled(SettledTransfer settled) {
    Transfer transfer = settled.transfer();
    return new Settled(
        new PublicId(Id.parse(settled.internalId(), Id.OPERATOR)),
        transfer.code(),
        new Movement(
            transfer.debitAccount(),
            transfer.creditAccount(),
            transfer.amount(),
            transfer.ledger()),
        transfer.userData(),
        transfer.note(),
        settled.timestampNs());
  }
}
