package io.tallystick.cards.scheme.window;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.treasury.Treasury;
import io.tallystick.program.treasury.Treasury.Booking;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Function;

/**
 * Chains that wait for approval by a second person: each debits the guarded account {@code control}
 * by 1. Later steps, such as the settlement, require no approval.
 */
public final class FourEyes {
  private FourEyes() {}

  /**
   * The network covers shortfalls, or a window's nets are carried into the next one. Like a {@link
   * #draw}, it takes the id of the window's next state, so only one of them can settle.
   *
   * @param step names the request among those for this state
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public static List<Posting> change(StateChange change, String step, Ids ids, int attempt) {
    Checks.that(
        change.covered() || change.state() == WindowState.CARRIED,
        "a state that moves nothing and needs two people covers or carries");
    return Ops.chain(List.of(change.posting(ids), control(change, step, ids, attempt)));
  }

  /**
   * Draws a member's collateral for its shortfall. The window remains held until it can settle.
   *
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public static List<Posting> draw(
      StateChange held, Shortfall shortfall, String step, Ids ids, int attempt) {
    Checks.that(held.state() == WindowState.HELD, "collateral is drawn while a window is held");
    String currency = held.currency();
    String member = shortfall.member();
    Movement drawn =
        new Movement(
            Accounts.collateral(member, currency),
            Accounts.settlement(member, currency),
            shortfall.draw(),
            currency);
    Posting draw =
        held.row(
            ids.of("draw/" + held.key() + '/' + member, attempt), Code.COLLATERAL_DRAWN, drawn);
    return Ops.chain(List.of(held.posting(ids), control(held, step, ids, attempt), draw));
  }

  /** A transfer entered by an operator, such as a pay-in, with the rows that follow from it. */
  public static List<Posting> typed(Posting posting, List<Posting> following, Ids ids) {
    List<Posting> rows = new ArrayList<>(List.of(posting));
    rows.addAll(following);
    rows.add(control(KeyedIds.hex(posting.id()), ids, 0));
    return Ops.chain(rows);
  }

  /**
   * Requests such a transfer, unless it is booked.
   *
   * @param evidence for the approver
   * @param following the rows that follow from the transfer
   */
  public static PaymentOutcome request(
      Ledger ledger,
      Booking booking,
      Evidence evidence,
      Function<Posting, List<Posting>> following) {
    return new Treasury(ledger)
        .payIn(
            booking,
            List.of(),
            (row, none) -> evidence.on(typed(row, following.apply(row), new Ids())));
  }

  private static Posting control(StateChange change, String step, Ids ids, int attempt) {
    return control("window/" + change.key() + step, ids, attempt);
  }

  private static Posting control(String key, Ids ids, int attempt) {
    return Posting.of(
        ids.of("control/" + key, attempt), Code.CONTROL, Ops.approval(Accounts.MARKED));
  }
}
