package io.tallystick.fx.club.defaults;

import static io.tallystick.fx.club.defaults.DefaultContext.refused;

import io.tallystick.fx.club.defaults.book.DefaultBook;
import io.tallystick.fx.club.defaults.book.ProRata;
import io.tallystick.fx.club.defaults.book.ProRata.Stake;
import io.tallystick.fx.club.event.defaults.StakeChanged;
import io.tallystick.fx.club.net.Net;
import io.tallystick.fx.club.position.Positions;
import io.tallystick.fx.club.risk.Exposure;
import io.tallystick.fx.trades.error.DeskError;
import io.tallystick.nostro.error.BankError;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.Posting;
import io.tallystick.queue.settle.QueueGate;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Supplier;

/** Who is paid how much. The same rules bind automatic and manual pay-outs. */
public final class PayOutRules {

  private final DefaultContext desk;
  private final DefaultBook book;

  private final Supplier<Needs> needs;

  /** What members' unsettled trades require of their balances. */
  @FunctionalInterface
  public interface Needs {
    /** Minor units, for the value dates up to and including {@code through}. */
    long of(String member, String currency, LocalDate through);
  }

  /** The cash of one currency and its division. */
  private record Division(
      List<Stake> stakes, boolean isCovered, SortedMap<String, Long> shares, OwnFunds own) {}

  /** The cash by currency, and the positions that were read after it. */
  private record Funds(Map<String, Long> cash, Positions positions) {}

  PayOutRules(DefaultContext desk, Supplier<Needs> needs) {
    this.desk = desk;
    this.book = desk.book();

    this.needs = needs;
  }

  /** All long balances, by bank and currency. */
  public List<Payable> payable() {
    return payable(desk.currencies());
  }

  /** The long balances in some currencies. */
  public List<Payable> payable(Collection<String> currencies) {
    Funds funds = read(currencies);
    Positions positions = funds.positions;
    Set<String> owing = QueueGate.debtorsOfQueue(desk.ledger());
    Needs needed = needs.get();
    List<Payable> all = new ArrayList<>();
    for (String currency : currencies) {
      Division division = divide(currency, funds, needed);
      for (Stake stake : division.stakes) {
        String bank = stake.bank();
        long balance = positions.of(bank).balance(currency);
        long free = stake.balance() - stake.keptBack();
        long share = division.shares.get(bank);
        boolean waits = isSuspended(bank) || desk.isShort(positions, bank) || owing.contains(bank);
        if (balance > 0) {
          all.add(
              new Payable(
                  bank,
                  currency,
                  balance,
                  balance - free,
                  through(currency),
                  waits ? 0 : share,
                  free - share,
                  waits ? 0 : Math.min(share, stake.ownFree())));
        }
      }
    }
    all.sort(Comparator.comparing(Payable::bank));
    return all;
  }

  /**
   * Minor units by which the cash falls below the members' money, by currency. No member owes them:
   * the cause is a bank's charge or another debit that the network has to make good.
   */
  public SortedMap<String, Long> missing() {
    Funds funds = read(desk.currencies());
    SortedMap<String, Long> missing = new TreeMap<>();
    desk.currencies().forEach(currency -> missing.put(currency, missing(currency, funds)));
    missing.values().removeIf(amount -> amount <= 0);
    return missing;
  }

  /**
   * The parts of loss shares that their members' balances do not cover, as negative net positions.
   * The cash lacks them from the day of the sharing, although they are due later.
   */
  public List<Net> unfundedShares() {
    List<Net> shares = book.sharesDue();
    if (shares.isEmpty()) {
      return shares;
    }
    Positions positions = desk.balances().available();
    List<Net> unfunded = new ArrayList<>();
    for (Net share : shares) {
      Exposure member = positions.of(share.position().member());
      String currency = share.position().currency();
      long left = Math.max(0, member.balance(currency)) + share.amount();
      member.add(currency, share.amount());
      if (left < 0) {
        unfunded.add(new Net(share.position(), left));
      }
    }
    return unfunded;
  }

