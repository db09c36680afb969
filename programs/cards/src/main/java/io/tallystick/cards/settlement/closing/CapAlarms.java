package io.tallystick.cards.settlement.closing;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.client.Balances;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Raises one alarm each time a position reaches the next threshold of its member's cap. */
public final class CapAlarms {
  private final Ledger ledger;

  /** The last alarm of each account, in percent. */
  private final Map<String, Integer> raised = new HashMap<>();

  /**
   * A position that has reached a threshold of its cap.
   *
   * @param percent 50, 80 or 95
   * @param position minor units, negative
   */
  public record Alarm(Cap cap, int percent, long position) {
    public ErrorCode error() {
      return switch (percent) {
        case 50 -> CardError.CAP_50;
        case 80 -> CardError.CAP_80;
        case 95 -> CardError.CAP_95;
        default -> throw CommonError.INVARIANT_BROKEN.error("no threshold of " + percent + " %");
      };
    }

    @Override
    public String toString() {
      String currency = cap.currency();
      return "alarm: %s has reached %s %% of its cap: %s of %s %s"
          .formatted(
              cap.member(),
              percent,
              Money.format(position, currency),
              Money.format(cap.cap(), currency),
              currency);
    }
  }

  public CapAlarms(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Alarms raised since the last call. */
  public List<Alarm> risen(Tables tables) {
    Collection<Cap> caps = tables.caps();
    Map<String, Balances> positions =
        ledger.balances(caps.stream().map(CapAlarms::position).toList(), Ledger.NOW);
    List<Alarm> risen = new ArrayList<>();
    for (Cap cap : caps) {
      long position = positions.get(position(cap)).net();
      int percent = cap.alarm(position);
      Integer before = raised.put(position(cap), percent);
      if (percent > (before == null ? 0 : before)) {
        risen.add(new Alarm(cap, percent, position));
      }
    }
    return risen;
  }

  private static String position(Cap cap) {
    return Accounts.position(cap.member(), cap.currency());
  }
}
