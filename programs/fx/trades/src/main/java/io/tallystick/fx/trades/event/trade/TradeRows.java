package io.tallystick.fx.trades.event.trade;

import io.tallystick.fx.trades.book.Change;
import io.tallystick.fx.trades.book.ExecutionClaim;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeReference;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;

/**
 * The chains that record trades, matches and ends. A claim or a request has the {@code
 * user_data_128} of the capture or reference in its chain.
 *
 * <p>These transfers are refused only while the desk's accounts are closed. That burns the id, and
 * {@link #renew} advances it. Not thread-safe.
 */
public final class TradeRows {

  private final Set<Id> burnt = new HashSet<>();

  /**
   * The capture of a trade. The same chain claims its UTI and its executions.
   *
   * @param utiAttempt number of the UTI's id, from 0
   */
  public List<Posting> captured(Trade trade, int utiAttempt, List<ExecutionClaim> executions) {
    Posting capture = capture(trade);
    List<Posting> rows = new ArrayList<>();
    if (!trade.references().uti().isEmpty()) {
      rows.add(claim(trade, utiAttempt).with(capture.data()));
    }
    executions.forEach(one -> rows.add(claimExecution(trade, one).with(capture.data())));
    rows.add(capture);
    return Ops.chain(rows);
  }

  /** The claim of a trade's execution, without the digest of the trade. */
  public Posting claimExecution(Trade trade, ExecutionClaim claim) {
    return unburnt(
        new ExecutionClaimed(trade.id(), claim.execution().digest(), claim.earlier())::posting);
  }

  /** Follows the capture of a late trade in its chain. */
  public Posting late(Trade trade) {
    return unburnt(new TradeArrivedLate(trade.id())::posting);
  }

  /** A further reference of a trade. */
  public Posting referenced(TradeReference reference) {
    return unburnt(new ReferenceAdded(reference)::posting);
  }

  public Posting refusal(ReportRefusal event) {
    return unburnt(event::posting);
  }

  private Posting capture(Trade trade) {
    return unburnt(new TradeCaptured(trade)::posting);
  }

  /** The claim of a trade's UTI, without the digest of the trade. */
  public Posting claim(Trade trade, int utiAttempt) {
    return new UtiClaimed(trade.id()).posting(trade.references().uti(), utiAttempt);
  }

  /**
   * The chain of a change. It fails if another desk has since made a request on the same pair. If
   * it cancels the trade, it takes the same ids as the trade's settlement, so only one of them
   * succeeds.
   *
   * @param claims of the replacement's execution, and of a UTI that it does not inherit
   */
  public List<Posting> changed(Change change, List<Posting> claims) {
    Posting record =
        change
            .replacement()
            .map(this::capture)
            .orElseGet(() -> referenced(change.reference().orElseThrow()));
    List<Posting> rows = new ArrayList<>(List.of(record));
    claims.forEach(row -> rows.add(row.with(record.data())));
    TradeId trade = change.standing().id();
    Optional<TradeId> match = change.standing().match();
    if (change.request() > 0) {
      rows.add(request(trade, match.orElseThrow(), change.request()).with(record.data()));
    }
    change
        .withdrawn()
        .ifPresent(
            held ->
                rows.addAll(
                    List.of(unmatched(held), cancelled(held, Optional.empty(), List.of()))));
    if (change.ending().isPresent()) {
      List<TradeId> successors = change.ending().get().successors();
      if (match.isPresent()) {
        rows.add(cancelled(trade, match, successors));
        rows.add(cancelled(match.get(), Optional.of(trade), successors));
      } else {
        rows.add(unmatched(trade));
        rows.add(cancelled(trade, match, successors));
      }
      if (change.ending().get().areMatched()) {
        rows.add(match(successors.get(0), successors.get(1)));
        rows.add(match(successors.get(1), successors.get(0)));
      }
    }
    return Ops.chain(rows);
  }

  private Posting request(TradeId one, TradeId other, int number) {
    return unburnt(ChangeRequested.on(one, other, number)::posting);
  }

  private Posting cancelled(TradeId trade, Optional<TradeId> match, List<TradeId> successors) {
    return unburnt(new TradeEnded(TradeState.CANCELLED, trade, match, successors)::posting);
  }

  /** The match of both sides of a trade, in one chain. */
  public List<Posting> matched(TradeId one, TradeId other) {
    return Ops.chain(List.of(match(one, other), match(other, one)));
  }

  private Posting match(TradeId trade, TradeId match) {
    return unburnt(new TradeMatched(trade, Optional.of(match))::posting);
  }

  /** The end of a matched trade. The end of its match belongs in the same chain. */
  public Posting ended(TradeId trade, TradeId match, TradeState end) {
    return unburnt(new TradeEnded(end, trade, Optional.of(match), List.of())::posting);
  }

  /**
   * The end of a trade without a match. The chain also takes the id of its match, so that no desk
   * can match it in the meantime.
   */
  public List<Posting> endedAlone(TradeId trade, TradeState end) {
    return endedAlone(trade, end, List.of());
  }

  /** The same in favour of another side of its bank, to which its references then lead. */
  public List<Posting> endedAlone(TradeId trade, TradeState end, List<TradeId> successors) {
    TradeEnded ended = new TradeEnded(end, trade, Optional.empty(), successors);
    return Ops.chain(List.of(unmatched(trade), unburnt(ended::posting)));
  }

  private Posting unmatched(TradeId trade) {
    return unburnt(new TradeMatched(trade, Optional.empty())::posting);
  }

  /** Advances the id of a transfer after a refusal has burnt the last one. */
  public void renew(Posting refused) {
    burnt.add(refused.id());
  }

  /** No attempt is skipped, since that would leave its id to another desk. */
  private Posting unburnt(IntFunction<Posting> ofAttempt) {
    for (int attempt = 0; ; attempt++) {
      Posting row = ofAttempt.apply(attempt);
      if (!burnt.contains(row.id())) {
        return row;
      }
    }
  }
}
