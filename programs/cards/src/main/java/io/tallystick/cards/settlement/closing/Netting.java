package io.tallystick.cards.settlement.closing;

import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.cards.scheme.window.Nets;
import io.tallystick.client.Balances;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/**
 * The nets of a window and its gross amount.
 *
 * <p>A net is the position at the mark, less the unsettled nets of earlier windows. It equals the
 * change of the position between two marks, plus the nets of windows that ended in between: a
 * settlement has removed them from the position, and carried nets are settled with this window.
 *
 * @param nets by member
 * @param gross minor units of all transfers between members since the previous mark, plus the nets
 *     carried into this window
 */
public record Netting(Nets nets, long gross) {

  /**
   * A window that ended between two marks.
   *
   * @param nets its nets
   * @param end settled or carried
   */
  public record Ended(Nets nets, WindowState end) {}

  /**
   * Nets of a window.
   *
   * @param before positions at the mark before, by member; empty for the first window
   * @param now positions at the window's mark
   * @param ended windows of this currency that ended between the two
   */
  public static Netting of(
      Map<String, Balances> before, Map<String, Balances> now, List<Ended> ended) {
    Map<String, Long> nets = new TreeMap<>();
    long gross = 0;
    for (Map.Entry<String, Balances> position : now.entrySet()) {
      Balances earlier = before.getOrDefault(position.getKey(), Balances.ZERO);
      nets.put(position.getKey(), position.getValue().net() - earlier.net());
      gross += position.getValue().debitsPosted() - earlier.debitsPosted();
    }
    for (Ended window : ended) {
      window.nets().byMember().forEach((member, net) -> nets.merge(member, net, Long::sum));
      // A settlement debits the positions of the payees; carried nets are still unpaid.
      long moved = window.nets().toSettle();
      gross += window.end() == WindowState.SETTLED ? -moved : moved;
    }
    return new Netting(Nets.of(nets), gross);
  }
}
