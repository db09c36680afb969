package io.tallystick.fx.funding.bank;

import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.funding.DeskMoney;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.funding.RecordedFunds;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.desk.PayOut;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.queue.cli.QueueReconcileCommand;
import io.tallystick.queue.settle.QueueFunding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;

/** Connects the currency desk to its settlement banks. */
public final class DeskBank implements BankProgram {
  private final Opening opening;
  private final BankBooks books;

  /** Opens the desk on a ledger, by the tables in force. */
  public interface Opening {
    DeskRules rules(Ledger ledger) throws IOException;

    Desk desk(Ledger ledger) throws IOException;
  }

  /** A process calls this once, and {@link #with} for its other desks. */
  public DeskBank(Opening opening) {
    this(opening, new BankBooks());
  }

  private DeskBank(Opening opening, BankBooks books) {
    this.opening = opening;
    this.books = books;
  }

  /** The same books, for the desk of another thread or version of the tables. */
  public DeskBank with(Opening other) {
    return new DeskBank(other, books);
  }

  @Override
  public MemberMoney money(Ledger ledger) {
    return new DeskMoney(ledger, books, rules(ledger).tables());
  }

  @Override
  public BankTables tables(Ledger ledger) {
    return rules(ledger).banks();
  }

  @Override
  public Calendars calendars(Ledger ledger) {
    return rules(ledger).calendars();
  }

  @Override
  public int scale(Ledger ledger, String currency) {
    return rules(ledger).scales().of(currency);
  }

  @Override
  public void requirePayable(Ledger ledger, String member) {
    BankProgram.super.requirePayable(ledger, member);
    desk(ledger).defaults().payOuts().requirePayable(member);
  }

  @Override
  public long recordedExcess(Ledger ledger, String currency) {
    return new RecordedFunds(ledger).excess(currency, tables(ledger).members());
  }

  @Override
  public void correctRecord(Ledger ledger, String currency, String who) {
    new RecordedFunds(ledger).correct(currency, tables(ledger).members(), who);
  }

  @Override
  public List<UndecidedView.Line> undecidedInQueue(Ledger ledger) {
    return QueueReconcileCommand.lines(new QueueFunding(ledger));
  }

  private Desk desk(Ledger ledger) {
    try {
      return opening.desk(ledger);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  private DeskRules rules(Ledger ledger) {
    try {
      return opening.rules(ledger);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** The rows that repay a member's debt from a typed pay-in. */
  public List<Posting> repayment(Ledger ledger, Payment payment) {
    MemberMoney money = money(ledger);
    String account = money.account(payment.bank(), payment.currency());
    return money.has(payment.bank(), payment.currency())
        ? new Debts(money)
            .repaymentOfTyped(
                payment.bank(), payment.currency(), account, payment.amount(), payment.reference())
        : List.of();
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, String who) {
    Desk desk = desk(ledger);
    Payment payment =
        new Payment(
            payOut.member(),
            payOut.currency(),
            payOut.amount(),
            payOut.reference(),
            /* byHand= */ true,
            who);
    return new MemberPayment() {
      @Override
      public boolean isDone() {
        return desk.isPaidOut(payment);
      }

      @Override
      public void refuseUnfunded() {
        desk.requireFunds(payment);
      }

      @Override
      public void move(List<Posting> order) {
        desk.payOut(payment, order);
      }
    };
  }
}
