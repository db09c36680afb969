package io.tallystick.cards.settlement.closing;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.settlement.CoveredInPositions;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.cards.scheme.window.Shortfall;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

/** The chain that settles one currency of a window, all or nothing. */
public final class Settlement {
  /** What becomes of a shortfall that the network covers. */
  public enum Cover {
    /** The network pays the member's position, and the member owes it outside the windows. */
    AS_DEBT,
    /** It stays in both positions, and so in the next nets. For a position that is full. */
    IN_POSITIONS
  }

  private Settlement() {}

  /**
   * The chain: the window's state, what debtors pay, what creditors are paid.
   *
   * @param settled the new state
   * @param nets of the window
   * @param covered shortfalls that the network covers; empty if there are none
   * @param attempt from 0; a refusal may have used up the ids of earlier ones
   */
  public static List<Posting> chain(
      StateChange settled, Nets nets, List<Shortfall> covered, Cover cover, Ids ids, int attempt) {
    Checks.that(settled.state() == WindowState.SETTLED, "a settlement brings the state SETTLED");
    Map<String, Long> missing =
        covered.stream().collect(Collectors.toMap(Shortfall::member, Shortfall::missing));
    List<Posting> rows = new ArrayList<>();
    rows.add(settled.posting(ids));
    nets.byMember()
        .forEach(
            (member, net) -> {
              long paid = net < 0 ? -net - missing.getOrDefault(member, 0L) : net;
              // A member without any funds has no transfer.
              if (paid > 0) {
                rows.add(leg(settled, member, net < 0, paid, ids, attempt));
              }
            });
    // Last, so that the network can use what this window pays it.
    if (cover == Cover.AS_DEBT) {
      covered.forEach(one -> rows.addAll(debt(settled, one, ids, attempt)));
    } else if (!covered.isEmpty()) {
      long amount = covered.stream().mapToLong(Shortfall::missing).sum();
      rows.add(new CoveredInPositions(amount, settled.currency()).posting(settled, ids, attempt));
    }
    return Ops.chain(rows);
  }

  private static Posting leg(
      StateChange settled, String member, boolean pays, long amount, Ids ids, int attempt) {
    Movement payment = payment(member, member, amount, settled.currency());
    Id id = ids.settlement(settled.window(), settled.currency(), settled.number(), member, attempt);
    return settled.row(id, Code.SETTLEMENT, pays ? payment : payment.back());
  }

  private static List<Posting> debt(StateChange settled, Shortfall one, Ids ids, int attempt) {
    String member = one.member();
    String currency = settled.currency();
    String key = settled.key() + '/' + member;
    Movement paid = payment(MemberName.NETWORK, member, one.missing(), currency);
    Movement owed =
        new Movement(
            Accounts.debt(member, currency),
            Accounts.covered(member, currency),
            one.missing(),
            currency);
    return List.of(
        settled.row(ids.of("covered/" + key, attempt), Code.COVERED_DEBT, paid),
        settled.row(ids.of("claim/" + key, attempt), Code.COVERED_DEBT, owed));
  }

  /** From the funds of a payer to the position of a debtor. */
  private static Movement payment(String payer, String debtor, long amount, String currency) {
    return new Movement(
        Accounts.settlement(payer, currency),
        Accounts.position(debtor, currency),
        amount,
        currency);
  }
}
