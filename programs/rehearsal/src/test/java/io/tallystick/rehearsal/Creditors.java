package io.tallystick.rehearsal;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowState;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.regex.Pattern;

/**
 * Checks {@link Check#PAYABLE_MONEY_MOVES}. It counts only what is payable by any fair rule, and
 * looks for it at the bank, in the approver's list and on the page <i>Now</i>. Amounts are in minor
 * units.
 */
final class Creditors {
  private static final Pattern ORDER =
      Pattern.compile(
          "\"pay\":\"(\\w+)\",\"amount\":\"([0-9.]+)\",\"currency\":\"(\\w+)\",\"reference\":\"([^\"]+)");
  private static final Pattern SHORTAGE_TASK =
      Pattern.compile("network has to pay in| owes | is short | is open in |open items");

  private final World world;
  private final Office office;
  private final SettlementBank bank;
  private final DeskMembers desk;
  private final Auditor auditor;

  /** Card nets that have settled or come back, less all that has left the member's funds since. */
  private final Map<Payee, Long> nets = new HashMap<>();

  private final Map<Payee, Long> booked = new HashMap<>();

  /** Orders such as {@code A/EUR/out-1-A}, whose requests may still wait, but pay nothing. */
  private final Set<String> withdrawn = new HashSet<>();

  /** The latest finding, once for each inspection in a row that has made it. */
  private final Map<Payee, List<String>> findings = new HashMap<>();

  /** Closed windows. A carried one stays until a window that closed after the carry has settled. */
  private final List<StateChange> unsettled = new ArrayList<>();

  private int lastClosed;
  private int carriedAfter;

  private record Payee(String member, String currency) {
    static Payee of(String account) {
      return new Payee(Accounts.member(account), Accounts.currency(account));
    }
  }

  Creditors(World world, Office office, SettlementBank bank, DeskMembers desk, Auditor auditor) {
    this.world = world;
    this.office = office;
    this.bank = bank;
    this.desk = desk;
    this.auditor = auditor;
  }

  void read(Settled transfer) {
    Movement money = transfer.movement();
    if (Accounts.isPayOut(transfer)) {
      booked.merge(Payee.of(money.credit()), money.amount(), Long::sum);
    }
    if (money.debit().startsWith("set:")) {
      nets.computeIfPresent(
          Payee.of(money.debit()), (any, net) -> Math.max(0, net - money.amount()));
    }
    boolean isNet =
        transfer.code() == Codes.CARD_SETTLEMENT
            || (transfer.code() == Codes.BANK_BACK && transfer.note().startsWith("pay-out out-"));
    if (isNet && money.credit().startsWith("set:")) {
      nets.merge(Payee.of(money.credit()), money.amount(), Long::sum);
    }
    if (transfer.code() == Codes.BANK_ORDER_WITHDRAWN) {
      withdrawn.add(transfer.note().split(" ", -1)[2]);
    }
    StateChange.read(transfer).ifPresent(this::follow);
  }

  private void follow(StateChange now) {
    boolean isSettled = now.state() == WindowState.SETTLED;
    unsettled.removeIf(
        one ->
            one.currency().equals(now.currency())
                && (one.window() == now.window()
                    || (isSettled
                        && one.state() == WindowState.CARRIED
                        && now.window() > carriedAfter)));
    lastClosed = Math.max(lastClosed, now.window());
    if (now.state() == WindowState.CARRIED) {
      carriedAfter = lastClosed;
    }
    if (!isSettled) {
      unsettled.add(now);
    }
  }

  /**
   * Call it after a complete round of the server, hours after the last call. A pay-out takes
   * several rounds, so a finding is a fault only if it stays, and lacks a task at the next two
   * inspections.
   */
  void inspect(Program program) {
    for (String member : Scheme.BANKS) {
      for (String currency : program.currencies) {
        Payee payee = new Payee(member, currency);
        List<String> seen = findings.computeIfAbsent(payee, any -> new ArrayList<>());
        List<String> found = finding(payee).stream().toList();
        seen.retainAll(found);
        seen.addAll(found);
        if (seen.size() > 1) {
          List<String> tasks = tasks(program, currency);
          if (explains(tasks, member)) {
            seen.clear();
          }
          Check.PAYABLE_MONEY_MOVES.that(
              seen.size() < 3,
              "%s is %s %s, without an order, a request or a task among %s",
              member,
              found.get(0),
              currency,
              tasks);
        }
      }
    }
  }

