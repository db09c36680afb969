package io.tallystick.cards.app.console;

import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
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
 */
public record MemberPosition(
    Member member, String currency, long amount, Funds funds, Optional<Cap> cap) {
  /** The present positions of some members, by currency. */
  public static List<MemberPosition> read(
      WindowReads reads, Tables tables, Collection<Member> members) {
    List<MemberPosition> all = new ArrayList<>();
    for (var positions : reads.positions(members, Ledger.NOW).entrySet()) {
      String currency = positions.getKey();
      Map<String, Funds> funds = reads.funds(positions.getValue().keySet(), currency);
      for (String code : positions.getValue().keySet()) {
        long net = positions.getValue().get(code).net();
        Member member = tables.members().get(code);
        all.add(
            new MemberPosition(member, currency, net, funds.get(code), tables.cap(code, currency)));
      }
    }
    return all;
  }

  /** The highest alarm of its cap that it has reached, in percent; 0 for none. */
  public int alarm() {
    return cap.map(one -> one.alarm(amount)).orElse(0);
  }

  long used() {
    return Math.max(0, -amount);
  }
}
