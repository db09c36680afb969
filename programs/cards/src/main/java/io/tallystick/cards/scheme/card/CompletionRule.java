package io.tallystick.cards.scheme.card;

import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;

/**
 * Finds the authorisation of an advice that has neither its network id nor its key. The rule is the
 * same for kept and routed cards.
 */
public final class CompletionRule {
  private final CardRequest advice;

  /** An authorisation of the advice's card and acquirer that began with an approved request. */
  public record Candidate<A>(
      A authorisation,
      boolean isOpen,
      boolean hasMerchant,
      boolean isPreAuthorisation,
      List<Approved> requests) {}

  /**
   * Its request, or an increment that was neither withdrawn nor reversed. Texts have no padding.
   *
   * @param amount minor units
   */
  public record Approved(
      boolean isIncrement, long amount, String code, String rrn, String terminal) {}

  /**
   * @param repeatsIncrement whether the advice only reports an increment, and so states no total
   */
  public record Match<A>(A authorisation, boolean repeatsIncrement) {}

  public CompletionRule(CardRequest advice) {
    this.advice = advice;
  }

  /** False if no authorisation can match, so that none has to be read. */
  public boolean mayMatch() {
    return !code().isEmpty() || advice.acceptance().isPreAuthorisation();
  }

  /** Empty unless exactly one fits. Among several, the open ones count, and then the RRN. */
  public <A> Optional<Match<A>> find(List<Candidate<A>> candidates) {
    List<Candidate<A>> fitting = candidates.stream().filter(this::fits).toList();
    if (fitting.size() > 1) {
      fitting = fitting.stream().filter(Candidate::isOpen).toList();
    }
    if (fitting.size() > 1) {
      fitting = fitting.stream().filter(one -> any(one, this::hasRrnAndTerminal)).toList();
    }
    if (fitting.size() != 1) {
      return Optional.empty();
    }
    Candidate<A> found = fitting.get(0);
    return Optional.of(new Match<>(found.authorisation(), repeatsIncrement(found)));
  }

  /**
   * A total can equal an increment, so the references decide. If they fit both equally, the hold
   * stays: the presentment releases an excess, but cannot restore money that was spent.
   */
  private boolean repeatsIncrement(Candidate<?> found) {
    int ofRequest =
        found.requests().stream()
            .filter(one -> !one.isIncrement())
            .mapToInt(this::sharedReferences)
            .max()
            .orElse(0);
    return any(
        found,
        one ->
            one.isIncrement()
                && one.amount() == advice.amount()
                && sharedReferences(one) >= ofRequest);
  }

  /** Of the authorisation code and the RRN. */
  private int sharedReferences(Approved request) {
    boolean hasCode = !code().isEmpty() && request.code().equals(code());
    return (hasCode ? 1 : 0) + (request.rrn().equals(advice.key().rrn().strip()) ? 1 : 0);
  }

  private boolean fits(Candidate<?> candidate) {
    if (!mayMatch() || !candidate.hasMerchant()) {
      return false;
    }
    // RRNs recur, so without a code both messages must announce that they are half of a sale.
    return code().isEmpty()
        ? candidate.isPreAuthorisation() && any(candidate, this::hasRrnAndTerminal)
        : any(candidate, one -> one.code().equals(code()));
  }

  private static boolean any(Candidate<?> candidate, Predicate<Approved> condition) {
    return candidate.requests().stream().anyMatch(condition);
  }

  private boolean hasRrnAndTerminal(Approved request) {
    return request.rrn().equals(advice.key().rrn().strip())
        && request.terminal().equals(advice.key().terminal().strip());
  }

  private String code() {
    return advice.authorisationCode().strip();
  }
}
