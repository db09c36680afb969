package io.tallystick.cards.clearing.dispute;

import io.tallystick.cards.scheme.card.CardAccounts;
import io.tallystick.cards.scheme.card.KeptCards;
import io.tallystick.cards.scheme.error.ClearingError;
import io.tallystick.cards.scheme.event.clearing.DisputeStep;
import io.tallystick.cards.scheme.file.Stage;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ChainAttempts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The network's decisions on arbitrations. Not thread-safe. */
public final class Arbitrations {
  private final Ledger ledger;
  private final DisputeChains chains = new DisputeChains();

  /** A decision, and whether it is booked. */
  public record Decided(DisputeStep step, PaymentOutcome outcome) {}

  public Arbitrations(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Requests the end of an arbitration. A second person approves it. If another step of the sale is
   * booked first, the approval moves nothing, and the request has to be repeated.
   */
  public Decided decide(String arn, String reference, String winner, String who) {
    Sale sale = new DisputeReads(ledger).sale(arn);
    CaseState state = sale.cases().get(reference);
    if (state == null) {
      throw ClearingError.CASE_NOT_FOUND.error(
          "the sale has no case " + reference + ": cards dispute show " + arn + " lists its cases");
    }
    DisputeStep latest = state.step();
    if (!winner.equals(latest.issuer()) && !winner.equals(latest.acquirer())) {
      throw ClearingError.NOT_A_PARTY.error(
          "the winner is " + latest.issuer() + " or " + latest.acquirer());
    }
    if (latest.stage() == Stage.DECISION && latest.party().equals(winner)) {
      return new Decided(latest, PaymentOutcome.DONE_BEFORE);
    }
    if (!state.isInArbitration()) {
      String party = latest.stage() == Stage.DECISION ? " for " : " of ";
      throw ClearingError.NOT_IN_ARBITRATION.error(
          "the case's latest step is the " + latest.stage().wireName() + party + latest.party());
    }
    DisputeStep decision = DisputeRules.decision(sale, state, winner, who);
    KeptCards kept = new KeptCards(ledger);
    kept.refresh(new Catalogue(ledger).membersAsOf(Long.MAX_VALUE));
    Optional<CardAccounts> card =
        Optional.ofNullable(kept.of(Map.of(arn, sale.original())).get(arn));
    return new Decided(
        decision,
        outcome(
            new ChainAttempts(ledger)
                .request(attempt -> chains.ofDecision(decision.withAttempt(attempt), sale, card))));
  }

  private static PaymentOutcome outcome(List<RowResult> results) {
    boolean isOvertaken =
        results.stream().anyMatch(row -> row.isSettled() || row.isTakenOtherwise());
    return PaymentOutcome.of(results.get(0))
        .orElseThrow(
            () ->
                isOvertaken
                    ? ClearingError.CASE_CHANGED_MEANWHILE.error(
                        "the sale has just had another step: run this again")
                    : Answers.refused(results));
  }
}
