package io.tallystick.gatling.transfer;

import io.tallystick.protocol.TransferRequest;
import java.util.List;

/**
 * Writes transfers as records of 128 bytes, little-endian, a 128-bit number with its low half
 * first; the layout is that of docs/reference/http.md, "Bulk". Fields that are not written here are
 * zero.
 */
final class BinaryTransfers {
  private BinaryTransfers() {}

  static byte[] encode(List<Transfer> transfers) {
    byte[] bytes = new byte[transfers.size() * TransferRequest.BYTES];
    int at = 0;
    for (Transfer transfer : transfers) {
      TransferRequest.id(bytes, at, transfer.id().high(), transfer.id().low());
      TransferRequest.debitAccountId(bytes, at, 0, transfer.debitAccount());
      TransferRequest.creditAccountId(bytes, at, 0, transfer.creditAccount());
      TransferRequest.amount(bytes, at, transfer.amount());
      TransferRequest.pendingId(bytes, at, transfer.pendingId().high(), transfer.pendingId().low());
      TransferRequest.timeout(bytes, at, transfer.timeoutSeconds());
      TransferRequest.ledger(bytes, at, transfer.ledger());
      TransferRequest.code(bytes, at, transfer.code());
      TransferRequest.flags(bytes, at, transfer.flags());
      if (transfer.details().isPresent()) {
        putDetails(bytes, at, transfer.details().get());
      }
      at += TransferRequest.BYTES;
    }
    return bytes;
  }

  private static void putDetails(byte[] bytes, int at, Details details) {
    TransferRequest.debitAccountId(bytes, at, details.debit().high(), details.debit().low());
    TransferRequest.creditAccountId(bytes, at, details.credit().high(), details.credit().low());
    TransferRequest.userData128(
        bytes, at, details.userData128().high(), details.userData128().low());
    TransferRequest.userData64(bytes, at, details.userData64());
    TransferRequest.userData32(bytes, at, details.userData32());
  }
}
