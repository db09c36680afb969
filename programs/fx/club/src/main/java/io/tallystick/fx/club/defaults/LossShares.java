package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.fx.club.defaults.book.ProRata;
import io.tallystick.fx.club.event.defaults.LossSharingOrdered;
import io.tallystick.fx.club.event.defaults.SharesShown;
import io.tallystick.fx.trades.book.Trade;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.history.PastTrades;
import io.tallystick.program.ledger.Posting;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.EnumSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.IntStream;

/** Who bears how much of a defaulter's loss, in minor units. Books nothing. */
final class LossShares {
  private static final String DOLLAR = "USD";

  private final DefaultContext desk;
  private final PastTrades past;

  LossShares(DefaultContext desk, PastTrades past) {
    this.desk = desk;
    this.past = past;
  }

  /** Suspended banks take no share: theirs would come back as another loss, without end. */
  SortedMap<String, Long> of(String bank, long amount) {
    List<String> members =
        desk.members().stream().filter(one -> !desk.book().isSuspended(one)).toList();
    if (members.isEmpty()) {
      throw refused(
          DeskError.MEMBERS_MISSING.code(), "all members are suspended: reinstate one first");
    }
    Set<LocalDate> days = new TreeSet<>(desk.book().shortDays(bank));
    days.addAll(new UnfundedDates(desk, bank).shortDays());
    Map<String, BigDecimal> weights = new TreeMap<>();
    for (LocalDate day : days) {
      past.bookOf(day)
          .matched(EnumSet.of(TradeState.SETTLED))
          .flatMap(trade -> trade.sides().stream())
          .filter(side -> side.party().equals(bank) && side.terms().valueDate().equals(day))
          .forEach(side -> weights.merge(side.counterparty(), dollars(side), BigDecimal::add));
    }
    weights.keySet().retainAll(members);
    if (weights.isEmpty()) {
      members.forEach(member -> weights.put(member, BigDecimal.ONE));
    }
    return ProRata.split(amount, weights);
  }

  /** The dollar leg; without one, what the bank sold, at the present rate without a haircut. */
  private BigDecimal dollars(Trade side) {
    if (side.receivedCurrency().equals(DOLLAR)) {
      return desk.units(side.receivedAmount(), DOLLAR);
    }
    String sold = side.paidCurrency();
    return desk.units(side.paidAmount(), sold).multiply(desk.rate(sold).usdRate());
  }

  /** Rows of an order's request that show the second person each share. */
  List<Posting> shown(LossSharingOrdered loss) {
    String currency = loss.currency();
    SortedMap<String, BigDecimal> shares = new TreeMap<>();
    of(loss.bank(), desk.minor(loss.amount(), currency))
        .forEach((member, share) -> shares.put(member, desk.units(share, currency)));
    return new SharesShown(currency, shares).postings(loss);
  }

  /**
   * Divides an amount as an approved order has {@link #shown} it, so that no member bears more than
   * the second person saw. It is refused if the loss now falls on other members. An order without
   * such rows divides it as of now.
   */
  SortedMap<String, Long> approved(LossSharingOrdered loss, long amount) {
    Map<String, BigDecimal> weights = new TreeMap<>();
    IntStream.iterate(0, part -> part + 1)
        .mapToObj(part -> desk.ledger().find(SharesShown.id(loss, part)))
        .takeWhile(Optional::isPresent)
        .forEach(row -> weights.putAll(SharesShown.of(row.orElseThrow()).shares()));
    if (weights.isEmpty()) {
      return of(loss.bank(), amount);
    }
    Set<String> members = of(loss.bank(), desk.minor(loss.amount(), loss.currency())).keySet();
    if (!members.equals(weights.keySet())) {
      throw refused(
          DeskError.LOSS_CHANGED.code(),
          "the loss now falls on " + String.join(", ", members) + ": ask again");
    }
    return ProRata.split(amount, weights);
  }
}
