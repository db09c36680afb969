package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.console.DeskActions;
import io.tallystick.fx.app.kind.DeskKind;
import io.tallystick.fx.formats.file.ShownTrades;
import io.tallystick.fx.trades.book.TradeId;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.ImportRequested.Subject;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/**
 * An operator's amendments and cancellations of single trades, for their commands and for a server.
 * Each returns the trade, or nothing while it waits for approval. A repeat has no effect.
 */
record OperatorChanges(Desk desk, ImportApprovals approvals) {
  private static final String AMEND = "amend";

  /** Makes the change that an approved request has stored. */
  void makeApproved(List<String> arguments) {
    TradeView trade = stored(arguments.get(1));
    if (arguments.get(0).equals(AMEND)) {
      amend(trade, stored(arguments.get(2)));
    } else if (trade.state().isEnd() && trade.state() != TradeState.CANCELLED) {
      throw ProgramError.APPROVAL_OUTDATED.error("the trade is " + ProgramJson.code(trade.state()));
    } else {
      cancel(trade);
    }
  }

  private TradeView stored(String id) {
    return desk.find(TradeId.ofLabel(id))
        .orElseThrow(() -> DeskError.TRADE_NOT_FOUND.error("there is no trade " + id));
  }

  /** Gives an unmatched trade the terms of its counterpart. */
  Optional<TradeView> amend(TradeView wrong, TradeView agreed) {
    if (!agreed.trade().counterparty().equals(wrong.trade().party())) {
      throw DeskError.TRADE_NOT_ALLEGED.error(
          "%s is a trade with %s: name one that is alleged to %s"
              .formatted(
                  agreed.trade().label(), agreed.trade().counterparty(), wrong.trade().party()));
    }
    boolean isAffirmed = DeskKind.of(desk.rules()).isAffirmed(desk, wrong.trade());
    TradeMessage like = wrong.trade().amendmentLike(agreed.trade());
    TradeMessage amendment =
        isAffirmed
            ? TradeMessage.of(like.action(), like.reference(), like.replaces(), like.trade())
            : like;
    Supplier<TradeView> change = () -> desk.apply(List.of(amendment)).get(0).view();
    if (desk.find(amendment.id()).isPresent()) {
      return Optional.of(change.get());
    }
    if (!isAffirmed) {
      requireUnmatched(wrong);
    }
    requireUnmatched(agreed);
    return approvals.change(
        Subject.TRADE_CHANGE,
        () -> new ShownTrades(desk.rules()).amendment(wrong.trade(), amendment.trade()),
        List.of(AMEND, wrong.trade().id().toString(), agreed.trade().id().toString()),
        change);
  }

  private static void requireUnmatched(TradeView view) {
    if (view.state() != TradeState.ALLEGED) {
      throw DeskError.TRADE_NOT_ALLEGED.error(
          view.trade().label()
              + " is "
              + ProgramJson.code(view.state())
              + ": name two unmatched trades");
    }
  }

  Optional<TradeView> cancel(TradeView before) {
    TradeId id = before.trade().id();
    if (before.state().isEnd()) {
      return Optional.of(desk.cancel(id));
    }
    return approvals.change(
        Subject.TRADE_CHANGE,
        () -> new ShownTrades(desk.rules()).cancellation(before),
        List.of(DeskActions.CANCEL, id.toString()),
        () -> desk.cancel(id));
  }
}
