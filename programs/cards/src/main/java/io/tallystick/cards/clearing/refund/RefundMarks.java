package io.tallystick.cards.clearing.refund;

import io.tallystick.cards.scheme.event.clearing.RecordRejected;
import io.tallystick.cards.scheme.file.Rejection;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;

/**
 * The transfers of 0 that order a file's refunds, and store the rejections that depend on more than
 * the file and its tables. Not thread-safe.
 */
public final class RefundMarks {
  private final TakenFile file;
  private final Ids ids = new Ids();

  public RefundMarks(TakenFile file) {
    this.file = file;
  }

  /** Begins a chain. Of two programs that have read the same state, one fails here. */
  public Posting turn(int number) {
    return mark(ids.refundTurn(file.member(), number));
  }

  /** The id that the stored decision on a line takes. */
  public Id lineId(int line) {
    return RecordRejected.id(Code.REFUND_MARK, file.name(), line, ids);
  }

  /** Stores a rejection, since the same record could be in order later. */
  public Posting of(Rejection rejection) {
    return RecordRejected.posting(Code.REFUND_MARK, file.name(), rejection, ids);
  }

  /** A transfer of 0 with the code of these marks. */
  public static Posting mark(Id id) {
    return Posting.of(id, Code.REFUND_MARK, Accounts.none());
  }
}
