package io.tallystick.fx.club.defaults;

import io.tallystick.fx.club.event.defaults.DateHeld;
import io.tallystick.fx.club.event.defaults.DebtBooked;
import io.tallystick.fx.club.event.defaults.ShareCollected;
import io.tallystick.fx.club.event.defaults.SharesDue;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.net.Nets;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.trades.book.TradeState;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.event.standing.FoundShort;
import io.tallystick.program.ledger.Movement;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;

/** What the close of a value date does about loss shares and short banks. Books nothing. */
final class CloseRules {
  private final DefaultContext desk;

  CloseRules(DefaultContext desk) {
    this.desk = desk;
  }

  /** Collects the loss shares that are due. What a member lacks becomes its debt. */
  Entries collection(LocalDate valueDate) {
    Entries entries = new Entries();
    List<Net> due =
        desk.book().sharesDue().stream()
            .filter(share -> !share.position().valueDate().isAfter(valueDate))
            .toList();
    if (due.isEmpty()) {
      return entries;
    }
    Positions positions = desk.balances().available();
    for (Net share : due) {
      String member = share.position().member();
      String currency = share.position().currency();
      long amount = -share.amount();
      long lacking = amount - Math.max(0, positions.of(member).balance(currency));
      positions.of(member).add(currency, -amount);
      if (lacking > 0) {
        entries.debt(member, currency, lacking, DebtBooked.Cause.UNPAID_SHARE);
      }
      String owed = Accounts.lossShare(member, currency);
      Movement paid = new Movement(Accounts.balance(member, currency), owed, amount, currency);
      entries.move(new ShareCollected(share.position().valueDate()), paid);
      entries.record(new SharesDue(share.position(), 0));
    }
    return entries;
  }

  /** The short positions that belong to a value date or to earlier ones. */
  List<Shortfall> shortfalls(LocalDate valueDate) {
    Positions positions = desk.balances().posted();
    List<String> banks =
        desk.members().stream()
            .filter(bank -> desk.isShort(positions, bank) && !isLeftToLater(bank, valueDate))
            .toList();
    List<Net> later = banks.isEmpty() ? List.of() : settledAfter(valueDate);
    List<Shortfall> shortfalls = new ArrayList<>();
    for (String bank : banks) {
      boolean keepsOpen =
          !desk.book().isSuspended(bank) && !keepsEarlierOpen(bank, valueDate, positions);
      for (String currency : desk.currencies()) {
        long amount = shortfall(positions, later, bank, currency);
        if (amount > 0) {
          shortfalls.add(new Shortfall(bank, currency, amount, keepsOpen));
        }
      }
    }
    return shortfalls;
  }

  /** A repeated close does not take on a bank that became short after later dates had begun. */
  private boolean isLeftToLater(String bank, LocalDate valueDate) {
    return desk.book().held().contains(valueDate)
        && !desk.book().shortDays(bank).contains(valueDate)
        && (desk.history().turns().open().higher(valueDate) != null
            || !desk.book().shortDays(bank).isEmpty());
  }

  private boolean keepsEarlierOpen(String bank, LocalDate valueDate, Positions positions) {
    return desk.book().shortDays(bank).headSet(valueDate).stream()
        .filter(desk.book().held()::contains)
        .map(this::settledAfter)
        .anyMatch(
            later ->
                desk.currencies().stream()
                    .anyMatch(currency -> shortfall(positions, later, bank, currency) > 0));
  }

  /** Net payments for later value dates are due at their own close. */
  private static long shortfall(
      Positions positions, List<Net> later, String bank, String currency) {
    long laterNet =
        later.stream()
            .filter(net -> isOf(net.position(), bank, currency))
            .mapToLong(Net::amount)
            .sum();
    return Math.min(0, laterNet) - positions.of(bank).balance(currency);
  }

  private static boolean isOf(Position position, String bank, String currency) {
    return position.member().equals(bank) && position.currency().equals(currency);
  }

  /** Net positions from the settled trades of later dates that are open. */
  private List<Net> settledAfter(LocalDate valueDate) {
    Set<LocalDate> dates = desk.history().turns().open().tailSet(valueDate, false);
    Nets nets = new Nets();
    if (!dates.isEmpty()) {
      desk.history()
          .book()
          .matched(EnumSet.of(TradeState.SETTLED))
          .flatMap(trade -> trade.sides().stream())
          .filter(side -> dates.contains(side.terms().valueDate()))
          .forEach(nets::add);
    }
    return nets.all();
  }

  /** Records what the book does not know yet. A suspended bank's short days are complete. */
  Entries record(LocalDate valueDate, List<Shortfall> shortfalls) {
    Entries entries = new Entries();
    shortfalls.stream()
        .map(Shortfall::bank)
        .distinct()
        .filter(
            bank ->
                !desk.book().isSuspended(bank) && !desk.book().shortDays(bank).contains(valueDate))
        .forEach(bank -> entries.record(new FoundShort(bank, valueDate)));
    if (shortfalls.stream().anyMatch(Shortfall::keepsOpen)
        && !desk.book().held().contains(valueDate)) {
      entries.record(new DateHeld(valueDate));
    }
    return entries;
  }
}
