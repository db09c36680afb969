package io.tallystick.load.common;

import io.tallystick.protocol.TransferRequest;

/**
 * One transfer on its way to a {@link TransferEncoder}. It is mutable, so that a generator can
 * reuse it for every row, and unchecked, so that a test can send invalid rows.
 */
public final class TransferRow {
  public long idHigh;
  public long idLow;
  public long debitHigh;
  public long debitLow;
  public long creditHigh;
  public long creditLow;
  public long amount;

  /** The pending transfer of a post or void, or the agent's account of an escrow. */
  public long pendingHigh;

  public long pendingLow;
  public long userData128High;
  public long userData128Low;
  public long userData64;
  public int userData32;
  public int timeoutSeconds;
  public int ledger;
  public int code;
  public int flags;

  /** JSON only: written in place of the ledger's number, unless it is empty. */
  public String ledgerCode = "";

  /** JSON only; empty for none. */
  public String note = "";

  /**
   * JSON only: whether the accounts are always internal ids. Otherwise an account below 2^64 is a
   * number in the sender's scope.
   */
  public boolean internalAccounts;

  /** Overwrites these fields in a record. Its other bytes are kept. */
  public void writeRecord(byte[] into, int at) {
    TransferRequest.id(into, at, idHigh, idLow);
    TransferRequest.debitAccountId(into, at, debitHigh, debitLow);
    TransferRequest.creditAccountId(into, at, creditHigh, creditLow);
    TransferRequest.amount(into, at, amount);
    TransferRequest.pendingId(into, at, pendingHigh, pendingLow);
    TransferRequest.userData128(into, at, userData128High, userData128Low);
    TransferRequest.userData64(into, at, userData64);
    TransferRequest.userData32(into, at, userData32);
    TransferRequest.timeout(into, at, timeoutSeconds);
    TransferRequest.ledger(into, at, ledger);
    TransferRequest.code(into, at, code);
    TransferRequest.flags(into, at, flags);
  }

  /** Takes the fields of a record. Those that only JSON has are kept. */
  public void readRecord(byte[] from, int at) {
    idHigh = TransferRequest.idHigh(from, at);
    idLow = TransferRequest.idLow(from, at);
    debitHigh = TransferRequest.debitAccountIdHigh(from, at);
    debitLow = TransferRequest.debitAccountIdLow(from, at);
    creditHigh = TransferRequest.creditAccountIdHigh(from, at);
    creditLow = TransferRequest.creditAccountIdLow(from, at);
    amount = TransferRequest.amount(from, at);
    pendingHigh = TransferRequest.pendingIdHigh(from, at);
    pendingLow = TransferRequest.pendingIdLow(from, at);
    userData128High = TransferRequest.userData128High(from, at);
    userData128Low = TransferRequest.userData128Low(from, at);
    userData64 = TransferRequest.userData64(from, at);
    userData32 = TransferRequest.userData32(from, at);
    timeoutSeconds = TransferRequest.timeout(from, at);
    ledger = TransferRequest.ledger(from, at);
    code = TransferRequest.code(from, at);
    flags = TransferRequest.flags(from, at);
  }
}
