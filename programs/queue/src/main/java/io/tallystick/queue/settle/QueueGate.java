package io.tallystick.queue.settle;

import io.tallystick.base.ErrorCode;
import io.tallystick.client.Balances;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.Event;
import io.tallystick.program.event.standing.FoundShort;
import io.tallystick.program.event.standing.OrderEnded;
import io.tallystick.program.event.standing.StandingChanged;
import io.tallystick.program.event.standing.StandingEvents;
import io.tallystick.program.event.standing.SuspensionOrdered;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Query;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KeptTransfers;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.payment.Entry;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/**
 * The banks whose money does not leave the queue, neither by a pay-out nor by their payments: those
 * that the currency desk has suspended or found overdue, and those with a debt at the desk or in
 * the queue. A desk of another participant has no effect, since the ledger does not return its
 * transfers.
 */
public final class QueueGate {
  private static final Pattern DEBT = Pattern.compile("(fx|queue)-owes:(.+):[^:]+");

  private final Ledger ledger;
  private final KeptTransfers records;

  /** Why a bank is stopped, with the code of its refusals. */
  public enum Reason {
    SUSPENDED(ProgramError.BANK_SUSPENDED, "is suspended at the currency desk"),
    OVERDUE(ProgramError.BANK_SHORT, "is short at the currency desk, and its pay-in is overdue"),
    OWES(ProgramError.MEMBER_OWES, "has a debt at the currency desk or in the queue");

    private final ErrorCode code;
    private final String text;

    Reason(ErrorCode code, String text) {
      this.code = code;
      this.text = text;
    }

    /** Follows the bank's name in a sentence. */
    public String text() {
      return text;
    }
  }

  public QueueGate(Ledger ledger) {
    this.ledger = ledger;
    this.records =
        new KeptTransfers(
            ledger,
            "queue-gate-1",
            Feed.ofCodes(QueueCode.OF_STANDING.stream().mapToInt(code -> code).toArray())
                .where(row -> isDebt(row) || StandingEvents.read(row).isPresent()));
  }

  /** By bank. */
  public Map<String, Reason> stopped() {
    List<Settled> rows = records.between(0, ledger.newestNs());
    Set<String> overdue = new HashSet<>();
    Set<String> suspended = new HashSet<>();
    // An approved suspension counts before the desk has carried it out.
    Set<String> approved = new HashSet<>();
    for (Event event : rows.stream().flatMap(row -> StandingEvents.read(row).stream()).toList()) {
      if (event instanceof FoundShort found) {
        overdue.add(found.bank());
      } else if (event instanceof SuspensionOrdered order) {
        approved.add(order.bank());
      } else if (event instanceof OrderEnded ended) {
        approved.remove(ended.order().bank());
      } else if (event instanceof StandingChanged changed) {
        String bank = changed.bank();
        switch (changed.standing()) {
          case OVERDUE -> overdue.add(bank);
          case CLEARED -> overdue.remove(bank);
          case SUSPENDED -> suspended.add(bank);
          case REINSTATED -> {
            suspended.remove(bank);
            overdue.remove(bank);
          }
        }
      }
    }
    Map<String, Reason> stopped = new TreeMap<>();
    debtors(ledger, rows.stream()).forEach(bank -> stopped.put(bank, Reason.OWES));
    overdue.forEach(bank -> stopped.put(bank, Reason.OVERDUE));
    suspended.addAll(approved);
    suspended.forEach(bank -> stopped.put(bank, Reason.SUSPENDED));
    return stopped;
  }

  /** Refuses a pay-out to a bank that is {@link #stopped}. */
  void requirePayable(String bank) {
    Reason reason = stopped().get(bank);
    if (reason != null) {
      throw reason.code.error(
          bank + ' ' + reason.text + ": it is paid nothing; see ./tallystick fx default list");
    }
  }

  /** The payments whose payers are not {@link #stopped}. Payments to such banks settle. */
  List<Entry> passing(List<Entry> due) {
    Set<String> stopped = due.isEmpty() ? Set.of() : stopped().keySet();
    return due.stream().filter(one -> !stopped.contains(one.payer())).toList();
  }

  /** The banks with a debt in the queue, for the gate of the desk. */
  public static Set<String> debtorsOfQueue(Ledger ledger) {
    return debtors(
        ledger,
        ledger.find(Query.of(Codes.QUARANTINE_DEBT)).stream()
            .filter(row -> row.movement().debit().startsWith("queue-")));
  }

  /** A bank's balances in the queue that exceed its debts there, in minor units by currency. */
  public static Map<String, Long> longBalances(Ledger ledger, String bank, Set<String> currencies) {
    Function<String, Stream<String>> accounts =
        currency ->
            Stream.of(QueueAccounts.paying(bank, currency), QueueAccounts.debt(bank, currency));
    Map<String, Balances> all =
        ledger.balances(currencies.stream().flatMap(accounts).toList(), Ledger.NOW);
    Map<String, Long> balances = new TreeMap<>();
    for (String currency : currencies) {
      balances.put(currency, accounts.apply(currency).map(all::get).mapToLong(Balances::net).sum());
    }
    balances.values().removeIf(amount -> amount <= 0);
    return balances;
  }

  /** A debt in the queue is set off against the balance in its currency. */
  private static Set<String> debtors(Ledger ledger, Stream<Settled> rows) {
    Map<List<String>, String> banks = new HashMap<>();
    for (Movement debt : rows.map(Settled::movement).toList()) {
      Matcher name = DEBT.matcher(debt.debit());
      if (name.matches()) {
        banks.put(
            name.group(1).equals("fx")
                ? List.of(debt.debit())
                : List.of(debt.debit(), QueueAccounts.paying(name.group(2), debt.ledger())),
            name.group(2));
      }
    }
    if (!banks.isEmpty()) {
      Map<String, Balances> all =
          ledger.balances(banks.keySet().stream().flatMap(List::stream).toList(), Ledger.NOW);
      banks
          .keySet()
          .removeIf(one -> one.stream().map(all::get).mapToLong(Balances::net).sum() >= 0);
    }
    return Set.copyOf(banks.values());
  }

  private static boolean isDebt(Settled row) {
    return DEBT.matcher(row.movement().debit()).matches();
  }
}
