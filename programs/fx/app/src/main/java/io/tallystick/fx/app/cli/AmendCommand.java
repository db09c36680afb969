package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.RequestOptions;
import java.util.Optional;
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
    Optional<TradeView> amended = changes(desk).amend(find(desk, ours), find(desk, theirs));
    if (amended.isEmpty()) {
      return changeWaits("the amendment");
    }
    show(amended.get(), rules);
    return DONE;
  }
}
