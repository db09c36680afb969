package io.tallystick.cards.clearing.dispute;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.CardTokenForm;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.presentment.Original;
import java.math.BigDecimal;
import java.math.RoundingMode;
import java.time.LocalDate;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A cleared record with its disputes.
 *
 * @param steps of all its cases, in their order
 * @param isReversed whether its acquirer has reversed it
 * @param charge what a dispute contests: the record itself, or the reversal of a refund
 * @param reversalAttempt the first attempt of its reversal whose ids no refusal has used up
 */
public record Sale(
    Original original,
    List<CaseState> steps,
    boolean isReversed,
    Original charge,
    int reversalAttempt) {
  public Sale {
    steps = List.copyOf(steps);
  }

  /** A record that was neither disputed nor reversed. */
  public static Sale untouched(Original original) {
    return new Sale(original, List.of(), false, original, 0);
  }

  /** The same after a further step. */
  public Sale with(CaseState step) {
    return new Sale(
        original,
        Stream.concat(steps.stream(), Stream.of(step)).toList(),
        isReversed,
        charge,
        reversalAttempt);
  }

  public boolean isRefund() {
    return !original.kind().isDebit();
  }

  /** Minor units. */
  public long amount() {
    return original.principal().movement().amount();
  }

  public String currency() {
    return original.principal().movement().ledger();
  }

  /** The latest state of each case by its reference, oldest case first. */
  public Map<String, CaseState> cases() {
    Map<String, CaseState> cases = new LinkedHashMap<>();
    steps.forEach(state -> cases.put(state.step().record().reference(), state));
    return cases;
  }

  /** Minor units that no case has claimed. A case that the issuer has lost keeps its part. */
  public long remainder() {
    return amount() - cases().values().stream().mapToLong(one -> one.step().chargeback()).sum();
  }

  /** Minor units of its chargebacks that the acquirer can no longer contest on a day. */
  public long finallyChargedBack(LocalDate day) {
    return cases().values().stream().mapToLong(one -> one.finallyWithIssuer(day)).sum();
  }

  /** The step that a line of a file has booked. */
  public Optional<CaseState> stepOf(String file, int line) {
    return steps.stream()
        .filter(one -> one.step().file().equals(file) && one.step().record().line() == line)
        .findFirst();
  }

  /** Minor units of a case that the issuer has; 0 before its chargeback. */
  long withIssuer(String reference) {
    CaseState state = cases().get(reference);
    return state == null ? 0 : state.step().withIssuer();
  }

  /** The interchange that goes back if the issuer gets more of the sale; negative for less. */
  long interchangeFor(long moreToIssuer) {
    long before = cases().values().stream().mapToLong(one -> one.step().withIssuer()).sum();
    long after = Checks.inRange(before + moreToIssuer, 0, amount(), "total charged back");
    return share(after) - share(before);
  }

  private long share(long chargedBack) {
    return BigDecimal.valueOf(original.interchange().movement().amount())
        .multiply(BigDecimal.valueOf(chargedBack))
        .divide(BigDecimal.valueOf(amount()), 0, RoundingMode.HALF_EVEN)
        .longValueExact();
  }

  /** Interchange and fee of a step for its sender: negative if it pays. */
  public long feesOfSender(DisputeStep step) {
    String payerOfSale = Accounts.memberOf(charge.interchange().movement().debit());
    return (payerOfSale.equals(step.party()) ? step.interchange() : -step.interchange())
        - step.feeCharged();
  }

  /** Whether a text contains what may be the number of this sale's card. */
  boolean hasCardNumber(String text) {
    return CardTokenForm.mayOccurIn(
        original.token(), text.replace(".", "").replace("_", "").replace("-", ""));
  }
}
