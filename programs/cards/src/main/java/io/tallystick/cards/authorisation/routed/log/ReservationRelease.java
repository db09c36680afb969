package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.settlement.PositionCorrected;
import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.window.FourEyes;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;

/**
 * Ends the reservation of a routed authorisation that its acquirer will neither present nor
 * reverse. The issuer gets no reversal, since only the acquirer can ask for one. It has paid out an
 * original credit, so the same chain repays it from the acquirer's position. Safe to repeat.
 */
public final class ReservationRelease {
  private final Ledger ledger;

  /** The amount is in minor units. */
  public record Released(long amount, PaymentOutcome outcome) {}

  public ReservationRelease(Ledger ledger) {
    this.ledger = ledger;
  }

  /**
   * Requests the release, which a second person approves. If another step comes first, the approval
   * releases nothing.
   *
   * @throws TallystickException {@code hold_ended} or {@code hold_changed} (UNPROCESSABLE)
   */
  public Released release(RoutedAuthorisation found, String who) {
    long reserved = 0;
    for (RoutedAuthorisation.Logged logged : found.steps()) {
      if (logged.step().change() instanceof Change.Released) {
        return new Released(reserved, PaymentOutcome.DONE_BEFORE);
      }
      reserved = logged.step().reserved();
    }
    long nowNs = ledger.newestNs();
    found.expireBy(nowNs);
    if ((!found.isOpen() && found.unpresentedCredit() == 0) || reserved == 0) {
      throw CardError.HOLD_ENDED.error(
          "authorisation %d holds nothing: it is %s"
              .formatted(
                  found.key().networkId(),
                  found.isOpen() ? "open without a reservation" : WireNames.of(found.status())));
    }
    List<Posting> rows =
        new ArrayList<>(StepPlan.of(found, new Change.Released(who), nowNs).rows(ledger::publicId));
    if (found.isReservedCredit()) {
      rows.add(repayment(found, who));
    }
    Evidence evidence = evidence(found, reserved);
    List<RowResult> results =
        ledger
            .submit(
                evidence.on(FourEyes.typed(rows.get(0), rows.subList(1, rows.size()), new Ids())))
            .join();
    RowResult decisive = ChainResult.of(results).result();
    if (decisive.isWaiting() || decisive.isCreated()) {
      return new Released(reserved, PaymentOutcome.of(decisive).orElseThrow());
    }
    if (decisive.isSettled() || decisive.isTakenOtherwise() || MessageRows.isOvertaken(decisive)) {
      throw CardError.HOLD_CHANGED.error(
          "the hold has just changed or ended: run this command again");
    }
    throw Answers.refused(results);
  }

  private static Posting repayment(RoutedAuthorisation credit, String who) {
    RouteKey key = credit.key();
    return new PositionCorrected(
            key.acquirer(),
            credit.issuer(),
            credit.currency(),
            credit.unpresentedCredit(),
            reference(key),
            who)
        .posting(key.repaymentId(credit.nextStep()));
  }

  /** That of the correction which repays a credit's issuer. */
  static String reference(RouteKey credit) {
    return "credit-" + credit.networkId();
  }

  private static Evidence evidence(RoutedAuthorisation found, long reserved) {
    long networkId = found.key().networkId();
    String money = found.message().money(reserved);
    return Evidence.NONE.and(
        found.isReservedCredit()
            ? Evidence.summary(
                "Release of the original credit %s: %s repays %s to %s. The issuer has paid it out, and is repaid in the open window. A later record of the credit is rejected."
                    .formatted(networkId, found.key().acquirer(), money, found.issuer()))
            : "Authorisation %s reserves %s of the limit of %s."
                .formatted(networkId, money, found.issuer()));
  }
}
