package io.tallystick.queue.settle.chain;

import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.TransferRow;
import java.util.List;

/** Codes of the queue's transfers. */
public final class QueueCode {
  /** The entry of a payment; moves no money. */
  public static final int ENTERED = Codes.QUEUE_ENTERED;

  /** A numbered step of a payment; moves no money. */
  public static final int STEP = Codes.QUEUE_STEP;

  /** The settlement of a payment. */
  public static final int PAID = Codes.QUEUE_PAID;

  /** An advance to a bank for the duration of a chain. */
  public static final int ADVANCE = Codes.QUEUE_ADVANCE;

  /** The return of an advance. */
  public static final int ADVANCE_BACK = Codes.QUEUE_ADVANCE_BACK;

  /** The last row of a chain, which settles only if all advances were returned. */
  public static final int LEVEL = Codes.QUEUE_LEVEL;

  /** The record of a run; moves no money. */
  public static final int RUN = Codes.QUEUE_RUN;

  /** A payment from an external account. */
  public static final int PAY_IN = Codes.QUEUE_PAY_IN;

  /** A payment to an external account. */
  public static final int PAY_OUT = Codes.QUEUE_PAY_OUT;

  /** The debit of {@code control}, which may require approval. */
  public static final int CONTROL = Codes.QUEUE_CONTROL;

  /** Transfers of other programs that show which banks are in default. */
  public static final List<Integer> OF_STANDING =
      List.of(
          Codes.FX_DEFAULT_ORDER, Codes.FX_DEFAULT_RECORD, Codes.BANK_DEBT, Codes.QUARANTINE_DEBT);

  private QueueCode() {}

  /** Selects the queue's among the programs' transfers. It shares some codes with the others. */
  public static boolean isOurs(TransferRow row) {
    int code = row.code();
    boolean isShared =
        code == ENTERED
            || code == STEP
            || code == Codes.FORGOTTEN_PAY_OUT
            || code == Codes.PAY_OUT_FILE;
    return isShared
        ? row.movement().debit().equals(QueueAccounts.QUEUE)
        : (code >= ENTERED && code <= CONTROL) || OF_STANDING.contains(code);
  }
}
