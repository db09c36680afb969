package io.tallystick.fx.app.cli;

import io.tallystick.fx.formats.file.ShownTrades;
import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.approval.ImportApprovals;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.event.ImportRequested.Subject;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code trade amend}. */
@Command(
    description = {
      "Amend an unmatched trade to its counterpart's terms, once its bank has agreed.",
      "The trade is replaced by a new one, which can then match. A repeat has no effect."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/17 --like B/9"})
final class AmendCommand extends TradeCommands.Change {
  @Parameters(paramLabel = "OURS", description = "The trade that is wrong, such as ALPHA/17.")
  String ours;

  @Option(
      names = "--like",
      required = true,
      paramLabel = "THEIRS",
      description = "The unmatched trade with the agreed terms, such as BRAVO/9.")
  String theirs;

  @Mixin final RequestOptions waiting = new RequestOptions();

  @Override
  int run(Desk desk, DeskRules rules) {
    TradeView wrong = find(desk, ours);
    TradeView agreed = find(desk, theirs);
    if (!agreed.trade().counterparty().equals(wrong.trade().party())) {
      throw DeskError.TRADE_NOT_ALLEGED.error(
          "%s is a trade with %s: name one that is alleged to %s"
              .formatted(theirs, agreed.trade().counterparty(), wrong.trade().party()));
    }
    boolean isAffirmed = kind().isAffirmed(desk, wrong.trade());
    TradeMessage like = wrong.trade().amendmentLike(agreed.trade());
    TradeMessage amendment =
        isAffirmed
            ? TradeMessage.of(like.action(), like.reference(), like.replaces(), like.trade())
            : like;
    if (desk.find(amendment.id()).isEmpty()) {
      if (!isAffirmed) {
        requireUnmatched(wrong);
      }
      requireUnmatched(agreed);
      ShownTrades shown = new ShownTrades(rules);
      if (!new ImportApprovals(ledger())
          .admits(Subject.TRADE_CHANGE, () -> shown.amendment(wrong.trade(), amendment.trade()))) {
        return importWaits("the amendment", waiting);
      }
    }
    show(desk.apply(List.of(amendment)).get(0).view(), rules);
    return DONE;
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
}
