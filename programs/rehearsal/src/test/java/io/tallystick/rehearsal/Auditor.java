package io.tallystick.rehearsal;

import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import io.tallystick.rehearsal.DeskMembers.Trade;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.function.Consumer;

/**
 * Reads every transfer once, and judges pay-outs, loss shares and write-offs as they are booked.
 */
final class Auditor {
  private final World world;
  private final SettlementBank bank;
  private final DeskMembers desk;
  private final Map<String, Long> balances = new HashMap<>();
  private final Map<String, StateChange> heldWindows = new TreeMap<>();
  private final Set<String> suspendedBanks = new TreeSet<>();

  /** By defaulter: the banks that have been suspended at the same time, including itself. */
  private final Map<String, Set<String>> suspendedWith = new HashMap<>();

  private final Set<String> reinstatedBanks = new TreeSet<>();

  /** Desk accounts that have been short without a break since a close. */
  private final Set<String> shortSinceClose = new HashSet<>();

  private final Map<Loss, Claim> claims = new HashMap<>();
  private final Map<Loss, Long> newShares = new LinkedHashMap<>();
  private final Map<String, Long> gains = new HashMap<>();
  private final Map<String, Long> credited = new HashMap<>();
  private final Set<String> manualPayIns = new HashSet<>();
  private final Set<String> mayKeepBalances = new HashSet<>();
  private final Map<String, ProviderFunds> providerFunds = new TreeMap<>();
  private final ValueDateOrder valueDates = new ValueDateOrder();
  private Consumer<Settled> readers = this::read;
  private int covers;
  private long readToNs;

  /** A member's part in a defaulter's debt. */
  private record Loss(String defaulter, String currency, String member) {}

  private record Claim(long share, long writtenOff) {}

  Auditor(World world, SettlementBank bank, DeskMembers desk) {
    this.world = world;
    this.bank = bank;
    this.desk = desk;
    Program.FX.currencies.forEach(
        currency -> providerFunds.put(currency, new ProviderFunds(bank.account(currency))));
  }

  /** Credits less debits, without holds. */
  long balance(String kind, String member, String currency) {
    return balances.getOrDefault(kind + ':' + member + ':' + currency, 0L);
  }

  /** A bank's balance at the desk, without its short limit. */
  long deskBalance(String member, String currency) {
    return balance("fx", member, currency) + balance("line", member, currency);
  }

  /** What write-offs have spared a member in a currency; negative for what they have cost it. */
  long gain(String member, String currency) {
    return gains.getOrDefault(member + currency, 0L);
  }

  /** What a member was credited with for payments, less reversals and pay-outs. */
  long credited(String member, String currency) {
    return credited.getOrDefault(member + currency, 0L);
  }

  int covers() {
    return covers;
  }

  boolean isRecorded(BankEntry payment) {
    return manualPayIns.contains(payment.name());
  }

  boolean isEveryBankSuspended() {
    return suspendedBanks.containsAll(Scheme.BANKS);
  }

  boolean isSuspendedAtDesk(String member) {
    return suspendedBanks.contains(member);
  }

  boolean isSuspendedFromCards(String member) {
    return balances.getOrDefault("suspended:" + member, 0L) != 0;
  }

  /** The clerk has asked to leave a defaulter its long balances. */
  void allowToKeepBalances(String member) {
    mayKeepBalances.add(member);
  }

  /** The accounts that are not at zero. */
  Map<String, Long> balances() {
    Map<String, Long> open = new TreeMap<>(balances);
    open.values().removeIf(balance -> balance == 0);
    return open;
  }

  /** Adds a reader of every transfer. */
  void share(Consumer<Settled> reader) {
    readers = readers.andThen(reader);
  }

  void observe() {
    long toNs = world.ledger.newestNs();
    world.ledger.transfers(readToNs + 1, toNs, readers);
    readToNs = toNs;
    judgeShares();
    providerFunds.values().forEach(ProviderFunds::judgeOrders);
  }

  /** Call it at the time of the desk's close. */
  void noteClose() {
    for (String member : Scheme.BANKS) {
      Program.FX.currencies.stream()
          .filter(currency -> deskBalance(member, currency) < 0)
          .forEach(currency -> shortSinceClose.add("fx:" + member + ':' + currency));
    }
  }

