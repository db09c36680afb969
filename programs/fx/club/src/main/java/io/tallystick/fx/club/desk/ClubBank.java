package io.tallystick.fx.club.desk;

import io.tallystick.fx.club.event.day.Round;
import io.tallystick.fx.club.funding.DeskMoney;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.funding.RecordedFunds;
import io.tallystick.fx.trades.bank.FxBank;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.desk.PrefundedProgram;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.math.BigDecimal;
import java.util.List;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects a club to its settlement banks. */
public final class ClubBank extends FxBank implements PrefundedProgram {
  private final Supplier<ClubDesk> desk;
  private final BankBooks books;

  /**
   * @param desk opens the desk, which many steps do not need
   * @param books the process's one set
   */
  public ClubBank(DeskRules rules, Supplier<ClubDesk> desk, BankBooks books) {
    super(rules);
    this.desk = desk;
    this.books = books;
  }

  /** For a process with one desk. */
  public ClubBank(ClubDesk desk) {
    this(desk.rules(), () -> desk, new BankBooks());
  }

  @Override
  public PrefundedMoney money(Ledger ledger) {
    return new DeskMoney(ledger, books, rules().tables());
  }

  @Override
  public void requirePayable(Ledger ledger, String member) {
    PrefundedProgram.super.requirePayable(ledger, member);
    desk.get().defaults().payOuts().requirePayable(member);
  }

  @Override
  public long recordedExcess(Ledger ledger, String currency) {
    return new RecordedFunds(ledger).excess(currency, tables(ledger).members());
  }

  @Override
  public void correctRecord(Ledger ledger, String currency, String who) {
    new RecordedFunds(ledger).correct(currency, tables(ledger).members(), who);
  }

  /** The rows that repay a member's debt from a typed pay-in. */
  public List<Posting> repayment(Ledger ledger, Payment payment) {
    PrefundedMoney money = money(ledger);
    String account = money.account(payment.bank(), payment.currency());
    return money.has(payment.bank(), payment.currency())
        ? money
            .debts()
            .repaymentOfTyped(
                payment.bank(), payment.currency(), account, payment.amount(), payment.reference())
        : List.of();
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    ClubDesk club = desk.get();
    Payment payment = Payment.of(payOut, who);
    // A person who repeats an automatic pay-out has not chosen its amount.
    Booker checkedAs = Round.of(payOut).isPresent() ? Booker.SERVER : booker;
    return new MemberPayment() {
      @Override
      public void refuseUnfunded() {
        club.requireFunds(payment, checkedAs);
      }

      @Override
      public void move(List<Posting> records) {
        club.payOut(payment, checkedAs, records);
      }
    };
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    return desk.get().paidOut(Payment.of(payOut, ""));
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    String name = rules().tables().members().get(payOut.member()).name();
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
