package io.tallystick.client;

import io.tallystick.protocol.TransferResult;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * The row that decided a chain of linked transfers. When a row is refused, all others get {@code
 * linked_event_failed}, so only that row has the reason.
 *
 * @param row its position in the chain, from 0; 0 if the chain has settled or waits
 * @param result its result
 */
public record ChainResult(int row, RowResult result) {
  /**
   * The first row with a result of its own. Of a chain that was submitted before, possibly only
   * that row reports {@code exists}.
   *
   * @param chain the results of one chain, in order; at least one
   */
  public static ChainResult of(List<RowResult> chain) {
    return first(chain, any -> true).orElseGet(() -> new ChainResult(0, chain.get(0)));
  }

  /** The first row that has a result of its own and is not settled; empty if there is none. */
  public static Optional<ChainResult> unsettled(List<RowResult> chain) {
    return first(chain, result -> !result.isSettled());
  }

  /** The name of the result, such as {@code exceeds_credits}. */
  public String code() {
    return result.result();
  }

  /** Whether the deciding row has this result. */
  public boolean is(TransferResult known) {
    return result.is(known);
  }

  private static Optional<ChainResult> first(List<RowResult> chain, Predicate<RowResult> test) {
    for (int row = 0; row < chain.size(); row++) {
      RowResult result = chain.get(row);
      if (!result.result().equals(RowResult.LINKED_EVENT_FAILED) && test.test(result)) {
        return Optional.of(new ChainResult(row, result));
      }
    }
    return Optional.empty();
  }
}
