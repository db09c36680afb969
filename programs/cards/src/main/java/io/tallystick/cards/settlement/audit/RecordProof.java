package io.tallystick.cards.settlement.audit;

import io.tallystick.cards.scheme.event.clearing.DisputePayment;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.event.clearing.RecordCleared;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/**
 * The first transfer of a presentment, a reversal or a step of a dispute, with the id, note and
 * amount that its record gives it. It backs the rows that follow from it, if its file was being
 * cleared.
 *
 * @param isRetry whether a refusal had used up its first ids, which may have been in an earlier run
 */
public record RecordProof(Settled first, boolean isRetry) {
  /** Each attempt takes a refusal, and a run of the file. */
  private static final int ATTEMPTS_MAX = 100;

  /** The proof that begins at a row of a chain. */
  static Optional<RecordProof> at(
      List<ChainRow> chain, int at, Function<Id, PublicId> publicIds, Ids ids) {
    Settled row = chain.get(at).transfer();
    if (!chain.get(at).isOwn() || !isBetweenPositions(row.movement())) {
      return Optional.empty();
    }
    if (row.code() == Code.SCHEME_FEE) {
      // Fees follow from the totals of a file, and only the network gains by them.
      boolean isToNetwork = Accounts.memberOf(row.movement().credit()).equals(MemberName.NETWORK);
      return isToNetwork ? Optional.of(new RecordProof(row, false)) : Optional.empty();
    }
    boolean isNumbered =
        at + 1 < chain.size() && chain.get(at + 1).transfer().code() == Code.DISPUTE_STEP;
    Optional<IntFunction<Id>> attempts = isNumbered ? ofStep(row, ids) : ofPresentment(row, ids);
    return attempts.stream()
        .flatMapToInt(
            id ->
                IntStream.range(0, ATTEMPTS_MAX)
                    .filter(attempt -> publicIds.apply(id.apply(attempt)).equals(row.id()))
                    .limit(1))
        .mapToObj(attempt -> new RecordProof(row, attempt > 0))
        .findFirst();
  }

  private static boolean isBetweenPositions(Movement movement) {
    return Target.of(movement).equals(Optional.of(Target.POSITION))
        && Target.of(movement.back()).equals(Optional.of(Target.POSITION));
  }

  private static Optional<IntFunction<Id>> ofPresentment(Settled row, Ids ids) {
    return RecordCleared.read(row)
        .map(RecordCleared::line)
        .filter(line -> line.amount() == row.movement().amount())
        .map(
            line -> attempt -> RecordCleared.id(line.keyArn(), line.isReversal(), attempt, 0, ids));
  }

  private static Optional<IntFunction<Id>> ofStep(Settled row, Ids ids) {
    return DisputePayment.read(row)
        .map(DisputePayment::record)
        .filter(record -> record.amount() >= row.movement().amount())
        .map(record -> attempt -> ids.of(DisputeStep.keyOf(record), attempt));
  }

  /** The id of the transfer that has accepted its file. */
  public Id file() {
    return first.data().data128();
  }

  /**
   * Whether it backs a later row of its chain.
   *
   * @param distance rows after the first
   */
  boolean backs(Settled row, int distance) {
    Movement own = first.movement();
    Movement moved = row.movement();
    if (row.code() == Code.CREDIT) {
      return moved.amount() == own.amount()
          && moved
              .debit()
              .equals(CardholderAccounts.issuer(Accounts.memberOf(own.credit()), own.ledger()));
    }
    boolean isOfParties =
        Set.of(own.debit(), own.credit()).equals(Set.of(moved.debit(), moved.credit()));
    return row.data().equals(first.data())
        && switch (row.code()) {
          case Code.INTERCHANGE -> distance == 1 && isOfParties;
          case Code.DISPUTE_INTERCHANGE -> distance == 2 && isOfParties;
          case Code.DISPUTE_FEE ->
              isBetweenPositions(moved)
                  && moved.credit().equals(Accounts.position(MemberName.NETWORK, own.ledger()));
          default -> false;
        };
  }
}
