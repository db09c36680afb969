package io.tallystick.cards.scheme.card;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.CardChanged;
import io.tallystick.cards.scheme.event.cardholder.CardStatus;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.ledger.Lookups;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.NumberedTransfers;
import io.tallystick.program.ledger.Settled;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Function;

/** Reads and changes the states of cards. */
public final class CardStates {
  private final Ledger ledger;

  public CardStates(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Empty for a card that is cleared, but not kept on this ledger. */
  public Optional<CardState> find(String token) {
    Ids ids = new Ids();
    Settled latest =
        new NumberedTransfers(ledger, number -> CardChanged.id(token, number, ids))
            .last()
            .transfer();
    return Optional.ofNullable(latest).map(CardState::of);
  }

  /**
   * The current state of a card.
   *
   * @throws TallystickException {@code card_not_found} (NOT_FOUND)
   */
  public CardState of(String token) {
    return find(token)
        .orElseThrow(
            () ->
                CardError.CARD_NOT_FOUND
                    .as(ErrorKind.NOT_FOUND)
                    .error("no card has this token: cards card import lists the tokens of a file"));
  }

  /** The current states of those cards that exist, by token. */
  Map<String, CardState> of(Set<String> tokens) {
    Ids ids = new Ids();
    Map<String, CardState> states = new HashMap<>();
    Set<String> open = tokens;
    for (int next = 1; !open.isEmpty(); next++) {
      int number = next;
      Map<String, Settled> found =
          Lookups.settled(ledger, open, token -> CardChanged.id(token, number, ids));
      found.forEach((token, change) -> states.put(token, CardState.of(change)));
      open = found.keySet();
    }
    return states;
  }

  /** Blocks or unblocks a card. Returns false if it already has this status. */
  public boolean set(String token, CardStatus status, String who) {
    return change(
        token,
        state -> state.status() == status ? Optional.empty() : Optional.of(state.with(status)),
        who);
  }

  /**
   * Changes a card, also while others do. Returns whether a change was needed.
   *
   * @param next returns the state after a given one; empty if that is as wanted
   */
  boolean change(String token, Function<CardState, Optional<CardState>> next, String who) {
    for (boolean wasNeeded = false; ; wasNeeded = true) {
      Optional<CardState> wanted = next.apply(of(token));
      if (wanted.isEmpty()) {
        return wasNeeded;
      }
      // The ledger does not compare notes, so "exists" may stand for another change.
      List<RowResult> result = ledger.submit(List.of(wanted.get().posting(who, new Ids()))).join();
      if (!result.get(0).isSettled() && !result.get(0).isTakenOtherwise()) {
        throw Answers.refused(result);
      }
    }
  }
}
