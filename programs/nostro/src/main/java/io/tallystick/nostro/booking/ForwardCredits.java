package io.tallystick.nostro.booking;

import io.tallystick.client.Balances;
import io.tallystick.nostro.event.entry.DayDecided;
import io.tallystick.nostro.match.Findings;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.register.DisputeReserves;
import io.tallystick.nostro.register.Registers;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * Books forward-dated credits once their value date begins in the time zone of their nostro
 * account. Several programs may do so at once, since each books under the account's next turn. An
 * account's books are read only if something is due. Not thread-safe.
 */
public final class ForwardCredits {
  private final InstantSource clock;

  /** By forward account, the last state in which nothing was due. */
  private final Map<String, Checked> checked = new HashMap<>();

  /** The time of the last decision about a booking day whose difference is booked. */
  private long decidedNs;

  /** The time of the newest transfer when the reserves were last updated. */
  private long reservedNs;

  private record Checked(LocalDate day, Balances balances) {}

  /**
   * A credit that has become available.
   *
   * @param amount minor units
   * @param what where it is booked
   */
  public record Credit(Nostro nostro, long amount, String what) {}

  public ForwardCredits(InstantSource clock) {
    this.clock = clock;
  }

  /**
   * Books what is due on all accounts, including the differences of decided booking days, and the
   * reserves for disputed credits. Costs three requests while the ledger is idle.
   */
  public List<Credit> bookDue(MemberMoney money, BankTables tables) {
    if (tables.nostros().isEmpty()) {
      return List.of();
    }
    bookDecisions(money, tables);
    List<NostroAccount> accounts =
        tables.nostros().stream().map(nostro -> new NostroAccount(money, nostro)).toList();
    Map<String, Balances> balances =
        money.ledger().balances(accounts.stream().map(NostroAccount::forward).toList(), Ledger.NOW);
    List<Credit> booked = new ArrayList<>();
    for (NostroAccount account : accounts) {
      Nostro nostro = account.nostro();
      String forward = account.forward();
      LocalDate today = LocalDate.ofInstant(clock.instant(), nostro.zone());
      Checked state = new Checked(today, balances.get(forward));
      if (state.balances().net() == 0 || state.equals(checked.get(forward))) {
        continue;
      }
      if (isDue(money.ledger(), forward, today)) {
        new NostroLoad(account, tables, today, purpose -> {})
            .releaseDue()
            .forEach(one -> booked.add(new Credit(nostro, one.amount(), Findings.describe(one))));
      } else {
        checked.put(forward, state);
      }
    }
    long newestNs = money.ledger().newestNs();
    if (newestNs != reservedNs) {
      DisputeReserves.update(money, tables);
      reservedNs = newestNs;
    }
    return booked;
  }

  private void bookDecisions(MemberMoney money, BankTables tables) {
    for (Settled last : money.ledger().latest(DayDecided.all(money.ids()), 1)) {
      for (Nostro nostro : tables.nostros()) {
        if (last.timestampNs() != decidedNs
            && Registers.query(money, registers -> registers.catchUp(nostro).books().hasDue())) {
          bookStored(new NostroAccount(money, nostro), tables);
        }
      }
      decidedNs = last.timestampNs();
    }
  }

  /** Books the lines that are due among an account's stored statements. */
  public void bookStored(NostroAccount account, BankTables tables) {
    LocalDate today = LocalDate.ofInstant(clock.instant(), account.nostro().zone());
    new NostroLoad(account, tables, today, purpose -> {}).statements(List.of());
  }

  private static boolean isDue(Ledger ledger, String forward, LocalDate today) {
    long atNs = ledger.newestNs();
    long balance = ledger.balances(List.of(forward), atNs).get(forward).net();
    DueSearch search = new DueSearch(forward, balance, today);
    ledger.history(forward, 0, row -> row.timestampNs() > atNs || search.wantsMore(row));
    return search.isDue;
  }

  /** Reads a forward account backwards, no further than to its oldest credit that still waits. */
  private static final class DueSearch {
    private final String forward;
    private final LocalDate today;

    /** By value day, what has left the account and is not yet traced to its arrival. */
    private final Map<Long, Long> released = new HashMap<>();

    private long unexplained;
    private boolean isDue;

    DueSearch(String forward, long balance, LocalDate today) {
      this.forward = forward;
      this.unexplained = balance;
      this.today = today;
    }

    boolean wantsMore(Settled row) {
      long day = row.data().data64();
      long amount = row.movement().amount();
      if (row.movement().debit().equals(forward)) {
        released.merge(day, amount, Long::sum);
        return true;
      }
      long gone = Math.min(amount, released.getOrDefault(day, 0L));
      released.merge(day, -gone, Long::sum);
      unexplained -= amount - gone;
      isDue |= amount > gone && day <= today.toEpochDay();
      return !isDue && unexplained > 0;
    }
  }
}
