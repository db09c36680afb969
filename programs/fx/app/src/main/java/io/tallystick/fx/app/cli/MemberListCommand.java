package io.tallystick.fx.app.cli;

import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.load.Member;
import io.tallystick.program.cli.Listing;
import java.util.Map;
import picocli.CommandLine.Command;

/** {@code member list}. */
@Command(
    description =
        "List the banks, each with its state: active, or short or suspended as in default list. For their funds, see balance list. At a bank's own desk, the states are own, active and overdue.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class MemberListCommand extends DeskCommand {
  private record Answer(Listing<Member> members) {}

  @Override
  int run(Desk desk, DeskRules rules) {
    Map<String, String> states = kind().memberStates(desk);
    Listing<Member> members =
        Listing.of(rules.tables().members().values())
            .column("member", Member::id)
            .column("name", Member::name)
            .column("bic", Member::bic)
            .column("lei", Member::lei)
            .column("state", bank -> states.getOrDefault(bank.id(), "active"));
    printJson(new Answer(members));
    print(members.table());
    return DONE;
  }
}
