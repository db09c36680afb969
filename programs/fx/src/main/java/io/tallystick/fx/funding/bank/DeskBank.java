package io.tallystick.fx.funding.bank;

import io.tallystick.fx.bilateral.BilateralDesk;
import io.tallystick.fx.bilateral.pay.CounterpartyMoney;
import io.tallystick.fx.bilateral.pay.PayableOrders;
import io.tallystick.fx.bilateral.pay.ReceiptItems;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.event.day.Round;
import io.tallystick.fx.funding.DeskMoney;
import io.tallystick.fx.funding.Payment;
import io.tallystick.fx.funding.RecordedFunds;
import io.tallystick.fx.load.DeskTables;
import io.tallystick.fx.tables.SharedTables;
import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.Debts;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.cli.UndecidedView;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.queue.cli.QueueReconcileCommand;
import io.tallystick.queue.settle.QueueFunding;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** Connects the currency desk to its settlement banks. */
public final class DeskBank implements BankProgram {
  private final Opening opening;
  private final BankBooks books;

  /** Opens the desk on a ledger, by the tables in force. */
  public interface Opening {
    DeskRules rules(Ledger ledger) throws IOException;

    Desk desk(Ledger ledger) throws IOException;

    /** See {@link BankTables#clock}. */
    default InstantSource clock() {
      return BankTables.NO_CLOCK;
    }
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
    DeskTables tables = rules(ledger).tables();
    return tables.isClub()
        ? new DeskMoney(ledger, books, tables)
        : new CounterpartyMoney(ledger, books, tables);
  }

  /** The orders of a bank's own desk, on the same books. */
  public PayableOrders payables(BilateralDesk desk) {
    return new PayableOrders(desk, books);
  }

  @Override
  public void afterImport(Ledger ledger) {
    if (!rules(ledger).tables().isClub()) {
      desk(ledger).bilateral().fixings().applyReceipts();
    }
  }

  @Override
  public Map<String, List<OpenItem>> ownItems(Ledger ledger) {
    return rules(ledger).tables().isClub()
        ? Map.of()
        : ReceiptItems.byCurrency(desk(ledger).bilateral());
  }

  @Override
  public BankTables tables(Ledger ledger) {
    return rules(ledger).banks().withClock(opening.clock());
  }

  @Override
  public Calendars calendars(Ledger ledger, long bookedNs) {
    return new SharedTables(ledger)
        .calendarsAt(bookedNs)
        .orElseGet(() -> rules(ledger).calendars());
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
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    Desk desk = desk(ledger);
    Payment payment = Payment.of(payOut, who);
    // A person who repeats an automatic pay-out has not chosen its amount.
    Booker checkedAs = Round.of(payOut).isPresent() ? Booker.SERVER : booker;
    return new MemberPayment() {
      @Override
      public void refuseUnfunded() {
        desk.requireFunds(payment, checkedAs);
      }

      @Override
      public void move(List<Posting> records) {
        desk.payOut(payment, checkedAs, records);
      }
    };
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    return desk(ledger).paidOut(Payment.of(payOut, ""));
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    String name = rules(ledger).tables().members().get(payOut.member()).name();
    return new Pacs009.Order(
        booking.id().toString(),
        payOut.reference(),
        BigDecimal.valueOf(payOut.amount(), scale(ledger, payOut.currency())),
        payOut.currency(),
        booking.time(),
        new Pacs009.Party("", "The currency desk"),
        new Pacs009.Party("", name.isEmpty() ? payOut.member() : name));
  }
}
