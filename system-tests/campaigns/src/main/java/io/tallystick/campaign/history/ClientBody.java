package io.tallystick.campaign.history;

import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferRequest;
import io.tallystick.settlement.BodyKind;

/**
 * A request body. Every attempt sends the same bytes.
 *
 * @param number unique in the campaign, from 1
 * @param client its sender, from 0
 * @param binary whether it is sent as 128-byte records or as JSON
 * @param rows 1 … 8,190
 * @param records {@code rows} request records of 128 bytes, whatever the format of the request
 */
record ClientBody(
    long number, int client, BodyKind kind, boolean binary, int rows, byte[] records) {
  static final int ROW_BYTES = 128;

  /** The id of the account or transfer at an index from 0. */
  Id id(int row) {
    return idAt(records, row * ROW_BYTES);
  }

  static Id idAt(byte[] records, int at) {
    return new Id(TransferRequest.idHigh(records, at), TransferRequest.idLow(records, at));
  }
}
