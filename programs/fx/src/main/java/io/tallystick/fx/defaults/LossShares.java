package io.tallystick.fx.defaults;

import static io.tallystick.fx.defaults.DefaultContext.refused;

import io.tallystick.client.UserData;
import io.tallystick.fx.defaults.book.Order;
import io.tallystick.fx.defaults.book.ProRata;
import io.tallystick.fx.history.PastTrades;
import io.tallystick.fx.ledger.Accounts;
import io.tallystick.fx.ledger.Code;
import io.tallystick.fx.ledger.Ids;
import io.tallystick.fx.trade.Trade;
import io.tallystick.fx.trade.TradeState;
import io.tallystick.program.ledger.NoteText;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.ArrayList;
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
record LossShares(DefaultContext desk, PastTrades past) {
  private static final String DOLLAR = "USD";

  /** Ends the first words of a {@link #shown} note, before the members and their amounts. */
  private static final String LIST = ":";

  /** Suspended banks take no share: theirs would come back as another loss, without end. */
  SortedMap<String, Long> of(String bank, long amount) {
    List<String> members =
        desk.members().stream().filter(one -> !desk.book().isSuspended(one)).toList();
    if (members.isEmpty()) {
      throw refused("members_missing", "all members are suspended: reinstate one first");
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
  List<Posting> shown(Order.ShareLoss loss) {
    String currency = loss.currency();
    List<String> shares = new ArrayList<>();
    of(loss.bank(), desk.minor(loss.amount(), currency))
        .forEach(
            (member, share) ->
                shares.add(member + ' ' + desk.units(share, currency).toPlainString()));
    List<Posting> rows = new ArrayList<>();
    for (String note : NoteText.ofWords("shares in " + currency + LIST, shares)) {
      rows.add(
          Posting.of(id(loss, rows.size()), Code.SHARES_SHOWN, Accounts.none())
              .with(new UserData(new Ids().digest(note), 0, 0))
              .with(note));
    }
    return rows;
  }

  /**
   * Divides an amount as an approved order has {@link #shown} it, so that no member bears more than
   * the second person saw. An order without such rows divides it as of now.
   */
  SortedMap<String, Long> approved(Order.ShareLoss loss, long amount) {
    Map<String, BigDecimal> weights = new TreeMap<>();
    IntStream.iterate(0, part -> part + 1)
        .mapToObj(part -> desk.ledger().find(id(loss, part)))
        .takeWhile(Optional::isPresent)
        .map(row -> row.orElseThrow().note().split(LIST + ' ', 2)[1].split(" "))
        .forEach(
            words -> {
              for (int at = 0; at < words.length; at += 2) {
                weights.put(words[at], new BigDecimal(words[at + 1]));
              }
            });
    for (String member : weights.keySet()) {
      if (desk.book().isSuspended(member) || !desk.members().contains(member)) {
        throw refused("loss_changed", member + " can no longer take a share: ask again");
      }
    }
    return weights.isEmpty() ? of(loss.bank(), amount) : ProRata.split(amount, weights);
  }

  private static Id id(Order loss, int part) {
    return new Ids().of("default/shares/" + part + '/' + loss.key());
  }
}
