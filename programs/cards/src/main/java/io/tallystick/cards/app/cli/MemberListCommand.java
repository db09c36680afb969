package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.ledger.Ledger;
import java.util.Map;
import java.util.Set;
import picocli.CommandLine.Command;

/** {@code member list}. */
@Command(
    description =
        "List the members, each with its state: active, suspended or left. For their funds, see position list.",
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME}"})
final class MemberListCommand extends LedgerCommand {
  @Override
  protected int run(Ledger ledger) {
    Map<String, Member> members = new Catalogue(ledger).asOf(Long.MAX_VALUE).members();
    Set<String> suspended = Suspensions.at(ledger, members.keySet(), Ledger.NOW);
    print(
        Listing.of(members.values())
            .column("member", Member::code)
            .column("name", Member::name)
            .column("bic", Member::bic)
            .text("currencies", member -> String.join(" ", member.currencies()))
            .field("currencies", Member::currencies)
            .column("state", member -> state(member, suspended)));
    return DONE;
  }

  private static String state(Member member, Set<String> suspended) {
    if (member.left()) {
      return "left";
    }
    return suspended.contains(member.code()) ? "suspended" : "active";
  }
}
