package io.tallystick.cards.flow;

import io.tallystick.cards.clearing.RecordTransfers;
import io.tallystick.cards.file.Rejection;
import io.tallystick.program.ledger.PublicId;
import java.io.IOException;

/** Receives the result of each record, in the order of the file, reversals last. */
public interface ClearedRecords {
  /**
   * A record that was cleared.
   *
   * @param chain its transfers
   * @param transfer public id of the principal
   * @param window the window that it is netted in
   */
  void accepted(RecordTransfers chain, PublicId transfer, int window) throws IOException;

  /** A record that was rejected. */
  void rejected(Rejection rejection) throws IOException;
}
