package io.tallystick.cards.settlement.payment;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.ledger.Accounts;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.window.OpenWindows;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.client.Balances;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.register.DisputeReserves;
import io.tallystick.program.currency.Money;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Reserves;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Decides whether a member may be paid. Nothing is paid, in any currency, to a member that is
 * suspended, has a debt, has spent a disputed credit, or lacks the funds for an overdue net. It
 * only reads. Not thread-safe.
 */
public final class PayOutGate {

  /** The codes of its refusals, which last until the member has paid or is reinstated. */
  public static final Set<ErrorCode> CODES =
      Set.of(
          CardError.MEMBER_SUSPENDED,
          CardError.MEMBER_OVERDUE,
          ProgramError.MEMBER_OWES,
          BankError.CREDIT_DISPUTED,
          CardError.WINDOW_UNFUNDED);

  private final Ledger ledger;
  private final Catalogue catalogue;
  private final OpenWindows windows;

  public PayOutGate(Ledger ledger) {
    this(ledger, new Catalogue(ledger));
  }

  /** For a server, which asks in every round while a pay-out waits, and keeps its parsed tables. */
  public PayOutGate(Ledger ledger, Catalogue catalogue) {
    this.ledger = ledger;
    this.catalogue = catalogue;
    this.windows = new OpenWindows(ledger, catalogue);
  }

  /** Reads the standing of some members in all their currencies. */
  public Map<String, Standing> read(Collection<String> names) {
    Map<String, OpenWindows.Debt> debts = windows.debts();
    List<Member> members =
        catalogue.members().stream().filter(member -> names.contains(member.code())).toList();
    List<String> accounts = new ArrayList<>(Member.accounts(members, Accounts::debt));
    accounts.addAll(
        Reserves.CARDS.with(Member.accounts(members, Accounts::settlement, Accounts::collateral)));
    Map<String, Balances> balances = ledger.balances(accounts, Ledger.NOW);
    Set<String> suspended = Suspensions.at(ledger, names, Ledger.NOW);
    Map<String, Standing> standings = new HashMap<>();
    for (Member member : members) {
      String code = member.code();
      SortedMap<String, Dues> dues = new TreeMap<>();
      for (String currency : member.currencies()) {
        String funds = Accounts.settlement(code, currency);
        dues.put(
            currency,
            new Dues(
                Reserves.CARDS.asHold(balances, funds),
                -balances.get(Accounts.debt(code, currency)).net(),
                Reserves.CARDS.spent(balances, funds, 0)
                    + Reserves.CARDS.spent(balances, Accounts.collateral(code, currency), 0),
                debts.getOrDefault(Accounts.position(code, currency), OpenWindows.Debt.NONE)));
      }
      standings.put(code, new Standing(code, dues, suspended.contains(code)));
    }
    return standings;
  }

  public Standing read(String member) {
    return read(List.of(member)).get(member);
  }

  /**
   * What a member has and owes in one currency.
   *
   * @param funds the balance of its settlement account, with disputed credits on hold
   * @param debt minor units that it owes outside the windows
   * @param spent minor units of disputed credits that it no longer has
   */
  public record Dues(Balances funds, long debt, long spent, OpenWindows.Debt windows) {}

  /** A member at one reading. */
  public record Standing(String member, SortedMap<String, Dues> byCurrency, boolean isSuspended) {
    public Dues in(String currency) {
      return byCurrency.get(currency);
    }

    /** Why the member is paid nothing; empty if it may be paid. */
    public Optional<TallystickException> refusal() {
      for (String currency : byCurrency.keySet()) {
        Dues dues = in(currency);
        if (dues.debt() > 0) {
          return unpaid(ProgramError.MEMBER_OWES, " owes " + Money.named(dues.debt(), currency));
        }
        if (dues.spent() > 0) {
          return Optional.of(DisputeReserves.hasSpent(member, Money.named(dues.spent(), currency)));
        }
        long missing = dues.windows().overdue() - Math.max(0, dues.funds().available());
        if (missing > 0) {
          return unpaid(
              CardError.MEMBER_OVERDUE, " is overdue with " + Money.named(missing, currency));
        }
      }
      String text = member + " is suspended: nothing is paid out until it is reinstated";
      return isSuspended ? Optional.of(CardError.MEMBER_SUSPENDED.error(text)) : Optional.empty();
    }

    private Optional<TallystickException> unpaid(ErrorCode code, String text) {
      return Optional.of(
          code.error(member + text + ": nothing is paid out until it has paid that in"));
    }

    /**
     * Refuses a pay-out of funds that closed windows need.
     *
     * @param isAutomatic an operator may pay out the funds for nets that are not due yet
     */
    void requireFunded(Payment payment, boolean isAutomatic) {
      Dues dues = in(payment.currency());
      long owes = isAutomatic ? dues.windows().debits() : dues.windows().overdue();
      if (owes > 0 && dues.funds().available() - owes < payment.amount()) {
        throw CardError.WINDOW_UNFUNDED.error(
            "%s owes %s in unsettled windows: the pay-out waits until it has paid that in"
                .formatted(member, payment.text(owes)));
      }
    }
  }
}
