package io.tallystick.fx.trades.book;

import io.tallystick.fx.trades.book.Execution.Kind;
import io.tallystick.fx.trades.error.TradeError;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;
import java.util.stream.Stream;

/** Finds the current version of a trade from any of its references. */
public final class TradeVersions {

  /**
   * Most versions between a reference and the current one. Old versions are read from the ledger.
   */
  static final int STEPS_MAX = 100;

  private final Function<TradeId, Optional<TradeView>> trades;
  private final Function<TradeId, Optional<TradeReference>> references;
  private final Function<Execution, List<TradeId>> executions;

  /**
   * @param references finds those that are not themselves trades
   */
  public TradeVersions(
      Function<TradeId, Optional<TradeView>> trades,
      Function<TradeId, Optional<TradeReference>> references,
      Function<Execution, List<TradeId>> executions) {
    this.trades = trades;
    this.references = references;
    this.executions = executions;
  }

  /** All versions that state an execution, in order of capture. */
  public List<Trade> of(Execution execution) {
    return executions.apply(execution).stream().map(id -> get(id).trade()).toList();
  }

  /**
   * What a new version has to claim on the ledger: its ExecID, its TradeID and its place among the
   * parts of its deal, as far as it has ids.
   */
  public List<ExecutionClaim> claimsOf(Trade trade) {
    return Stream.of(Kind.EXEC_ID, Kind.DEAL_ID, Kind.PARTS)
        .filter(kind -> kind.includes(trade))
        .map(kind -> kind.of(trade))
        .map(execution -> new ExecutionClaim(execution, executions.apply(execution).size()))
        .toList();
  }

  Optional<TradeView> find(TradeId version) {
    return trades.apply(version);
  }

  /** The message that has an id. */
  Optional<TradeReference> message(TradeId id) {
    return trades
        .apply(id)
        .map(view -> TradeReference.of(view.trade()))
        .or(() -> references.apply(id));
  }

  /** One version; fails with {@code trade_not_found}. */
  public TradeView get(TradeId version) {
    return trades
        .apply(version)
        .orElseThrow(
            () -> TradeRefusals.notFound("trade_id", version.toString(), "no trade has this id"));
  }

  /** The version that a replacement named, if the replacement ended without taking its place. */
  public Optional<TradeView> keptInsteadOf(TradeView replacement) {
    if (!replacement.state().isEnd()) {
      return Optional.empty();
    }
    return replacement
        .trade()
        .replaces()
        .flatMap(trades)
        .filter(old -> !old.change().successor().equals(Optional.of(replacement.id())));
  }

  /** The version that the bank stated last, even if it awaits the other bank's consent. */
  Trade latest(TradeId version) {
    TradeView standing = current(version);
    return standing.change().replacement().map(this::get).orElse(standing).trade();
  }

  /** The version that stands, or with which the trade ended. It is never a held replacement. */
  public TradeView current(TradeId version) {
    TradeView named = get(version);
    TradeView view = named.trade().replaces().map(this::get).orElse(named);
    for (int step = 0; view.change().successor().isPresent(); step++) {
      if (step > STEPS_MAX) {
        throw TradeError.REFERENCE_OUTDATED.field(
            "replaces",
            named.trade().label(),
            "the trade was replaced more than "
                + STEPS_MAX
                + " times since: name a later reference");
      }
      view = get(view.change().successor().orElseThrow());
    }
    return view;
  }
}
