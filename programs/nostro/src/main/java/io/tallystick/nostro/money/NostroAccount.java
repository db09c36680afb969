package io.tallystick.nostro.money;

import io.tallystick.nostro.event.BankIds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;

/** A nostro account as one program keeps it in the ledger: its accounts, and money between them. */
public record NostroAccount(MemberMoney money, Nostro nostro) {
  private static final int CODE = 900;

  public Ledger ledger() {
    return money.ledger();
  }

  public BankIds ids() {
    return money.ids();
  }

  /** The nostro account as the bank sees it: its balance is that of the statements. */
  public String bank() {
    return bankPrefix(money) + nostro.name();
  }

  public static String bankPrefix(MemberMoney money) {
    return money.program() + "-bank:";
  }

  /** Names one of its projections, whose {@code kind} has the number of its feed. */
  public String projection(String kind) {
    return String.join("/", kind, money.program(), nostro.currency(), nostro.name());
  }

  /** Counterpart of {@link #bank}. */
  public String world() {
    return money.program() + "-world:" + nostro.name();
  }

  /** Suspense: money not yet attributed to a member. */
  public String suspense() {
    return money.program() + "-suspense:" + nostro.currency();
  }

  /** Credits that the bank has booked with a later value date. */
  public String forward() {
    return money.program() + "-forward:" + nostro.name();
  }

  /** The network's income and charges on a nostro account, unless the network is a member. */
  public AccountDraft network() {
    return withHistory(money.program() + "-network:" + nostro.name());
  }

  /** Negative by the cash that is in the sweep account. Opened with the first sweep. */
  public AccountDraft swept() {
    return withHistory(money.program() + "-swept:" + nostro.name());
  }

  /** Minor units that the bank has swept out and not back, at a time in nanoseconds since 1970. */
  public long sweptAt(long atNs) {
    String name = swept().name();
    return -ledger().balances(List.of(name), atNs).get(name).net();
  }

  /** Opens the accounts that any entry may use. */
  public void open() {
    AccountDraft world = new AccountDraft(world(), nostro.currency(), CODE, Set.of());
    ledger()
        .open(List.of(withHistory(bank()), world, withHistory(forward()), withHistory(suspense())));
  }

  /** An account in its currency that can be read for any time. */
  public AccountDraft withHistory(String name) {
    return new AccountDraft(name, nostro.currency(), CODE, Set.of("history"));
  }

  /** The transfers whose ids count from 0, up to the first that has not settled. */
  public List<Settled> findNumbered(IntFunction<Id> ids) {
    return IntStream.iterate(0, number -> number + 1)
        .mapToObj(number -> ledger().find(ids.apply(number)))
        .takeWhile(Optional::isPresent)
        .map(Optional::orElseThrow)
        .toList();
  }

  /** Minor units that enter an account from {@link #world}, or leave it if they are negative. */
  public Movement into(String account, long amount) {
    return between(world(), account, amount);
  }

  /** A negative amount moves the other way. */
  public Movement between(String from, String to, long amount) {
    Movement forward = new Movement(from, to, Math.abs(amount), nostro.currency());
    return amount < 0 ? forward.back() : forward;
  }
}
