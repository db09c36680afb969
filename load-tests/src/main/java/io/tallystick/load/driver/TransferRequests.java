package io.tallystick.load.driver;

import io.tallystick.base.Checks;
import io.tallystick.load.common.TransferEncoder;
import io.tallystick.load.common.TransferRow;
import io.tallystick.load.http.RequestHead;
import java.net.URI;
import java.nio.ByteBuffer;

/**
 * Requests that submit a source's rows. All bodies of a connection have one length, so the head is
 * written once: in JSON, accounts have ten digits and amounts four.
 */
final class TransferRequests implements RequestWriter {
  private static final int ACCOUNT_DIGITS = 10;
  private static final int AMOUNT_DIGITS = 4;

  private final URI server;
  private final RowSource source;
  private final AccountIds accounts;
  private final int rows;
  private final TransferEncoder encoder;
  private final String accept;
  private final AnswerReader answers;
  private final Row drawn = new Row();
  private final TransferRow row = new TransferRow();
  private ByteBuffer request;
  private int bodyAt;

  private TransferRequests(
      URI server, RowSource source, AccountIds accounts, int rows, boolean binary) {
    this.server = server;
    this.source = source;
    this.accounts = accounts;
    this.rows = rows;
    encoder =
        binary
            ? TransferEncoder.binary()
            : TransferEncoder.paddedJson(ACCOUNT_DIGITS, AMOUNT_DIGITS);
    accept = binary ? RequestHead.RESULTS : RequestHead.JSON;
    answers = binary ? new BinaryAnswers() : new JsonAnswers(rows);
    row.code = Run.TRANSFER_CODE;
  }

  /**
   * @param accounts converts account numbers to ledger ids
   */
  static TransferRequests binary(
      URI server, RowSource source, AccountIds accounts, int rows, int ledger) {
    TransferRequests requests = new TransferRequests(server, source, accounts, rows, true);
    requests.row.ledger = ledger;
    return requests;
  }

  /** Single-phase transfers only. The server converts the account numbers. */
  static TransferRequests json(URI server, RowSource source, int rows, String ledger) {
    TransferRequests requests =
        new TransferRequests(server, source, AccountIds.of("", 0, 0), rows, false);
    requests.row.ledgerCode = ledger;
    return requests;
  }

  @Override
  public ByteBuffer next() {
    source.beginRequest(rows);
    encoder.clear();
    for (int i = 0; i < rows; i++) {
      source.next(drawn);
      convert();
      encoder.add(row);
    }
    if (request == null) {
      byte[] head =
          RequestHead.post(
              server, RequestHead.PATH, encoder.contentType(), accept, encoder.length());
      bodyAt = head.length;
      request = ByteBuffer.allocate(bodyAt + encoder.length()).put(head);
    }
    Checks.that(bodyAt + encoder.length() == request.capacity(), "all bodies have one length");
    encoder.copyTo(request.array(), bodyAt);
    return request.clear();
  }

  private void convert() {
    row.idHigh = drawn.idHigh;
    row.idLow = drawn.idLow;
    row.debitHigh = accounts.high(drawn.debitAccount);
    row.debitLow = accounts.low(drawn.debitAccount);
    row.creditHigh = accounts.high(drawn.creditAccount);
    row.creditLow = accounts.low(drawn.creditAccount);
    row.amount = drawn.amount;
    boolean escrow = drawn.agentAccount != 0;
    row.pendingHigh = escrow ? accounts.high(drawn.agentAccount) : drawn.pendingHigh;
    row.pendingLow = escrow ? accounts.low(drawn.agentAccount) : drawn.pendingLow;
    row.timeoutSeconds = drawn.timeoutSeconds;
    row.flags = drawn.flags;
  }

  @Override
  public int rows() {
    return rows;
  }

  @Override
  public AnswerReader answers() {
    return answers;
  }
}
