package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.cards.scheme.window.Funds;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * A member in one currency, as pages and commands list it.
 *
 * @param amount minor units, negative if it owes
 * @param used minor units of its cap; 0 without one
 */
public record MemberPosition(
    Member member, String currency, long amount, Funds funds, Optional<Cap> cap, long used) {
  /** The present positions of some members, by currency. */
  public static List<MemberPosition> read(
      Ledger ledger, Tables tables, Collection<Member> members) {
    WindowReads reads = new WindowReads(ledger);
    Map<Cap, Exposure> exposures = Exposure.read(ledger, tables.caps().all(), Ledger.NOW);
    List<MemberPosition> all = new ArrayList<>();
    for (var positions : reads.positions(members, Ledger.NOW).entrySet()) {
      String currency = positions.getKey();
      Map<String, Funds> funds = reads.funds(positions.getValue().keySet(), currency);
      for (String code : positions.getValue().keySet()) {
        long net = positions.getValue().get(code).net();
        Member member = tables.members().get(code);
        Optional<Cap> cap = tables.caps().of(code, currency);
        long used = cap.map(one -> Math.max(0, exposures.get(one).total())).orElse(0L);
        all.add(new MemberPosition(member, currency, net, funds.get(code), cap, used));
      }
    }
    return all;
  }

  /** The highest alarm of its cap that it has reached, in percent; 0 for none. */
  public int alarm() {
    return cap.map(one -> one.alarm(used)).orElse(0);
  }
}
