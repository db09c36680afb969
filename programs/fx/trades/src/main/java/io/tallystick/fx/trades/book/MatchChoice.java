package io.tallystick.fx.trades.book;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Selects the match among several candidates. Pure. */
final class MatchChoice {
  private MatchChoice() {}

  /**
   * Selects the candidate with the same UTI, then the same broker's reference, then the first.
   * Order decides only among candidates whose references do not contradict the trade's.
   *
   * @param mirrored candidates with matching terms; the first is preferred
   * @return empty if there is none, or the choice is ambiguous
   */
  static Optional<CapturedTrade> among(Trade ours, List<CapturedTrade> mirrored) {
    if (mirrored.size() == 1) {
      return Optional.of(mirrored.get(0));
    }
    List<CapturedTrade> sameUti = having(ours, mirrored, References::hasUtiOf);
    List<CapturedTrade> left = sameUti.isEmpty() ? mirrored : sameUti;
    List<CapturedTrade> sameReference = having(ours, left, References::hasBrokerReferenceOf);
    if (!sameReference.isEmpty()) {
      return Optional.of(sameReference.get(0));
    }
    return sameUti.isEmpty()
        ? having(ours, mirrored, (one, other) -> !one.contradicts(other)).stream().findFirst()
        : Optional.of(sameUti.get(0));
  }

  private static List<CapturedTrade> having(
      Trade ours, List<CapturedTrade> theirs, BiPredicate<References, References> relation) {
    return theirs.stream()
        .filter(one -> relation.test(ours.references(), one.trade.references()))
        .toList();
  }
}
