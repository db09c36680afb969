package io.tallystick.program.ledger;

import io.tallystick.client.RowResult;
import io.tallystick.program.error.ProgramError;
import io.tallystick.protocol.Id;
import java.util.Collections;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

/**
 * Decides whether a step that was declined, or has expired, is requested again. Every command and
 * server submits through this class, so a program needs no code of its own for that.
 *
 * <p>A decline bars the id of the chain's debit of {@code control}. A step is therefore requested
 * in rounds: round 0 has the program's id, and each later round an id that follows from it. Rounds
 * are made in order, so every process finds the same one.
 *
 * <p>No other row changes between rounds. A program's chain must follow two rules:
 *
 * <ul>
 *   <li>The id of its debit of {@code control} names the <i>step</i>, such as the cover of a
 *       window. A decline then bars no other step.
 *   <li>The id of another row names the <i>matter</i>, such as the window's next state. The ledger
 *       then settles at most one of all rounds and rival steps.
 * </ul>
 */
public final class RequestingLedger extends ForwardingLedger {

  private static final int ROUNDS_MAX = 100;

  private final Requester requester;

  /** The sender of the requests. */
  public enum Requester {
    /** Never repeats a request that was declined or has expired. */
    SERVER,
    /** Repeats a request that has expired. */
    PERSON,
    /** Also repeats one that was declined: the option {@code --again}. */
    PERSON_AGAIN
  }

  private record Round(int number, List<Posting> chain, RequestState state) {}

  public RequestingLedger(Ledger ledger, Requester requester) {
    super(ledger);
    this.requester = requester;
  }

  /**
   * Throws {@code request_declined} or {@code approval_expired} (UNPROCESSABLE) before it submits
   * anything.
   */
  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    if (rows.stream().noneMatch(Ops::isApproval)) {
      return super.submit(rows);
    }
    Round round = current(rows);
    if (isDeclined(round) && requester != Requester.PERSON_AGAIN) {
      throw ProgramError.REQUEST_DECLINED.error(
          "an approver declined this request. To request it again, run its command with --again");
    }
    if (requester == Requester.SERVER && round.state() == RequestState.EXPIRED) {
      throw ProgramError.APPROVAL_EXPIRED.error(
          "this request expired without approval. To request it again, run its command");
    }
    if (requester == Requester.SERVER && round.state() == RequestState.WAITING) {
      // If it expired on the way, a repeat would open a new request.
      return CompletableFuture.completedFuture(
          Collections.nCopies(rows.size(), RowResult.of(RowResult.WAITING)));
    }
    return super.submit(round.chain());
  }

  private static boolean isDeclined(Round current) {
    return current.number() > 0 && current.state() == RequestState.UNKNOWN;
  }

  /** The first round that was not declined. */
  private Round current(List<Posting> rows) {
    for (int number = 0; number < ROUNDS_MAX; number++) {
      List<Posting> chain = inRound(rows, number);
      RequestState state = requestState(chain);
      if (state != RequestState.DECLINED) {
        return new Round(number, chain, state);
      }
    }
    throw ProgramError.REFUSED_TOO_OFTEN.error(
        "this request was declined " + ROUNDS_MAX + " times");
  }

  private static List<Posting> inRound(List<Posting> rows, int round) {
    return rows.stream()
        .map(row -> Ops.isApproval(row) ? row.withId(id(row.id(), round)) : row)
        .toList();
  }

  private static Id id(Id first, int round) {
    return round == 0 ? first : new KeyedIds("again:").of(KeyedIds.hex(first) + '/' + round);
  }

  /**
   * A step's settled debit of {@code control}, of whichever round.
   *
   * @param first the id that the program gives the debit
   */
  public static Optional<Settled> approval(Ledger ledger, Id first) {
    return ledger
        .findAll(IntStream.range(0, ROUNDS_MAX).mapToObj(round -> id(first, round)).toList())
        .stream()
        .flatMap(found -> found.transfer().stream())
        .findFirst();
  }
}