  private long missing(String currency, Funds funds) {
    return desk.members().stream()
            .mapToLong(
                bank -> funds.positions.of(bank).balance(currency) - book.shareDue(bank, currency))
            .sum()
        - funds.cash.get(currency);
  }

  /** The cash is read first, or a pay-in that arrives in between would be shared. */
  private Funds read(Collection<String> currencies) {
    Map<String, Long> cash = new TreeMap<>();
    currencies.forEach(currency -> cash.put(currency, desk.cash().applyAsLong(currency)));
    return new Funds(cash, desk.balances().available());
  }

  /**
   * Reserves each bank's share of the short currencies, so that later trades and pay-outs of other
   * banks do not reduce it while its order waits for approval.
   */
  public void allot() {
    desk.take(
        "allotment",
        () -> {
          Entries entries = new Entries();
          Funds funds = read(desk.currencies());
          List<String> lacking =
              desk.currencies().stream().filter(one -> isShortOf(one, funds)).toList();
          if (!lacking.isEmpty()) {
            Needs needed = needs.get();
            lacking.forEach(one -> allot(entries, divide(one, funds, needed), Map.of()));
          }
          return entries;
        });
  }

  /**
   * @param paid minor units that the same step pays out, by bank; they use a bank's own part first
   */
  private Entries allot(Entries entries, Division division, Map<String, Long> paid) {
    String currency = division.own.currency();
    for (Stake stake : division.stakes) {
      String bank = stake.bank();
      long unshared = Math.max(stake.ownFree(), paid.getOrDefault(bank, 0L));
      long share = Math.max(0, division.shares.get(bank) - unshared);
      if (share != book.amounts(StakeChanged.Kind.ALLOTTED, currency).getOrDefault(bank, 0L)) {
        entries.record(StakeChanged.allotted(bank, currency, share));
      }
    }
    division.own.record(entries, book);
    return entries;
  }

  /** Ends the allotments of currencies that are no longer short. */
  Entries release(Entries entries) {
    Set<String> currencies = book.allottedCurrencies();
    Funds funds = read(currencies);
    for (String currency : currencies) {
      if (!isShortOf(currency, funds)) {
        book.amounts(StakeChanged.Kind.ALLOTTED, currency)
            .keySet()
            .forEach(bank -> entries.record(StakeChanged.allotted(bank, currency, 0)));
        OwnFunds.none(currency).record(entries, book);
      }
    }
    return entries;
  }

  /** The gate of every pay-out: refuses one to a bank that is suspended or has an overdue debt. */
  public void requirePayable(String bank) {
    requirePayable(bank, desk.balances().available());
  }

  /** The same with positions that the caller has just read. */
  public void requirePayable(String bank, Positions positions) {
    if (isSuspended(bank)) {
      throw refused(
          ProgramError.BANK_SUSPENDED.code(),
          bank + " is suspended: it is paid nothing until reinstated");
    }
    if (!book.shortDays(bank).isEmpty() && desk.isShort(positions, bank)) {
      throw refused(
          ProgramError.BANK_SHORT.code(),
          "%s has been short since the close of %s: it is paid nothing until it has paid in"
              .formatted(bank, book.shortDays(bank).first()));
    }
    if (!new Arrears(desk).among(List.of(bank), positions).isEmpty()) {
      throw refused(
          ProgramError.BANK_SHORT.code(),
          bank
              + " is short, and its pay-in is overdue: it is paid nothing until it has paid in;"
              + " see ./tallystick fx default list");
    }
    if (QueueGate.debtorsOfQueue(desk.ledger()).contains(bank)) {
      throw refused(
          ProgramError.MEMBER_OWES.code(),
          bank + " has a debt in the payment queue: it is paid nothing until it has paid that in");
    }
  }

