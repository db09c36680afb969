package io.tallystick.cards.scheme.card;

import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.RequestingLedger;
import java.util.List;
import java.util.Optional;

/** Ends a hold that its acquirer will neither present nor reverse. Safe to repeat. */
public final class HoldRelease {
  private final Ledger ledger;

  /** An authorisation as it was before the request, and whether its hold is released. */
  public record Released(Authorisation authorisation, PaymentOutcome outcome) {}

  public HoldRelease(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Requests the release, which a second person approves. If the hold changes first, the approval
   * releases nothing, and the request has to be repeated.
   *
   * @param token chooses among cards that share the network id
   * @throws TallystickException {@code authorisation_not_found} (NOT_FOUND); {@code
   *     network_id_ambiguous}, {@code hold_ended} or {@code hold_changed} (UNPROCESSABLE)
   */
  public Released release(long networkId, Optional<String> token, String who) {
    Authorisation found = find(networkId, token);
    ReleaseRows rows = new ReleaseRows(found);
    if (!found.isOpen()) {
      if (RequestingLedger.approval(ledger, rows.id()).isPresent()) {
        return new Released(found, PaymentOutcome.DONE_BEFORE);
      }
      throw CardError.HOLD_ENDED.error(
          "authorisation %d holds nothing: it is %s"
              .formatted(
                  networkId, found.isDeclined() ? "declined" : WireNames.of(found.status())));
    }
    List<RowResult> results = ledger.submit(rows.chain(who)).join();
    RowResult decisive = ChainResult.of(results).result();
    if (decisive.isWaiting()) {
      return new Released(found, PaymentOutcome.WAITING);
    }
    if (decisive.isSettled() || decisive.isTakenOtherwise()) {
      return new Released(
          found, decisive.isCreated() ? PaymentOutcome.DONE : PaymentOutcome.DONE_BEFORE);
    }
    if (MessageRows.isOvertaken(decisive)) {
      throw CardError.HOLD_CHANGED.error(
          "the hold has just changed or ended: run this command again");
    }
    throw Answers.refused(results);
  }

  /** The authorisations of kept cards that have a network id. */
  public List<Authorisation> candidates(long networkId, Optional<String> token) {
    return new CardHistories(ledger)
        .trace(networkId).authorisations().stream()
            .filter(one -> token.map(one.accounts().token()::equals).orElse(true))
            .toList();
  }

  private Authorisation find(long networkId, Optional<String> token) {
    List<Authorisation> all = candidates(networkId, token);
    if (all.isEmpty()) {
      throw CardError.AUTHORISATION_NOT_FOUND.error(
          "no hold%s has the network id %d: cards card show TOKEN lists a card's holds"
              .formatted(token.isPresent() ? " of this card" : "", networkId));
    }
    refuseAmbiguous(networkId, all.size());
    return all.get(0);
  }

  public static void refuseAmbiguous(long networkId, int cards) {
    if (cards > 1) {
      throw CardError.NETWORK_ID_AMBIGUOUS.error(
          cards + " cards have the network id " + networkId + ": choose one with --card");
    }
  }
}