  private void read(Settled transfer) {
    Movement money = transfer.movement();
    int code = transfer.code();
    String[] note = transfer.note().split(" ", -1);
    if (code == Codes.QUEUE_PAID || Accounts.isPayOut(transfer)) {
      judgePayOut(transfer);
    }
    if (code != Codes.CARD_HOLD) {
      balances.merge(money.debit(), -money.amount(), Long::sum);
      balances.merge(money.credit(), money.amount(), Long::sum);
    }
    noteCredit(money.debit(), money.credit(), money.amount());
    noteCredit(money.credit(), money.debit(), -money.amount());
    shortSinceClose.removeIf(
        account -> deskBalance(Accounts.member(account), Accounts.currency(account)) >= 0);
    String currency = money.ledger();
    if (providerFunds.containsKey(currency)) {
      providerFunds
          .get(currency)
          .read(transfer, deskBalance(Scheme.PROVIDER, currency), isAnyBankShortOf(currency));
    }
    if (code == Codes.FX_DEFAULT_RECORD) {
      readDefault(transfer, note);
    } else if (code == Codes.FX_TURN) {
      valueDates.read(transfer);
    } else if (code == Codes.CARD_WINDOW_STATE) {
      StateChange change = StateChange.of(transfer);
      heldWindows.compute(
          change.currency() + change.window(),
          (key, before) -> change.state() == WindowState.HELD ? change : null);
    } else if (code == Codes.CARD_COLLATERAL_DRAWN && money.amount() > 0) {
      transferDrawn(transfer, money.amount());
    } else if (code == Codes.BANK_DEBT && money.amount() > 0 && money.debit().startsWith("col:")) {
      transferDrawn(transfer, money.amount());
    } else if (code == Codes.BANK_DEBT && money.amount() > 0 && money.credit().startsWith("col:")) {
      transferDrawn(transfer, -money.amount());
    } else if (code == Codes.FX_COVER) {
      covers++;
    } else if (code == Codes.CARD_WRITE_OFF && money.credit().startsWith("cards-owes:")) {
      writeOff(Accounts.member(money.credit()), Scheme.NETWORK, money.ledger(), money.amount());
    } else if (note[0].equals("pay-in") && money.debit().startsWith("ext:")) {
      manualPayIns.add(note[1]);
    }
  }

  /** The guide asks the operator for this transfer from the collateral account. */
  private void transferDrawn(Settled draw, long signed) {
    String reference = "draw-" + draw.data().data64();
    bank.collateral().bookDraw(-signed, reference);
    bank.account(draw.movement().ledger()).bookDraw(signed, reference);
  }

  private boolean isAnyBankShortOf(String currency) {
    return Scheme.MEMBERS.stream()
        .anyMatch(
            member -> deskBalance(member, currency) + balance("fx-owes", member, currency) < 0);
  }

  private void noteCredit(String from, String to, long amount) {
    if (amount != 0 && Accounts.isPayIn(from, to)) {
      credited.merge(Accounts.member(to) + Accounts.currency(to), amount, Long::sum);
    }
  }

  private void judgePayOut(Settled transfer) {
    Movement money = transfer.movement();
    String member = Accounts.member(money.debit());
    Optional<String> bar =
        transfer.code() == Codes.CARD_PAY_OUT ? barAtCards(member) : barAtDesk(member);
    Check.NO_DEFAULTER_IS_PAID.that(
        bar.isEmpty(),
        "%s pays %s to %s, although %s %s",
        money.debit(),
        Scheme.decimal(money.amount()),
        money.credit(),
        member,
        bar.orElse(""));
  }

  /** Why the card network must pay a member nothing. */
  Optional<String> barAtCards(String member) {
    if (isSuspendedFromCards(member)) {
      return Optional.of("is suspended");
    }
    // The same funds cannot pay two windows.
    Map<String, Long> overdue = new HashMap<>();
    for (StateChange held : heldWindows.values()) {
      long owes = overdue.merge(held.currency(), notified(member, held), Long::sum);
      if (owes > balance("set", member, held.currency())) {
        return Optional.of(
            "lacks the funds for window " + held.window() + " in " + held.currency());
      }
    }
    return debt(Program.CARDS, member);
  }

  /** The minor units of a member's funding notice for a window; 0 without one. */
  long notified(String member, StateChange window) {
    String notice =
        "out/%1$s/%1$s-%2$s-%3$d.funding.csv".formatted(member, window.currency(), window.window());
    return World.rows(world.path(Program.CARDS, notice)).stream()
        .mapToLong(row -> Scheme.minorUnits(row.get("amount")))
        .sum();
  }

  /** Why the desk must pay a bank nothing. */
  Optional<String> barAtDesk(String member) {
    if (suspendedBanks.contains(member)) {
      return Optional.of("is suspended");
    }
    return Program.FX.currencies.stream()
        .filter(currency -> shortSinceClose.contains("fx:" + member + ':' + currency))
        .map(currency -> "has been short of " + currency + " since a close")
        .findFirst()
        .or(() -> debt(Program.FX, member));
  }

  private Optional<String> debt(Program program, String member) {
    return program.currencies.stream()
        .filter(currency -> balance(program.word() + "-owes", member, currency) < 0)
        .map(currency -> "has a debt in " + currency)
        .findFirst();
  }

