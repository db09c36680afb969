package io.tallystick.nostro.register;

import io.tallystick.base.Checks;
import io.tallystick.nostro.event.entry.ForwardCreditMoved;
import io.tallystick.nostro.event.entry.MoneyMoved;
import io.tallystick.nostro.match.Place;
import io.tallystick.nostro.match.Placement;
import io.tallystick.nostro.money.DebtRules;
import io.tallystick.nostro.money.MemberEntry;
import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.Id;
import java.util.ArrayList;
import java.util.List;

/** The transfers that take a payment's money from one place to another. */
public final class MoneyRows {
  /** Sees every payment that reaches a member, now or on its value date. */
  public interface Guard {
    /** For a credit that cannot repeat a manual pay-in. */
    Guard NONE = (member, amount, row) -> List.of();

    /**
     * Returns rows to link with the credit.
     *
     * @param row the id of one of the credit's rows
     */
    public List<Posting> credit(String member, long amount, Id row);
  }

  private final NostroAccount account;
  private final DebtRules debts;
  private final Guard guard;

  public MoneyRows(NostroAccount account, DebtRules debts, Guard guard) {
    this.account = account;
    this.debts = debts;
    this.guard = guard;
  }

  /** The money of a payment that had no place before. */
  public List<Posting> place(long amount, Placement to, String key, String text) {
    return move(key, amount, Placement.HELD, to, key, text);
  }

  /**
   * A member that lacks what it must give is left with a debt, and one that receives money repays
   * its debt first. Orders move their own money. The money of a forward-dated placement is in the
   * forward account instead of its place.
   *
   * @param payment the payment's key
   * @param amount of the payment, negative for a debit
   * @param key from which the ids derive; a refusal may use them up
   */
  public List<Posting> move(
      String payment, long amount, Placement from, Placement to, String key, String text) {
    Movement in = account.into(account.forward(), Math.abs(amount));
    List<Posting> rows = new ArrayList<>();
    from.valueDate()
        .ifPresent(
            date ->
                rows.add(
                    new ForwardCreditMoved(date, text).leaving(account.ids(), key, in.back())));
    rows.addAll(moveAvailable(amount, available(from), available(to), key, text));
    rows.addAll(records(payment, amount, available(from), text, /* isUndone= */ true, key));
    rows.addAll(records(payment, amount, available(to), text, /* isUndone= */ false, key));
    to.valueDate()
        .ifPresent(
            date -> rows.add(new ForwardCreditMoved(date, text).entering(account.ids(), key, in)));
    if (amount > 0 && to.place().isOfMember() && !from.place().isOfMember()) {
      // First, since the audit of card clearing expects the record of a move right after its money.
      rows.addAll(0, guard.credit(to.subject(), amount, rows.get(0).id()));
    }
    return rows;
  }

  private List<Posting> records(
      String payment, long amount, Placement at, String text, boolean isUndone, String key) {
    if (!at.place().isOfMember()) {
      return List.of();
    }
    String name = account.ids().itemName(payment);
    String currency = account.nostro().currency();
    return account
        .money()
        .recordsOf(new MemberEntry(name, at.subject(), currency, amount, text, isUndone), key);
  }

  private static Placement available(Placement placement) {
    return placement.isForward() ? Placement.HELD : placement;
  }

  private List<Posting> moveAvailable(
      long amount, Placement from, Placement to, String key, String text) {
    Checks.that(
        !from.place().isOfMember() || !to.place().isOfMember(), "money passes through suspense");
    Nostro nostro = account.nostro();
    String reference = "bank " + key;
    List<Posting> rows = new ArrayList<>();
    if (from.place() == Place.PAID_IN) {
      rows.addAll(debts.cover(from.subject(), nostro, amount, key));
      rows.addAll(account.money().takeBack(from.subject(), amount, nostro, reference, text));
    }
    if (from.place() == Place.ASSIGNED || to.place() == Place.ASSIGNED) {
      boolean isTo = to.place() == Place.ASSIGNED;
      Posting leg = leg(amount, from, to, key, text);
      rows.addAll(assigned((isTo ? to : from).subject(), isTo ? amount : -amount, leg, key));
    } else if (!name(from).equals(name(to))) {
      rows.add(leg(amount, from, to, key, text));
    }
    if (to.place() == Place.PAID_IN) {
      rows.addAll(account.money().payIn(to.subject(), amount, nostro, reference, text));
      rows.addAll(debts.repayment(to.subject(), nostro, amount, key));
    }
    return rows;
  }

  private List<Posting> assigned(String member, long change, Posting leg, String key) {
    Nostro nostro = account.nostro();
    long amount = Math.abs(change);
    List<Posting> rows = new ArrayList<>();
    if (change < 0) {
      rows.addAll(debts.cover(member, nostro, amount, key));
    }
    rows.add(leg);
    rows.addAll(account.money().beside(change > 0, amount, nostro, "bank " + key));
    if (change > 0) {
      rows.addAll(debts.repayment(member, nostro, amount, key));
    }
    return rows;
  }

  private Posting leg(long amount, Placement from, Placement to, String key, String text) {
    Movement movement = account.between(name(from), name(to), amount);
    return new MoneyMoved(text).posting(account.ids(), key, movement);
  }

  private String name(Placement placement) {
    return switch (placement.place()) {
      case SUSPENSE -> account.suspense();
      case ASSIGNED -> account.money().account(placement.subject(), account.nostro());
      case NETWORK -> account.network().name();
      case SWEEP -> account.swept().name();
      default -> account.world();
    };
  }
}
