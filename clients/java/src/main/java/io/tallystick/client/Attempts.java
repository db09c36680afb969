package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import java.util.List;
import java.util.Optional;
import java.util.function.IntFunction;
import java.util.function.IntPredicate;

/**
 * Finds the next id after a refusal. A refusal such as {@code exceeds_credits} uses up the
 * transfer's id, so a payment's id contains an attempt number: {@code invoice-7/0}, {@code
 * invoice-7/1}. Attempts are counted from 0 and made in order. Every process then reaches the same
 * attempt, and the payment settles at most once.
 */
public final class Attempts {
  /** More refusals of one payment indicate another problem. */
  private static final int ATTEMPTS_MAX = 1_000;

  private Attempts() {}

  /**
   * Submits attempts until one has no row that an earlier refusal used up, and returns its results.
   * A new refusal is returned, not retried.
   *
   * @param submit submits an attempt's transfer or chain
   * @throws TallystickException {@code refused_too_often} after 1,000 attempts
   */
  public static List<RowResult> submit(IntFunction<List<RowResult>> submit) {
    for (int attempt = 0; attempt < ATTEMPTS_MAX; attempt++) {
      List<RowResult> results = submit.apply(attempt);
      if (results.stream().noneMatch(row -> row.result().equals(RowResult.ID_ALREADY_FAILED))) {
        return results;
      }
    }
    throw refusedTooOften();
  }

  /**
   * The first attempt that has settled or still can. Use it before a transfer that waits for
   * approval, which the ledger would refuse only afterwards.
   *
   * @param isRefused whether the ledger has refused a transfer of an attempt
   */
  public static int firstUsable(IntPredicate isRefused) {
    return first(attempt -> isRefused.test(attempt) ? Optional.empty() : Optional.of(attempt));
  }

  /**
   * The outcome of the first attempt that has one. There is no limit, since each attempt that is
   * skipped needs an earlier refusal.
   *
   * @param outcome submits or looks up an attempt; empty if its id is used up
   */
  public static <T> T first(IntFunction<Optional<T>> outcome) {
    for (int attempt = 0; ; attempt++) {
      Optional<T> found = outcome.apply(attempt);
      if (found.isPresent()) {
        return found.get();
      }
    }
  }

  /** One attempt of many payments. */
  @FunctionalInterface
  public interface Round<T> {
    /** Submits or looks up the payments, and returns those whose id for this attempt is used up. */
    List<T> usedUp(List<T> payments, int attempt);
  }

  /**
   * {@link #first} for many payments, with one request for each attempt instead of each payment.
   */
  public static <T> void inRounds(List<T> payments, Round<T> round) {
    List<T> open = payments;
    for (int attempt = 0; !open.isEmpty(); attempt++) {
      open = round.usedUp(open, attempt);
    }
  }

  /**
   * Refuses an attempt beyond the limit of {@link #submit}.
   *
   * @throws TallystickException {@code refused_too_often}
   */
  public static int requireWithinLimit(int attempt) {
    if (attempt >= ATTEMPTS_MAX) {
      throw refusedTooOften();
    }
    return attempt;
  }

  private static TallystickException refusedTooOften() {
    return ClientError.REFUSED_TOO_OFTEN.error(
        "it was refused " + ATTEMPTS_MAX + " times: use another reference");
  }
}
