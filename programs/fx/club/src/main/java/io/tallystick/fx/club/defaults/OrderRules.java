package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Balances;
import io.tallystick.fx.club.defaults.book.ProRata;
import io.tallystick.fx.club.event.defaults.Claim;
import io.tallystick.fx.club.event.defaults.ClaimChanged;
import io.tallystick.fx.club.event.defaults.CoverOrdered;
import io.tallystick.fx.club.event.defaults.CoverPaid;
import io.tallystick.fx.club.event.defaults.DebtBooked;
import io.tallystick.fx.club.event.defaults.LossRecovered;
import io.tallystick.fx.club.event.defaults.LossSharingOrdered;
import io.tallystick.fx.club.event.defaults.ShareAllocated;
import io.tallystick.fx.club.event.defaults.SharesDue;
import io.tallystick.fx.club.event.defaults.WriteOffOrdered;
import io.tallystick.fx.club.net.Net.Position;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.club.risk.Room;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.fx.trades.ledger.Accounts;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.standing.DefaultOrder;
import io.tallystick.program.event.standing.FoundShort;
import io.tallystick.program.event.standing.StandingChanged;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Movement;
import java.math.BigDecimal;
import java.time.LocalDate;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Checks an order against the present balances, and derives its transfers. Books nothing. */
final class OrderRules {
  private final DefaultContext desk;
  private final LossShares shares;

  OrderRules(DefaultContext desk, LossShares shares) {
    this.desk = desk;
    this.shares = shares;
  }

  /** The transfers that carry out an order; throws its refusal. */
  Entries entries(DefaultOrder order) {
    if (order instanceof SuspensionOrdered) {
      return suspension(order.bank());
    }
    requireSuspended(order.bank());
    if (order instanceof CoverOrdered cover) {
      return cover(cover);
    }
    if (order instanceof WriteOffOrdered writeOff) {
      return writeOff(writeOff);
    }
    return order instanceof LossSharingOrdered loss ? loss(loss) : reinstatement(order.bank());
  }

  private void requireSuspended(String bank) {
    if (!desk.book().isSuspended(bank)) {
      throw refused(
          DeskError.BANK_NOT_SUSPENDED.code(),
          bank + " is not suspended: ./tallystick fx default list shows who is");
    }
  }

  /** The used part of each short limit becomes a debt, so that the limit can be withdrawn. */
  private Entries suspension(String bank) {
    if (desk.book().isSuspended(bank)) {
      throw refused(ProgramError.BANK_SUSPENDED.code(), bank + " is already suspended");
    }
    Positions positions = desk.balances().posted();
    Entries entries = new Entries().record(StandingChanged.suspended(bank));
    if (desk.isShort(positions, bank)) {
      desk.runningDays().forEach(day -> entries.record(new FoundShort(bank, day)));
    }
    Map<String, Balances> debts = desk.debts(bank);
    for (String currency : desk.currencies()) {
      long used =
          debts.get(Accounts.debt(bank, currency)).net() - positions.of(bank).balance(currency);
      if (used > 0) {
        entries.debt(bank, currency, used, DebtBooked.Cause.SUSPENSION);
      }
    }
    return entries;
  }

  private Entries reinstatement(String bank) {
    Positions positions = desk.balances().posted();
    List<String> owed =
        desk.currencies().stream()
            .filter(
                currency ->
                    desk.owed(positions, bank, currency) > 0
                        || desk.book().unrecovered(bank, currency) > 0)
            .map(currency -> desk.text(currency, desk.owed(positions, bank, currency)))
            .toList();
    if (!owed.isEmpty()) {
      throw refused(
          DeskError.DEBT_UNPAID.code(),
          "%s still owes %s: it has to pay that in first, unless the loss is shared and written off"
              .formatted(bank, String.join(" and ", owed)));
    }
    return new Entries().record(StandingChanged.reinstated(bank));
  }

  private Entries cover(CoverOrdered cover) {
    String bank = cover.bank();
    String missing = cover.currency();
    String sold = cover.boughtCurrency();
    Positions positions = desk.balances().available();
    long amount = desk.minor(cover.amount(), missing);
    long owed = desk.owed(desk.balances().posted(), bank, missing);
    if (amount > owed) {
      throw refused(
          DeskError.COVER_EXCEEDS_DEBT.code(),
          "%s owes %s: cover no more than that".formatted(bank, desk.text(missing, owed)));
    }
    BigDecimal has = desk.units(Math.max(0, positions.of(bank).balance(sold)), sold);
    if (cover.bought().compareTo(has) > 0) {
      throw refused(
          DeskError.COVER_EXCEEDS_BALANCE.code(),
          "%s has only %s %s, which is worth %s %s at this rate: cover no more than that"
              .formatted(
                  bank,
                  sold,
                  has.toPlainString(),
                  missing,
                  cover.quote().worth(sold, has, desk.scale(missing)).toPlainString()));
    }
    long bought = desk.minor(cover.bought(), sold);
    requireProvider(cover, positions, amount, bought);
    return new Entries()
        .move(new CoverPaid(cover), between(cover.provider(), bank, amount, missing))
        .move(new CoverPaid(cover), between(bank, cover.provider(), bought, sold));
  }