  /** The desk's records state totals since the suspension. */
  private void readDefault(Settled transfer, String[] note) {
    switch (note[0]) {
      case "suspended" -> {
        suspendedBanks.add(note[1]);
        suspendedWith.put(note[1], new HashSet<>());
        suspendedBanks.forEach(one -> suspendedWith.get(one).addAll(suspendedBanks));
      }
      case "reinstated" -> {
        suspendedBanks.remove(note[1]);
        reinstatedBanks.add(note[1]);
        claims.keySet().removeIf(loss -> loss.defaulter.equals(note[1]));
      }
      case "due" -> {
        if (note[1].equals(Scheme.PROVIDER)) {
          providerFunds
              .get(note[2])
              .noteShare(
                  transfer.time(), note[3], Long.parseLong(note[4]), deskBalance(note[1], note[2]));
        }
      }
      case "claim" -> {
        Loss loss = new Loss(note[1], note[2], note[3]);
        Claim now = new Claim(Long.parseLong(note[4]), Long.parseLong(note[6]));
        Claim before = claims.getOrDefault(loss, new Claim(0, 0));
        claims.put(loss, now);
        if (now.share > before.share) {
          newShares.merge(loss, now.share - before.share, Long::sum);
        }
        if (now.writtenOff > before.writtenOff) {
          judgeWriteOff(loss.defaulter);
          writeOff(loss.defaulter, loss.member, loss.currency, now.writtenOff - before.writtenOff);
        }
      }
      default -> {}
    }
  }

  private void writeOff(String debtor, String creditor, String currency, long amount) {
    gains.merge(debtor + currency, amount, Long::sum);
    gains.merge(creditor + currency, -amount, Long::sum);
  }

  private void judgeWriteOff(String defaulter) {
    for (String currency : Program.FX.currencies) {
      // Its debts and uncollected loss shares in the same currency offset its balance.
      long unsold =
          deskBalance(defaulter, currency)
              + balance("fx-share", defaulter, currency)
              + balance("fx-owes", defaulter, currency);
      Check.NO_BYSTANDER_LOSES.that(
          unsold <= 0 || mayKeepBalances.contains(defaulter),
          "the debt of %s is written off, and it keeps %s %s",
          defaulter,
          currency,
          Scheme.decimal(unsold));
      long queued =
          balance("pay", defaulter, currency) + balance("queue-owes", defaulter, currency);
      Check.NO_BYSTANDER_LOSES.that(
          queued <= 0 || mayKeepBalances.contains(defaulter),
          "the debt of %s is written off, and it keeps %s %s in the queue",
          defaulter,
          currency,
          Scheme.decimal(queued));
    }
  }

  private void judgeShares() {
    if (newShares.isEmpty()) {
      return;
    }
    List<Trade> settled = desk.settled();
    newShares.forEach(
        (loss, share) -> {
          long total =
              newShares.entrySet().stream()
                  .filter(one -> one.getKey().defaulter.equals(loss.defaulter))
                  .filter(one -> one.getKey().currency.equals(loss.currency))
                  .mapToLong(Map.Entry::getValue)
                  .sum();
          judgeShare(loss, share, total, settled);
        });
    newShares.clear();
  }

  private void judgeShare(Loss loss, long share, long total, List<Trade> settled) {
    String what =
        "%s bears %s of the %s %s that %s owes"
            .formatted(
                loss.member,
                Scheme.decimal(share),
                loss.currency,
                Scheme.decimal(total),
                loss.defaulter);
    Set<String> exempt = suspendedWith.get(loss.defaulter);
    boolean hasDealt =
        settled.stream().anyMatch(trade -> trade.isBetween(loss.defaulter, loss.member));
    Check.NO_BYSTANDER_LOSES.that(
        hasDealt || share <= total / Math.max(1, Scheme.BANKS.size() - exempt.size()) + 1,
        "%s, more than an equal share, without a trade with it",
        what);
    for (Trade trade : settled) {
      String other = trade.buyer().equals(loss.defaulter) ? trade.seller() : trade.buyer();
      if (isUnpaid(trade, loss, settled) && !exempt.contains(other)) {
        Check.NO_BYSTANDER_LOSES.that(hasDealt, "%s, although %s is unpaid", what, trade);
        // The share of a small trade in a small loss may be rounded to 0.
        Check.NO_BYSTANDER_LOSES.that(
            total < 100_000
                || newShares.containsKey(new Loss(loss.defaulter, loss.currency, other)),
            "%s, and %s nothing, although %s is unpaid",
            what,
            other,
            trade);
      }
    }
  }

  /**
   * Whether a trade counts by any fair rule: the defaulter had to pay in it, and all its payments
   * that the bank has not reversed do not fund its trades up to that value date.
   */
  private boolean isUnpaid(Trade trade, Loss loss, List<Trade> settled) {
    String defaulter = loss.defaulter;
    if (trade.net(defaulter, loss.currency) >= 0 || reinstatedBanks.contains(defaulter)) {
      return false;
    }
    // A payment whose reversal the desk has not loaded is one for all that it knows.
    long paid =
        bank.account(loss.currency).entries.stream()
            .filter(entry -> entry.owner.equals(defaulter) && entry.amount() > 0)
            .filter(
                entry -> entry.opposite.filter(back -> back.loaded.isBefore(world.now())).isEmpty())
            .mapToLong(BankEntry::amount)
            .sum();
    long net =
        settled.stream()
            .mapToLong(
                one -> {
                  long amount = one.net(defaulter, loss.currency);
                  boolean isLater = valueDates.follows(one.valueDate(), trade.valueDate());
                  return isLater ? Math.max(0, amount) : amount;
                })
            .sum();
    return paid + net < 0;
  }
}
