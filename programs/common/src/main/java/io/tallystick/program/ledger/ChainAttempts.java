package io.tallystick.program.ledger;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import java.util.List;
import java.util.function.IntFunction;

/**
 * Submits chains whose ids earlier refusals may have used up, with the first ids that can still
 * settle. Attempts are made in order, since only their ids show whether an earlier attempt has
 * settled.
 */
public final class ChainAttempts {
  /** More refusals of one step indicate another problem. */
  private static final int ATTEMPTS_MAX = 1_000;

  private final Ledger ledger;

  public ChainAttempts(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Submits a chain that takes effect at once.
   *
   * @param chain returns the rows of an attempt, counted from 0
   */
  public List<RowResult> send(IntFunction<List<Posting>> chain) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      List<RowResult> results = ledger.submit(chain.apply(attempt)).join();
      if (results.stream().noneMatch(ChainAttempts::isUsedUp)) {
        return results;
      }
    }
    throw refusedTooOften();
  }

  /**
   * Submits a chain that may wait for approval. Skips used-up ids first, since the ledger would
   * refuse them only after the approval.
   */
  public List<RowResult> request(IntFunction<List<Posting>> chain) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      List<Posting> rows = chain.apply(attempt);
      if (rows.stream().noneMatch(row -> ledger.isRefused(row.id()))) {
        return ledger.submit(rows).join();
      }
    }
    throw refusedTooOften();
  }

  private static boolean isUsedUp(RowResult row) {
    return row.result().equals(RowResult.ID_ALREADY_FAILED);
  }

  private static TallystickException refusedTooOften() {
    return TallystickException.of(
        ErrorKind.UNPROCESSABLE,
        "refused_too_often",
        "it was refused " + ATTEMPTS_MAX + " times: use another reference");
  }
}
