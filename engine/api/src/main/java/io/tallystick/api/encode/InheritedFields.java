package io.tallystick.api.encode;

import io.tallystick.protocol.Escrows;
import io.tallystick.protocol.TransferRequest;

/** The fields that a post or void inherits from its pending transfer. */
public record InheritedFields(
    long debitHigh,
    long debitLow,
    long creditHigh,
    long creditLow,
    int ledger,
    int code,
    long data128High,
    long data128Low,
    long data64,
    int data32) {

  /** Reads the fields from a record. A hash lock has no {@code user_data_128}. */
  public static InheritedFields of(byte[] b) {
    boolean locked = Escrows.hasCondition(b, 0);
    return new InheritedFields(
        TransferRequest.debitAccountIdHigh(b, 0),
        TransferRequest.debitAccountIdLow(b, 0),
        TransferRequest.creditAccountIdHigh(b, 0),
        TransferRequest.creditAccountIdLow(b, 0),
        TransferRequest.ledger(b, 0),
        TransferRequest.code(b, 0),
        locked ? 0 : TransferRequest.userData128High(b, 0),
        locked ? 0 : TransferRequest.userData128Low(b, 0),
        TransferRequest.userData64(b, 0),
        TransferRequest.userData32(b, 0));
  }
}