  private void requireProvider(CoverOrdered cover, Positions positions, long amount, long bought) {
    String provider = cover.provider();
    Exposure exposure = positions.of(provider);
    if (desk.book().defaulters().contains(provider)
        || !new Arrears(desk).among(List.of(provider), positions).isEmpty()) {
      throw refused(
          DeskError.PROVIDER_IN_DEFAULT.code(),
          provider + " is in default itself: name another bank");
    }
    long has = exposure.balance(cover.currency());
    if (has < amount) {
      throw refused(
          ProgramError.FUNDS_MISSING.code(),
          "%s has %s: it has to pay in the rest first"
              .formatted(provider, desk.text(cover.currency(), has)));
    }
    exposure.add(cover.currency(), -amount);
    exposure.add(cover.boughtCurrency(), bought);
    Optional<Room> failure = exposure.report().failure();
    if (failure.isPresent()) {
      throw refused(
          failure.get().test().code(),
          provider + " would fail this risk test: it has to pay in first, or cover less");
    }
  }

  private static Movement between(String payer, String payee, long amount, String currency) {
    return new Movement(
        Accounts.balance(payer, currency), Accounts.balance(payee, currency), amount, currency);
  }

  /** The defaulter's position is made good at once, from accounts that the shares then refill. */
  private Entries loss(LossSharingOrdered loss) {
    String bank = loss.bank();
    String currency = loss.currency();
    long debt = -desk.balances().posted().of(bank).balance(currency);
    if (debt <= 0) {
      throw refused(
          DeskError.NOTHING_OWED.code(),
          bank + " is not short of " + currency + ": there is no loss");
    }
    long amount = Math.min(debt, desk.minor(loss.amount(), currency));
    LocalDate dueOn = desk.nextSettlementDay(currency, desk.latestDay());
    Entries entries = new Entries();
    for (Map.Entry<String, Long> one : shares.approved(loss, amount).entrySet()) {
      String member = one.getKey();
      long share = one.getValue();
      AccountDraft account = Accounts.lossShareDraft(member, currency);
      Movement lent =
          new Movement(account.name(), Accounts.balance(bank, currency), share, currency);
      Position due = new Position(member, currency, dueOn);
      entries
          .opening(account)
          .move(new ShareAllocated(member, bank), lent)
          .record(new ClaimChanged(desk.book().claim(bank, currency, member).plus(share, 0)))
          .record(new SharesDue(due, desk.book().shareDue(due) + share));
    }
    return entries;
  }

  /** Moves no money: the members have borne their shares already. */
  private Entries writeOff(WriteOffOrdered order) {
    String bank = order.bank();
    String currency = order.currency();
    long open = desk.book().unrecovered(bank, currency);
    if (open == 0) {
      throw refused(
          DeskError.NOTHING_OWED.code(),
          "%s owes no shared loss in %s: only what fx default share-loss has shared can be written off"
              .formatted(bank, currency));
    }
    if (open > desk.minor(order.amount(), currency)) {
      throw refused(
          DeskError.LOSS_CHANGED.code(),
          "the shared loss has grown to %s: ask again".formatted(desk.text(currency, open)));
    }
    Unsold.of(desk, bank).requireLeftBy(order);
    Entries entries = new Entries();
    desk.book()
        .claims(bank, currency)
        .forEach(claim -> entries.record(new ClaimChanged(claim.writeOff())));
    return entries;
  }

  /** Whether an order could be carried out now. */
  boolean allows(Supplier<DefaultOrder> order) {
    try {
      entries(order.get());
      return true;
    } catch (TallystickException e) {
      if (e.kind() != ErrorKind.UNPROCESSABLE) {
        throw e;
      }
      return false;
    }
  }

  /** Returns a defaulter's long balances to those who shared its loss in that currency. */
  Entries recoveries(Positions positions) {
    Entries entries = new Entries();
    for (String bank : desk.defaulters()) {
      for (String currency : desk.currencies()) {
        long amount =
            Math.min(positions.of(bank).balance(currency), desk.book().unrecovered(bank, currency));
        if (amount > 0) {
          ProRata.recovery(amount, desk.book().claims(bank, currency))
              .forEach(
                  (member, part) ->
                      recover(entries, desk.book().claim(bank, currency, member), part));
        }
      }
    }
    return entries;
  }

  private static void recover(Entries entries, Claim claim, long amount) {
    Movement back = between(claim.defaulter(), claim.member(), amount, claim.currency());
    entries.move(new LossRecovered(claim.defaulter()), back);
    entries.record(new ClaimChanged(claim.plus(0, amount)));
  }
}