  /** Refuses a pay-out of funds that the bank needs up to the next settlement day. */
  public void requireFree(String bank, String currency, long amount) {
    LocalDate through = through(currency);
    long balance =
        desk.balances().available().of(bank).balance(currency) - book.shareDue(bank, currency);
    long free = Math.max(0, balance - needs.get().of(bank, currency, through));
    if (free < amount) {
      throw refused(
          DeskError.FUNDS_NEEDED.code(),
          "%s needs its balance for trades up to %s, and only %s is free"
              .formatted(bank, through, desk.text(currency, free)));
    }
  }

  /**
   * Refuses a pay-out above the bank's share of the cash.
   *
   * @param attempt of the pay-out's step, from 0
   * @return rows for that step, which reserve the other banks' shares of a short currency
   */
  public List<Posting> requireShare(String bank, String currency, long amount, int attempt) {
    Funds funds = read(List.of(currency));
    if (!isShortOf(currency, funds)) {
      return List.of();
    }
    long lossShare = book.shareDue(bank, currency);
    if (amount > funds.positions.of(bank).balance(currency) - lossShare) {
      throw refused(
          ProgramError.FUNDS_MISSING.code(),
          "%s of the balance of %s is kept back for its loss share: pay out less"
              .formatted(desk.text(currency, lossShare), bank));
    }
    Division division = divide(currency, funds, needs.get());
    long share = division.shares.get(bank);
    if (amount > share && !division.isCovered) {
      throw refused(
          BankError.NOSTRO_SHORT.code(),
          "the nostro account does not cover all long balances, and the share of %s is %s: pay out no more than that"
              .formatted(bank, desk.text(currency, share)));
    }
    return desk.rows(allot(new Entries(), division, Map.of(bank, amount)), attempt);
  }

  /** An approved suspension counts before a desk has carried it out. */
  private boolean isSuspended(String bank) {
    return book.isSuspended(bank)
        || book.approved().stream()
            .anyMatch(order -> order instanceof SuspensionOrdered && order.bank().equals(bank));
  }

  /** Whether money is missing. Any short position counts, since it may never be paid. */
  private boolean isShortOf(String currency, Funds funds) {
    return desk.members().stream().anyMatch(bank -> funds.positions.of(bank).balance(currency) < 0)
        || book.sharesDue().stream().anyMatch(due -> due.position().currency().equals(currency))
        || missing(currency, funds) > 0;
  }

  private Division divide(String currency, Funds funds, Needs needed) {
    OwnFunds own =
        isShortOf(currency, funds) ? OwnFunds.count(desk, currency) : OwnFunds.none(currency);
    LocalDate through = through(currency);
    List<Stake> stakes = new ArrayList<>();
    for (String bank : desk.members()) {
      // A loss share is set off at once: no funds have to back that part of a balance.
      long balance =
          Math.max(0, funds.positions.of(bank).balance(currency) - book.shareDue(bank, currency));
      stakes.add(
          new Stake(
              bank,
              balance,
              Math.min(balance, needed.of(bank, currency, through)),
              own.of(bank),
              book.amounts(StakeChanged.Kind.ALLOTTED, currency).getOrDefault(bank, 0L)
                  + own.refunded().getOrDefault(bank, 0L)));
    }
    long cash = funds.cash.get(currency);
    return new Division(stakes, ProRata.covers(cash, stakes), ProRata.payOuts(cash, stakes), own);
  }

  /**
   * The settlement day after today, even before today's close: a bank whose balance covers
   * tomorrow's trades has no dues, and will not pay in for them.
   */
  private LocalDate through(String currency) {
    LocalDate latest = desk.latestDay();
    LocalDate ended = desk.lastEnded().orElse(latest);
    LocalDate from = Collections.max(List.of(ended, desk.today().get()));
    return Collections.max(List.of(desk.nextSettlementDay(currency, from), latest));
  }
}
