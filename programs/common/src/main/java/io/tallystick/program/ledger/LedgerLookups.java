package io.tallystick.program.ledger;

import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.OptionalLong;

/** Finds the program's transfers by their ids. */
public interface LedgerLookups {
  /** The id under which the ledger stores a transfer of this program. */
  PublicId publicId(Id id);

  /**
   * A settled transfer by the id with which this program submitted it, unless it has one of the
   * {@link AcceptorCodes}.
   */
  default Optional<Settled> find(Id id) {
    return findAnyCode(id).filter(transfer -> !AcceptorCodes.includes(transfer.code()));
  }

  /** The same with any code: for messages of card acceptors, and for snapshots' anchors. */
  Optional<Settled> findAnyCode(Id id);

  /** What became of each of these ids, in their order. On a server, thousands take one request. */
  List<Lookup> findAll(List<Id> ids);

  /** Settled transfers by the ids under which the ledger stores them, in the same order. */
  List<Optional<Settled>> findAllStored(List<PublicId> ids);

  /** The amount that was requested under an id that a refusal has used up. */
  OptionalLong refusedAmount(Id id);

  /** Whether a refusal has used up an id, so that it can never settle. */
  default boolean isRefused(Id id) {
    return refusedAmount(id).isPresent();
  }
}
