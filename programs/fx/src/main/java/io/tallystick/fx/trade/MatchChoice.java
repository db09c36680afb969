package io.tallystick.fx.trade;

import java.util.List;
import java.util.Optional;
import java.util.function.BiPredicate;

/** Selects the match among several candidates. Pure. */
final class MatchChoice {
  private MatchChoice() {}

  /**
   * Selects the candidate with the same UTI, then the same broker's reference, then the oldest. Age
   * decides only among candidates whose references do not contradict the trade's.
   *
   * @param mirrored candidates with equal terms, oldest first, at least one
   * @return empty if the choice is ambiguous
   */
  static Optional<Trade> among(Trade ours, List<Trade> mirrored) {
    if (mirrored.size() == 1) {
      return Optional.of(mirrored.get(0));
    }
    List<Trade> sameUti = having(ours, mirrored, References::hasUtiOf);
    List<Trade> left = sameUti.isEmpty() ? mirrored : sameUti;
    List<Trade> sameReference = having(ours, left, References::hasBrokerReferenceOf);
    if (!sameReference.isEmpty()) {
      return Optional.of(sameReference.get(0));
    }
    return sameUti.isEmpty()
        ? having(ours, mirrored, (one, other) -> !one.contradicts(other)).stream().findFirst()
        : Optional.of(sameUti.get(0));
  }

  private static List<Trade> having(
      Trade ours, List<Trade> theirs, BiPredicate<References, References> relation) {
    return theirs.stream()
        .filter(trade -> relation.test(ours.references(), trade.references()))
        .toList();
  }
}
