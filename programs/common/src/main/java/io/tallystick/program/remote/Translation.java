package io.tallystick.program.remote;

import io.tallystick.client.SettledTransfer;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferId;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import java.time.Duration;

/** Converts transfers between the forms of programs and of the client. */
final class Translation {
  private Translation() {}

  static Transfer transfer(Posting posting) {
    Transfer.Builder transfer =
        Transfer.withId(TransferId.of(posting.id())).userData(posting.data()).note(posting.note());
    Phase phase = posting.phase();
    // A post or void inherits its accounts, whose names depend on the caller.
    switch (phase.type()) {
      case SINGLE -> move(posting, transfer);
      case HOLD -> move(posting, transfer).pending(Duration.ofSeconds(phase.timeoutSeconds()));
      case POST -> transfer.posts(id(phase.hold())).amount(posting.movement().amount());
      case VOID, EXPIRY -> transfer.voids(id(phase.hold()));
    }
    return posting.linked() ? transfer.linked().build() : transfer.build();
  }

  private static Transfer.Builder move(Posting posting, Transfer.Builder transfer) {
    if (posting.levels()) {
      transfer.flag(TransferFlag.BALANCING_CREDIT);
    }
    if (posting.balancesDebit()) {
      transfer.flag(TransferFlag.BALANCING_DEBIT);
    }
    Movement movement = posting.movement();
    return transfer
        .debit(movement.debit())
        .credit(movement.credit())
        .amount(movement.amount())
        .ledger(movement.ledger())
        .code(posting.code());
  }

  static TransferId id(PublicId id) {
    return TransferId.named(id.toReference());
  }

  static Phase phase(SettledTransfer settled) {
    Transfer transfer = settled.transfer();
    if (transfer.pendingId().equals(TransferId.NONE)) {
      return (transfer.flagBits() & TransferFlags.PENDING) == 0
          ? Phase.SINGLE
          : new Phase(Phase.Type.HOLD, PublicId.NONE, transfer.timeoutSeconds());
    }
    PublicId hold = new PublicId(Id.parse(transfer.pendingId().text(), Id.OPERATOR));
    if (!settled.isCreated()) {
      return new Phase(Phase.Type.EXPIRY, hold, 0);
    }
    return (transfer.flagBits() & TransferFlags.POST_PENDING_TRANSFER) == 0
        ? Phase.voiding(hold)
        : Phase.posting(hold);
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
        settled.internalId().isEmpty()
            ? PublicId.NONE
            : new PublicId(Id.parse(settled.internalId(), Id.OPERATOR)),
        transfer.code(),
        new Movement(
            transfer.debitAccount(),
            transfer.creditAccount(),
            transfer.amount(),
            transfer.ledger()),
        transfer.userData(),
        transfer.note(),
        settled.timestampNs(),
        phase(settled));
  }
}
