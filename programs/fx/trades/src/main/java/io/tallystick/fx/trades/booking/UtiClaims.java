package io.tallystick.fx.trades.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeRefusals;
import io.tallystick.fx.trades.book.TradeVersions;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.event.trade.UtiClaimed;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.Optional;

/**
 * A UTI belongs to one trade or swap of each bank. Once that trade has ended without settling, the
 * UTI's attempt number rises and another trade can claim it; so can the second leg of a swap. The
 * ledger decides, also between two desks.
 */
final class UtiClaims {
  private final Ledger ledger;
  private final TradeRows rows;
  private final TradeVersions versions;

  UtiClaims(Ledger ledger, TradeRows rows, TradeVersions versions) {
    this.ledger = ledger;
    this.rows = rows;
    this.versions = versions;
  }

  /** The refusal of a UTI whose trade has settled or is open; empty if this trade may have it. */
  Optional<TallystickException> refusal(Trade trade, Posting uti) {
    TradeId holder = UtiClaimed.of(ledger.find(uti.id()).orElseThrow()).trade();
    if (holder.equals(trade.id())) {
      return Optional.of(TradeRefusals.idConflict(holder));
    }
    return rival(trade, holder).map(live -> TradeRefusals.utiUsed(trade, live));
  }

  /**
   * The claim of a UTI that a replacement adds to its trade; empty if an earlier replacement has
   * claimed it. Fails with {@code uti_used} if it belongs to another trade.
   */
  Optional<Posting> claim(Trade replacement) {
    for (int attempt = 0; ; attempt++) {
      Posting claim = rows.claim(replacement, attempt);
      Optional<Settled> taken = ledger.find(claim.id());
      if (taken.isEmpty() && !ledger.isRefused(claim.id())) {
        return Optional.of(claim);
      }
      Optional<TradeId> holder =
          taken.flatMap(one -> rival(replacement, UtiClaimed.of(one).trade()));
      if (holder.equals(replacement.replaces())) {
        return Optional.empty();
      }
      if (holder.isPresent()) {
        throw TradeRefusals.utiUsed(replacement, holder.get());
      }
    }
  }

  /**
   * The version that has a claimant's UTI now; empty if it ended without settling, or is the other
   * leg of the trade's swap.
   */
  private Optional<TradeId> rival(Trade trade, TradeId claimant) {
    try {
      TradeView current = versions.current(claimant);
      return current.state().endedUnsettled() || trade.isSwapWith(current.trade())
          ? Optional.empty()
          : Optional.of(current.id());
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.NOT_FOUND && !e.is(TradeError.REFERENCE_OUTDATED)) {
        throw e;
      }
      // Not known to have ended.
      return Optional.of(claimant);
    }
  }
}
