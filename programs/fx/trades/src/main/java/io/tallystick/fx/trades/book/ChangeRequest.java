package io.tallystick.fx.trades.book;

import java.util.Optional;

/**
 * A bank's request to cancel or replace a matched trade, as its counterparty sees it.
 *
 * @param theirs the side of the requesting bank
 * @param ours its match
 * @param replacement empty for a cancellation, and for a replacement with a third bank, whose terms
 *     are confidential
 */
public record ChangeRequest(Trade theirs, Trade ours, Optional<Trade> replacement) {
  public Action action() {
    return replacement.isPresent() ? Action.AMEND : Action.CANCEL;
  }
}
