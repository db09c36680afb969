package io.tallystick.cards.scheme.presentment;

import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Transaction;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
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

  @Override
  public int line() {
    return presentment.line();
  }

  /** The same transfers for another form of the record. */
  public RecordTransfers with(Presentment record) {
    return new RecordTransfers(record, acquirer, issuer, transaction, principal, interchange);
  }

  /** The transfers with the ids of an attempt, counted from 0. */
  public List<Posting> postings(TakenFile file, Ids ids, int attempt) {
    String arn = presentment.keyArn();
    boolean isReversal = presentment.reversal();
    RecordCleared cleared = new RecordCleared(presentment.kind(), presentment.fields());
    UserData data = file.userData(line());
    return List.of(
        new Posting(
            RecordCleared.id(arn, isReversal, attempt, 0, ids),
            cleared.code(),
            principal,
            true,
            data,
            cleared.note()),
        Posting.of(
                RecordCleared.id(arn, isReversal, attempt, 1, ids), Code.INTERCHANGE, interchange)
            .with(data));
  }

  /** Interchange from the sender's point of view: negative if the sender pays it. */
  public long feeOfSender() {
    String sender = Accounts.position(acquirer, interchange.ledger());
    return interchange.credit().equals(sender) ? interchange.amount() : -interchange.amount();
  }
}
