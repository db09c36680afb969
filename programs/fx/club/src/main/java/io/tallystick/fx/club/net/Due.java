package io.tallystick.fx.club.net;

import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.program.currency.MinorUnits;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.ToLongBiFunction;

/**
 * The amount that a member has to pay in for a position.
 *
 * @param net minor units; positive to receive
 * @param amount minor units to pay in, 0 or more
 * @param headroom minor units that the member needs beyond its net payment, paid or not, since the
 *     trades settle in several chains. They are still its own afterwards
 */
public record Due(Position position, long net, long amount, long headroom) {
  /** A due without headroom. */
  public Due(Position position, long net, long amount) {
    this(position, net, amount, 0);
  }

  /** Minor units that the position takes of the member's balance. */
  public long needed() {
    return MinorUnits.add(Math.max(0, -net), headroom);
  }

  /**
   * The dues of all net positions: what a member's balance does not cover. Earlier value dates use
   * the balance first. Amounts to be received do not cover later dates, since they may be paid out
   * before.
   *
   * @param nets by member, currency and value date, in the order of {@link Nets#all}
   * @param balances a member's balance in a currency, negative if short
   * @param lows for positions that need headroom, the lowest running net after any chain
   */
  public static List<Due> of(
      List<Net> nets, ToLongBiFunction<String, String> balances, Map<Position, Long> lows) {
    List<Due> dues = new ArrayList<>(nets.size());
    Position before = null;
    long left = 0;
    for (Net net : nets) {
      Position position = net.position();
      if (beginsBalance(before, position)) {
        left = balances.applyAsLong(position.member(), position.currency());
      }
      long low = Math.min(net.amount(), lows.getOrDefault(position, net.amount()));
      long covered = MinorUnits.add(left, low);
      long headroom = Math.min(0, net.amount()) - Math.min(0, low);
      dues.add(new Due(position, net.amount(), Math.max(0, -covered), headroom));
      left = Math.max(0, Math.min(left, covered));
      before = position;
    }
    return dues;
  }

  /**
   * The running totals of each member's dues in a currency, with the part of its shared loss that
   * its balance does not cover as well.
   *
   * @param dues in the order of {@link #of}
   * @param losses minor units that a defaulter owes to the members that have shared its loss
   */
  public static SortedMap<Position, Long> totals(
      Collection<Due> dues,
      ToLongBiFunction<String, String> balances,
      ToLongBiFunction<String, String> losses) {
    SortedMap<Position, Long> totals = new TreeMap<>();
    Position before = null;
    long total = 0;
    long spare = 0;
    for (Due due : dues) {
      Position position = due.position;
      if (beginsBalance(before, position)) {
        total = 0;
        spare = Math.max(0, balances.applyAsLong(position.member(), position.currency()));
      }
      total = MinorUnits.add(total, due.amount);
      spare = Math.max(0, spare - due.needed());
      long loss = losses.applyAsLong(position.member(), position.currency());
      totals.put(position, MinorUnits.add(total, Math.max(0, loss - spare)));
      before = position;
    }
    return totals;
  }

  private static boolean beginsBalance(Position before, Position position) {
    return before == null
        || !before.member().equals(position.member())
        || !before.currency().equals(position.currency());
  }
}
