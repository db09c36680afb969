package io.tallystick.cards.settlement.closing;

import io.tallystick.base.CommonError;
import io.tallystick.base.ErrorCode;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.cards.scheme.window.Exposure;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Raises one alarm each time a member's exposure reaches the next threshold of its cap. */
public final class CapAlarms {
  private final Ledger ledger;

  /** The last alarm of each position, in percent. */
  private final Map<String, Integer> raised = new HashMap<>();

  /**
   * An exposure that has reached a threshold of its cap.
   *
   * @param percent 50, 80 or 95
   * @param position minor units, negative if the member owes
   */
  public record Alarm(Cap cap, int percent, long position, long exposure) {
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
      return "alarm: %s has reached %s %% of its limit: %s of %s %s"
          .formatted(
              cap.member(),
              percent,
              Money.format(exposure, currency),
              Money.format(cap.stopAt(), currency),
              currency);
    }
  }

  public CapAlarms(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Alarms raised since the last call. */
  public List<Alarm> risen(Tables tables) {
    List<Cap> caps = tables.caps().all();
    Map<Cap, Exposure> exposures = Exposure.read(ledger, caps, Ledger.NOW);
    List<Alarm> risen = new ArrayList<>();
    for (Cap cap : caps) {
      Exposure exposure = exposures.get(cap);
      int percent = cap.alarm(exposure.total());
      Integer before = raised.put(position(cap), percent);
      if (percent > (before == null ? 0 : before)) {
        risen.add(new Alarm(cap, percent, exposure.position(), exposure.total()));
      }
    }
    return risen;
  }

  private static String position(Cap cap) {
    return Accounts.position(cap.member(), cap.currency());
  }
}