  private Optional<String> finding(Payee payee) {
    long unsent = booked.getOrDefault(payee, 0L) - ordered(payee);
    if (unsent > 0) {
      return Optional.of("debited with a pay-out of " + Scheme.decimal(unsent));
    }
    long net = payableNet(payee);
    long unpaid = net == 0 ? 0 : net - requested(payee);
    return unpaid > 0 ? Optional.of("owed a net of " + Scheme.decimal(unpaid)) : Optional.empty();
  }

  /** What a member owes in closed windows may be kept back, and so may its whole position. */
  private long payableNet(Payee payee) {
    long net = nets.getOrDefault(payee, 0L);
    if (net == 0 || auditor.barAtCards(payee.member).isPresent()) {
      return 0;
    }
    long owes = 0;
    for (StateChange window : unsettled) {
      long notified = auditor.notified(payee.member, window);
      if (notified > 0 && window.state() == WindowState.CARRIED) {
        // A carried net stays overdue.
        return 0;
      }
      owes += window.currency().equals(payee.currency) ? notified : 0;
    }
    return Math.max(0, net - Math.max(owes, -auditor.balance("pos", payee.member, payee.currency)));
  }

  private static boolean explains(List<String> tasks, String member) {
    Pattern reason =
        Pattern.compile(
            "(pay-out|paid out|order|withheld).*\\b%1$s\\b|^%1$s is short|^The bank lacks|^Open items hold|drawn collateral"
                .formatted(member));
    return tasks.stream().anyMatch(reason.asPredicate());
  }

  /**
   * Call it right after the desk's close, which requests all that is payable. A task about an
   * earlier close's request is no excuse. One about missing cash or an approved manual order is.
   */
  void inspectClose() {
    for (String member : Scheme.BANKS) {
      for (String currency : Program.FX.currencies) {
        long left =
            auditor.deskBalance(member, currency)
                + Math.min(0, auditor.balance("fx-share", member, currency))
                - desk.stillToPay(member, currency)
                - requested(new Payee(member, currency));
        if (left > 0 && auditor.barAtDesk(member).isEmpty()) {
          Pattern manual = Pattern.compile("order own-.* to " + member + " is approved");
          List<String> tasks = tasks(Program.FX, currency);
          Check.PAYABLE_MONEY_MOVES.that(
              tasks.stream().anyMatch(SHORTAGE_TASK.asPredicate().or(manual.asPredicate())),
              "the close leaves %s %s %s, without an order, a request or a task among %s",
              member,
              currency,
              Scheme.decimal(left),
              tasks);
        }
      }
    }
  }

  private long ordered(Payee payee) {
    return bank.orders()
        .filter(order -> payee.equals(new Payee(order.payee, order.currency)))
        .mapToLong(order -> order.amount)
        .sum();
  }

  private long requested(Payee payee) {
    return world.ledger.waiting().stream()
        .flatMap(request -> request.rows().stream())
        .filter(row -> row.code() == Codes.BANK_ORDER)
        .flatMap(row -> ORDER.matcher(row.note()).results())
        .filter(order -> payee.equals(new Payee(order.group(1), order.group(3))))
        .filter(
            order ->
                !withdrawn.contains(String.join("/", payee.member, payee.currency, order.group(4))))
        .mapToLong(order -> Scheme.minorUnits(order.group(2)))
        .sum();
  }

  /** The titles that name a currency. */
  private List<String> tasks(Program program, String currency) {
    JsonNode tasks = office.page(program, "now").tasks();
    return tasks.findValuesAsText("what").stream().filter(what -> what.contains(currency)).toList();
  }
}
