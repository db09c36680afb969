package io.tallystick.cluster.lookup;

import io.tallystick.base.TallystickException;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.LedgerRow;
import io.tallystick.settlement.Views.TransferRow;

/** Messages between a node with a question and a replica. */
sealed interface LookupMessage extends LookupCommand {
  /** Identifies a run of a node; chosen at random at its start. */
  long sender();

  /** Number of the question within that run, from 1. */
  long sequence();

  /**
   * A question.
   *
   * @param address the sender's Akka address, for the response
   * @param history the history of the group
   */
  record Ask(long sender, long sequence, String address, long history, Question question)
      implements LookupMessage {}

  /** The response; all three are null if nothing with that id or code exists. */
  record Found(
      long sender, long sequence, TransferRow transfer, AccountRow account, LedgerRow ledger)
      implements LookupMessage {}

  record Failed(long sender, long sequence, TallystickException reason) implements LookupMessage {}
}
