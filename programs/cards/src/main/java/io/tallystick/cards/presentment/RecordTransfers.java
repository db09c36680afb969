package io.tallystick.cards.presentment;

import io.tallystick.cards.file.Judged;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.ledger.Code;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.table.Transaction;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;

/**
 * Transfers of a record: principal and interchange, linked to settle together or not at all. The
 * second exists even if the fee is 0, so that a reversal finds both.
 *
 * @param presentment the record
 * @param acquirer the member that sent it
 * @param issuer the member that issued the card
 * @param transaction the attributes on which its fees depend; empty for a reversal
 * @param principal the amount
 * @param interchange the fee between the two
 */
public record RecordTransfers(
    Presentment presentment,
    String acquirer,
    String issuer,
    Optional<Transaction> transaction,
    Movement principal,
    Movement interchange)
    implements Judged {
  /** Number of transfers per record. */
  public static final int LEGS = 2;

  private static final String FIRST = "first";
  private static final String REVERSAL = "first-reversal";

  @Override
  public int line() {
    return presentment.line();
  }

  /** The transfers with the ids of an attempt, counted from 0. */
  public List<Posting> postings(TakenFile file, Ids ids, int attempt) {
    String arn = presentment.keyArn();
    String cycle = presentment.reversal() ? REVERSAL : FIRST;
    return List.of(
        new Posting(
            ids.presentment(arn, cycle, attempt, 0),
            presentment.kind().code(),
            principal,
            true,
            file.userData(presentment.line()),
            presentment.note()),
        Posting.of(ids.presentment(arn, cycle, attempt, 1), Code.INTERCHANGE, interchange)
            .with(file.userData(presentment.line())));
  }

  /** The id of a leg of a reversal's original. */
  public static Id originalId(String arn, int attempt, int leg, Ids ids) {
    return ids.presentment(arn, FIRST, attempt, leg);
  }

  /** The id of a leg of the reversal of a record. */
  public static Id reversalId(String arn, int attempt, int leg, Ids ids) {
    return ids.presentment(arn, REVERSAL, attempt, leg);
  }

  /** Interchange from the sender's point of view: negative if the sender pays it. */
  public long feeOfSender() {
    String sender = Accounts.position(acquirer, interchange.ledger());
    return interchange.credit().equals(sender) ? interchange.amount() : -interchange.amount();
  }
}
