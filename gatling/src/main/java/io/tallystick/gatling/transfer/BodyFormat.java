package io.tallystick.gatling.transfer;

import io.tallystick.client.ApiClient;
import io.tallystick.load.common.TransferEncoder;
import io.tallystick.load.common.TransferRow;
import java.util.List;

/** The two forms of a body of transfers. */
public enum BodyFormat {
  /** An array of objects; each row's result is in the answer. */
  JSON("application/json") {
    @Override
    public byte[] encode(List<Transfer> transfers) {
      return write(transfers, TransferEncoder.json());
    }
  },
  /** Records of 128 bytes; the answer lists the rows that were not created. */
  BINARY(ApiClient.TRANSFERS_TYPE) {
    @Override
    public byte[] encode(List<Transfer> transfers) {
      return write(transfers, TransferEncoder.binary());
    }
  };

  private final String contentType;

  BodyFormat(String contentType) {
    this.contentType = contentType;
  }

  /** The bytes of a body. */
  public abstract byte[] encode(List<Transfer> transfers);

  /** Its Content-Type. */
  public String contentType() {
    return contentType;
  }

  private static byte[] write(List<Transfer> transfers, TransferEncoder encoder) {
    transfers.forEach(transfer -> encoder.add(row(transfer)));
    return encoder.toBytes();
  }

  private static TransferRow row(Transfer transfer) {
    TransferRow row = new TransferRow();
    row.idHigh = transfer.id().high();
    row.idLow = transfer.id().low();
    row.debitLow = transfer.debitAccount();
    row.creditLow = transfer.creditAccount();
    row.amount = transfer.amount();
    row.pendingHigh = transfer.pendingId().high();
    row.pendingLow = transfer.pendingId().low();
    row.timeoutSeconds = transfer.timeoutSeconds();
    row.ledger = transfer.ledger();
    row.code = transfer.code();
    row.flags = transfer.flags();
    transfer.details().ifPresent(details -> addDetails(row, details));
    return row;
  }

  private static void addDetails(TransferRow row, Details details) {
    row.internalAccounts = true;
    row.debitHigh = details.debit().high();
    row.debitLow = details.debit().low();
    row.creditHigh = details.credit().high();
    row.creditLow = details.credit().low();
    row.userData128High = details.userData128().high();
    row.userData128Low = details.userData128().low();
    row.userData64 = details.userData64();
    row.userData32 = details.userData32();
    row.note = details.note();
  }
}
