package io.tallystick.fx.bilateral.pay;

import io.tallystick.base.ErrorKind;
import io.tallystick.fx.bilateral.desk.BilateralDesk;
import io.tallystick.fx.bilateral.desk.CounterpartyMoney;
import io.tallystick.fx.bilateral.desk.OrderSteps;
import io.tallystick.fx.bilateral.desk.Outlook;
import io.tallystick.fx.bilateral.event.FixingEvent;
import io.tallystick.fx.bilateral.rules.Wait;
import io.tallystick.fx.trades.bank.FxBank;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.match.OpenItem;
import io.tallystick.nostro.money.BankBooks;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.table.Instruction;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.cli.Attempts;
import io.tallystick.program.event.Evidence;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.time.LocalDate;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.Supplier;

/** Connects a bank's own desk to its settlement banks. */
public final class BilateralBank extends FxBank {
  private final Supplier<BilateralDesk> desk;
  private final BankBooks books;

  /** By value date. Present while a server books its approved orders. */
  private Optional<Map<LocalDate, Outlook>> ofRound = Optional.empty();

  /**
   * @param desk opens the desk, which many steps do not need
   * @param books the process's one set
   */
  public BilateralBank(DeskRules rules, Supplier<BilateralDesk> desk, BankBooks books) {
    super(rules);
    this.desk = desk;
    this.books = books;
  }

  /**
   * Books orders that come earliest value date first. A projection reads the whole book, so it is
   * made only at the first order of each date.
   */
  void bookInOrderOfDates(Attempts.Work bookings) throws IOException {
    ofRound = Optional.of(new HashMap<>());
    try {
      bookings.run();
    } finally {
      ofRound = Optional.empty();
    }
  }

  @Override
  public MemberMoney money(Ledger ledger) {
    return new CounterpartyMoney(ledger, books, rules().tables());
  }

  @Override
  public void afterImport(Ledger ledger) {
    desk.get().fixings().applyReceipts();
  }

  @Override
  public Map<String, List<OpenItem>> ownItems(Ledger ledger) {
    return ReceiptItems.byCurrency(desk.get());
  }

  @Override
  public void requirePayable(Ledger ledger, String member) {
    Optional<Wait> stop = desk.get().paymentRules().stop(member);
    if (stop.isPresent()) {
      throw stop.get().refusal();
    }
  }

  @Override
  public void requireReturnable(Ledger ledger, Instruction payer) {
    desk.get().history().catchUp();
    rules().banks().instructions().stream()
        .filter(
            one ->
                one.account().equals(payer.account())
                    || one.bic().regionMatches(0, payer.bic(), 0, Nostro.BANK_LENGTH))
        .forEach(one -> requirePayable(ledger, one.member()));
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    BilateralDesk own = desk.get();
    return new MemberPayment() {
      @Override
      public void refuseUnfunded() {
        own.orders().require(payOut);
      }

      @Override
      public long freeCash(long cash) {
        return cash - reservedAt(own.orders().require(payOut), ledger);
      }

      @Override
      public List<String> quotes() {
        return own.orders().find(payOut).map(own.orders()::quotes).orElse(List.of());
      }

      @Override
      public void move(List<Posting> records) {
        own.orders().book(payOut, who, records);
      }

      @Override
      public Evidence evidence() {
        FixingEvent.Made terms = own.orders().require(payOut).fixing().terms();
        return Evidence.NONE.and(
            "It pays %s, by which we %s.".formatted(terms.fixing(), terms.payments()));
      }

      @Override
      public Optional<LocalDate> settlementDate() {
        return own.orders()
            .find(payOut)
            .map(
                one ->
                    own.timetable()
                        .paymentDate(
                            payOut.currency(), one.fixing().valueDate(), own.clock().instant()));
      }
    };
  }

  private long reservedAt(OrderSteps.Payable payable, Ledger ledger) {
    Outlook outlook =
        ofRound
            .orElseGet(HashMap::new)
            .compute(
                payable.fixing().valueDate(),
                (date, known) ->
                    known != null && known.has(payable)
                        ? known
                        : new Outlook(desk.get(), money(ledger)));
    return outlook.projection().reservedAt(outlook.of(payable).payment());
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    return desk.get().orders().booking(payOut);
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    throw BankError.NOSTRO_UNKNOWN
        .as(ErrorKind.INTERNAL)
        .error("a payable is paid only from a nostro account");
  }
}
