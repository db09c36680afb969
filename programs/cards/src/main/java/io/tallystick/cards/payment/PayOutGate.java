package io.tallystick.cards.payment;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.ledger.Accounts;
import io.tallystick.cards.table.Catalogue;
import io.tallystick.cards.table.Member;
import io.tallystick.cards.window.Suspensions;
import io.tallystick.cards.window.WindowDebts;
import io.tallystick.client.Balances;
import io.tallystick.program.cli.Money;
import io.tallystick.program.ledger.Ledger;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * Decides whether a member may be paid. Nothing is paid, in any currency, to a member that is
 * suspended, has a debt, or lacks the funds for an overdue net. It only reads. Not thread-safe.
 */
public final class PayOutGate {
  /** Code of a pay-out that would take funds which a closed window needs. */
  public static final String WINDOW_UNFUNDED = "window_unfunded";

  private static final String SUSPENDED = "member_suspended";
  private static final String OVERDUE = "member_overdue";
  private static final String OWES = "member_owes";

  /** The codes of its refusals, which last until the member has paid or is reinstated. */
  public static final Set<String> CODES = Set.of(SUSPENDED, OVERDUE, OWES, WINDOW_UNFUNDED);

  private final Ledger ledger;
  private final Catalogue catalogue;
  private final WindowDebts windows;

  public PayOutGate(Ledger ledger) {
    this(ledger, new Catalogue(ledger));
  }

  /** For a server, which asks in every round while a pay-out waits, and keeps its parsed tables. */
  public PayOutGate(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.catalogue = catalogue;
    this.windows = new WindowDebts(ledger, catalogue);
  }

  /** Reads the standing of some members in all their currencies. */
  public Standing read(Collection<String> names) {
    List<WindowDebts.Debt> debts = windows.read();
    Map<String, Member> members = new HashMap<>();
    List<String> accounts = new ArrayList<>();
    for (Member member : catalogue.membersAsOf(Long.MAX_VALUE)) {
      if (names.contains(member.code())) {
        members.put(member.code(), member);
        for (String currency : member.currencies()) {
          accounts.add(Accounts.settlement(member.code(), currency));
          accounts.add(Accounts.debt(member.code(), currency));
        }
      }
    }
    return new Standing(
        members,
        debts,
        ledger.balances(accounts, Ledger.NOW),
        Suspensions.at(ledger, names, Ledger.NOW));
  }

  /** The debts, funds and suspensions of some members at one reading. Amounts are minor units. */
  public static final class Standing {
    private final Map<String, Member> members;
    private final List<WindowDebts.Debt> windows;
    private final Map<String, Balances> balances;
    private final Set<String> suspended;

    private Standing(
        Map<String, Member> members,
        List<WindowDebts.Debt> windows,
        Map<String, Balances> balances,
        Set<String> suspended) {
      this.members = members;
      this.windows = windows;
      this.balances = balances;
      this.suspended = suspended;
    }

    /** The balance of a member's settlement account. */
    public Balances funds(String member, String currency) {
      return balances.get(Accounts.settlement(member, currency));
    }

    /** What a member owes outside the windows. */
    public long debt(String member, String currency) {
      return -balances.get(Accounts.debt(member, currency)).net();
    }

    /** A member's net debits in closed windows that have not settled. */
    public long inWindows(String member, String currency) {
      return WindowDebts.sum(windows, member, currency, WindowDebts.Debt::debit);
    }

    /** The part of a member's position that is in those windows; negative if it owes. */
    long netted(String member, String currency) {
      return -WindowDebts.sum(windows, member, currency, WindowDebts.Debt::amount);
    }

    private long overdue(String member, String currency) {
      return WindowDebts.sum(windows, member, currency, WindowDebts.Debt::overdue);
    }

    /** Why a member is paid nothing; empty if it may be paid. */
    public Optional<TallystickException> refusal(String member) {
      for (String currency : members.get(member).currencies()) {
        if (debt(member, currency) > 0) {
          return unpaid(OWES, member + " owes %s %s", debt(member, currency), currency);
        }
        long missing = overdue(member, currency) - Math.max(0, funds(member, currency).available());
        if (missing > 0) {
          return unpaid(OVERDUE, member + " is overdue with %s %s", missing, currency);
        }
      }
      return suspended.contains(member)
          ? Optional.of(
              refused(
                  SUSPENDED, member + " is suspended: nothing is paid out until it is reinstated"))
          : Optional.empty();
    }

    private static Optional<TallystickException> unpaid(
        String code, String text, long amount, String currency) {
      return Optional.of(
          refused(
              code,
              text.formatted(Money.format(amount, currency), currency)
                  + ": nothing is paid out until it has paid that in"));
    }

    /**
     * Refuses a pay-out of funds that closed windows need.
     *
     * @param isAutomatic an operator may pay out the funds for nets that are not due yet
     */
    void requireFunded(CardPayments.Payment payment, boolean isAutomatic) {
      String member = payment.member();
      String currency = payment.currency();
      long owes = isAutomatic ? inWindows(member, currency) : overdue(member, currency);
      if (owes > 0 && funds(member, currency).available() - owes < payment.amount()) {
        throw refused(
            WINDOW_UNFUNDED,
            "%s owes %s %s in unsettled windows: the pay-out waits until it has paid that in"
                .formatted(member, Money.format(owes, currency), currency));
      }
    }
  }

  private static TallystickException refused(String code, String text) {
    return TallystickException.of(ErrorKind.UNPROCESSABLE, code, text);
  }
}
