package io.tallystick.cards.scheme.window;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.program.currency.Money;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * A member that cannot pay its net.
 *
 * @param member short name
 * @param owes minor units
 * @param has minor units that it can pay from its settlement account
 * @param onHold minor units on that account that other pending transfers hold
 * @param collateral minor units that could be drawn
 */
public record Shortfall(String member, long owes, long has, long onHold, long collateral) {
  /** Members that are short, by name. */
  public static List<Shortfall> of(Nets nets, Map<String, Funds> funds) {
    List<Shortfall> all = new ArrayList<>();
    nets.byMember()
        .forEach(
            (member, net) -> {
              Funds own = funds.getOrDefault(member, Funds.NONE);
              if (net < 0 && own.available() < -net) {
                all.add(of(member, -net, own));
              }
            });
    return all;
  }

  /**
   * Shortfalls that still require funds. With enough network cover, this is the network's own
   * shortfall.
   *
   * @param funds of the members and the network
   */
  public static List<Shortfall> unpaid(StateChange state, Nets nets, Map<String, Funds> funds) {
    List<Shortfall> shortfalls = of(nets, funds);
    if (!areCovered(state, shortfalls)) {
      return shortfalls;
    }
    long rest = toCover(shortfalls);
    Funds own = funds.getOrDefault(MemberName.NETWORK, Funds.NONE);
    // The window pays the network its own net first.
    long has = own.available() + nets.of(MemberName.NETWORK);
    // Collateral is drawn only for a member's own net.
    return has >= rest
        ? List.of()
        : List.of(
            new Shortfall(MemberName.NETWORK, rest, has, own.settlement().debitsPending(), 0));
  }

  /** Minor units that a cover of these shortfalls takes. The network cannot cover its own. */
  public static long toCover(List<Shortfall> shortfalls) {
    return shortfalls.stream()
        .filter(one -> !one.isOfNetwork())
        .mapToLong(Shortfall::missing)
        .sum();
  }

  /** Whether the network pays all these shortfalls of a window. It never pays a part of them. */
  public static boolean areCovered(StateChange state, List<Shortfall> shortfalls) {
    return state.covers(toCover(shortfalls))
        && shortfalls.stream().noneMatch(Shortfall::isOfNetwork);
  }

  private boolean isOfNetwork() {
    return member.equals(MemberName.NETWORK);
  }

  private static Shortfall of(String member, long owes, Funds own) {
    return new Shortfall(
        member,
        owes,
        own.available(),
        own.settlement().debitsPending(),
        own.collateral().available());
  }

  /** Missing amount, in minor units. */
  public long missing() {
    return owes - has;
  }

  /** Amount of a draw on collateral: at most the shortfall. */
  public long draw() {
    return Math.min(collateral, missing());
  }

  /** One line with the amount due, the available funds and the amount on hold. */
  public String text(String currency) {
    String hold =
        onHold == 0 ? "" : ", with another " + Money.format(onHold, currency) + " on hold";
    return "%s owes %s and has %s%s"
        .formatted(member, Money.format(owes, currency), Money.format(has, currency), hold);
  }
}
