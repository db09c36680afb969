package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.SaleExempted;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.presentment.RecordTransfers;
import io.tallystick.program.ledger.PublicId;
import java.io.IOException;

/**
 * Receives the result of each record, in the order of the file: presentments, then reversals, then
 * disputes.
 */
public interface ClearedRecords {
  /**
   * A record that was cleared.
   *
   * @param chain its transfers
   * @param transfer public id of the principal
   * @param window the window that it is netted in
   */
  void accepted(RecordTransfers chain, PublicId transfer, int window) throws IOException;

  /** Follows {@link #accepted} for a card whose balance is on the ledger, and for a routed sale. */
  void matched(RecordTransfers chain, RecordMatched note) throws IOException;

  /**
   * A step of a dispute that was booked.
   *
   * @param transfer public id of the transfer of its amount
   * @param fees interchange and fee in minor units; negative if the sender pays
   */
  void disputed(DisputeStep step, PublicId transfer, int window, long fees) throws IOException;

  /** Follows {@link #disputed} if the sale's kept card is closed or full. */
  default void unbooked(DisputeStep step, RecordMatched note) throws IOException {}

  /** Follows {@link #accepted} for a sale that a suspension would otherwise have stopped. */
  default void exempted(RecordTransfers sale, SaleExempted exemption) throws IOException {}

  /** A refund that has cleared while a case of its sale was open, with that case's latest step. */
  default void refundedInDispute(Presentment refund, DisputeStep step) throws IOException {}

  /** A record that was rejected. */
  void rejected(Rejection rejection) throws IOException;
}
