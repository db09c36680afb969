package io.tallystick.fx.app.cli;

import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.bilateral.event.FixingName;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code fixing pay}. */
@Command(
    description = {
      "Order an open payable again, after its order was declined, rejected, returned or withdrawn.",
      "The order needs its approval, and stays within the counterparty's limit. A repeat writes a booked order's file again."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B/N260107-1 USD"})
final class FixingPayCommand extends DeskCommand {
  @Parameters(index = "0", paramLabel = "FIXING", description = "Such as B/N260107-1.")
  String fixing;

  @Parameters(index = "1", paramLabel = "CURRENCY", description = "Of the payable.")
  String currency;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(String outcome, Optional<String> order) {}

  @Override
  int run(Desk desk, DeskRules rules) throws IOException {
    PayableOrders payables = new PayableOrders(Desks.own(desk));
    if (!waiting.isAgain()) {
      payables.requireNotDeclined(FixingName.parse(fixing), currency.toUpperCase(Locale.ROOT));
    }
    PayOuts.Paid paid =
        payables.pay(
            FixingName.parse(fixing),
            currency.toUpperCase(Locale.ROOT),
            PayOutFolders.ofBank(place.bank()),
            who());
    printJson(new Answer(ProgramJson.code(paid.outcome()), paid.file().map(Path::toString)));
    print(sentence(paid.outcome(), "the payable is ordered"));
    paid.file().ifPresent(file -> print("payment order for the nostro bank: " + file));
    paid.remark().ifPresent(this::print);
    return waiting.exitCode(paid.outcome().isWaiting());
  }
}
