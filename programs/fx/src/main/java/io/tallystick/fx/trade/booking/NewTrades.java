package io.tallystick.fx.trade.booking;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.fx.history.History;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Refusals;
import io.tallystick.fx.ledger.TradeRows;
import io.tallystick.fx.trade.ExecutionClaim;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeId;
import io.tallystick.fx.trade.TradeRefusals;
import io.tallystick.fx.trade.TradeVersions;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.ChainBodies.Answer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Function;

/**
 * Records new trades on the ledger. A UTI belongs to one trade or swap of each bank. Once that
 * trade has ended without settling, the UTI's attempt number rises and another trade can claim it;
 * so can the second leg of a swap. The ledger decides, also between two desks.
 */
final class NewTrades {
  private final Ledger ledger;
  private final History history;
  private final ChainBodies bodies;
  private final TradeRows rows;
  private final TradeVersions versions;

  NewTrades(
      Ledger ledger, History history, ChainBodies bodies, TradeRows rows, TradeVersions versions) {
    this.versions = versions;
    this.ledger = ledger;
    this.history = history;
    this.bodies = bodies;
    this.rows = rows;
  }

  /**
   * Records trades. Returns the refusals of those whose id, UTI or execution belongs to another
   * trade.
   *
   * @param executions the claims of each trade
   */
  Map<TradeId, TallystickException> store(
      Collection<Trade> trades, Function<Trade, List<ExecutionClaim>> executions) {
    // Each trade begins at 0, so that it meets every earlier claim of its UTI.
    Map<TradeId, Integer> utiAttempts = new HashMap<>();
    Map<TradeId, TallystickException> refusals = new LinkedHashMap<>();
    List<Trade> left = List.copyOf(trades);
    while (!left.isEmpty()) {
      List<Answer> answers =
          bodies.submit(
              left.stream()
                  .map(
                      trade ->
                          rows.captured(
                              trade,
                              utiAttempts.getOrDefault(trade.id(), 0),
                              executions.apply(trade)))
                  .toList());
      if (!answers.stream().allMatch(answer -> answer.result().isCreated())) {
        // Another desk was first: read its transfers.
        history.catchUp();
      }
      List<Trade> again = new ArrayList<>();
      for (int at = 0; at < left.size(); at++) {
        Trade trade = left.get(at);
        if (!answers.get(at).result().isSettled()) {
          refusal(trade, answers.get(at))
              .ifPresentOrElse(
                  refusal -> refusals.put(trade.id(), refusal), () -> again.add(trade));
          if (answers.get(at).row().code() == Code.UTI) {
            utiAttempts.merge(trade.id(), 1, Integer::sum);
          }
        }
      }
      left = again;
    }
    return refusals;
  }

  /** Why a trade was refused; empty if it can be retried with other ids. */
  private Optional<TallystickException> refusal(Trade trade, Answer answer) {
    RowResult result = answer.result();
    boolean isUti = answer.row().code() == Code.UTI;
    if (result.isTakenOtherwise()) {
      return isUti
          ? utiRefusal(trade, answer.row())
          : Optional.of(TradeRefusals.idConflict(trade.id()));
    }
    if (result.isBurnt() && !isUti) {
      rows.renew(answer.row());
    }
    return result.is(TransferResult.ID_ALREADY_FAILED)
        ? Optional.empty()
        : Optional.of(Refusals.error("trade " + trade.id(), result));
  }

  /** The refusal of a UTI whose trade has settled or is open; empty if this trade may have it. */
  private Optional<TallystickException> utiRefusal(Trade trade, Posting uti) {
    TradeId holder = TradeId.parse(ledger.find(uti.id()).orElseThrow().note());
    if (holder.equals(trade.id())) {
      return Optional.of(TradeRefusals.idConflict(holder));
    }
    return rival(trade, holder).map(live -> TradeRefusals.utiUsed(trade, live));
  }

  void requireOppositeLegs(Trade replaced, Trade replacement) {
    history.book().requireOppositeLegs(replaced, replacement);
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
          taken.flatMap(one -> rival(replacement, TradeId.parse(one.note())));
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
      if (e.kind() != ErrorKind.NOT_FOUND && !e.code().equals(TradeVersions.OUTDATED)) {
        throw e;
      }
      // Not known to have ended.
      return Optional.of(claimant);
    }
  }
}
