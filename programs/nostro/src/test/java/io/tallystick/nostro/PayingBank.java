package io.tallystick.nostro;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.nostro.desk.BankDesk;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.desk.MemberPayment;
import io.tallystick.nostro.desk.PrefundedProgram;
import io.tallystick.nostro.load.LoadedFile;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.money.PrefundedMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.payout.Returns;
import io.tallystick.program.calendar.Calendars;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.time.Instant;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;

/** The program that pays the members of a {@link TestBank}, and its server. */
final class PayingBank implements PrefundedProgram, BankDesk.Results, PayOutLog {
  private static final Calendars CALENDARS = ShippedCalendars.read();

  Calendars calendars = CALENDARS;

  final Path out;

  /** Of its commands. */
  PayOutFolders folders;

  /** Codes of the refusals that the server has reported. */
  final List<String> refusals = new ArrayList<>();

  /** Runs once, between the checks of a pay-out and its money. */
  Runnable beforeMove = () -> {};

  Runnable afterMove = () -> {};

  /** Runs once, after a pay-out's booking has been looked up. */
  Runnable afterLookup = () -> {};

  /** Minor units of the nostro account that no pay-out may take. */
  long reserved;

  Optional<LocalDate> settlementDate = Optional.empty();

  final PayOutRunner runner;

  private final TestBank bank;
  private final BankDesk server;

  PayingBank(TestBank bank, Path folder) {
    this.bank = bank;
    this.out = folder.resolve("out");
    this.folders = new PayOutFolders(out, out, folder, Optional.empty());
    InstantSource clock = () -> Instant.ofEpochSecond(0, bank.ledger.newestNs());
    this.server = new BankDesk(bank.ledger, this, folder, clock, this);
    this.runner = new PayOutRunner(bank.ledger, this, folder, clock, this, "serve");
  }

  PayOuts payOuts() {
    return new PayOuts(bank.ledger, this, bank.tables, folders, Booker.OPERATOR);
  }

  Returns returns() {
    return new Returns(bank.ledger, this, bank.tables, folders, Booker.OPERATOR);
  }

  Paid pay(PayOut payOut) {
    try {
      return payOuts().pay(payOut, TestBank.NOSTRO, "anna");
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** By an order or an advice, as the tables decide. */
  Paid payWithApproval(PayOut payOut) throws IOException {
    Paid first = payOuts().pay(payOut, "anna");
    bank.ledger.approveAll();
    return first.outcome().isWaiting() ? payOuts().pay(payOut, "anna") : first;
  }

  void approve(PayOut payOut) {
    pay(payOut);
    bank.ledger.approveAll();
  }

  Placed payApproved(PayOut payOut) {
    approve(payOut);
    pay(payOut);
    return find(payOut);
  }

  OrderBook orders() {
    return OrderBook.of(bank.money);
  }

  Placed find(PayOut payOut) {
    return orders()
        .find(PaymentOrder.payOut(payOut.member(), payOut.currency(), payOut.reference()))
        .orElseThrow();
  }

  void serve() throws IOException {
    server.run();
    runner.finish();
  }

  List<Posting> rows(PayOut payOut) {
    return bank.money.payOut(
        payOut.member(), payOut.amount(), payOut.currency(), payOut.reference());
  }

  @Override
  public PrefundedMoney money(Ledger ledger) {
    return bank.money;
  }

  @Override
  public BankTables tables(Ledger ledger) {
    return bank.tables;
  }

  @Override
  public Calendars calendars(Ledger ledger, long bookedNs) {
    return calendars;
  }

  @Override
  public int scale(Ledger ledger, String currency) {
    return 2;
  }

  @Override
  public Optional<Settled> booking(Ledger ledger, PayOut payOut) {
    Optional<Settled> booking = ledger.find(rows(payOut).get(0).id());
    Runnable other = afterLookup;
    afterLookup = () -> {};
    other.run();
    return booking;
  }

  @Override
  public Pacs009.Order advice(Ledger ledger, PayOut payOut, Settled booking) {
    return new Pacs009.Order(
        booking.id().toReference(),
        payOut.reference(),
        BigDecimal.valueOf(payOut.amount(), 2),
        payOut.currency(),
        booking.time(),
        new Pacs009.Party("", "network"),
        new Pacs009.Party("", payOut.member()));
  }

  @Override
  public MemberPayment payment(Ledger ledger, PayOut payOut, Booker booker, String who) {
    List<Posting> rows = rows(payOut);
    return new MemberPayment() {
      @Override
      public long freeCash(long cash) {
        return cash - reserved;
      }

      @Override
      public Optional<LocalDate> settlementDate() {
        return settlementDate;
      }

      @Override
      public void refuseUnfunded() {
        if (bank.has(payOut.member()) < payOut.amount()) {
          throw TallystickException.of(ErrorKind.UNPROCESSABLE, "funds_missing", "too little");
        }
      }

      @Override
      public void move(List<Posting> order) {
        Runnable other = beforeMove;
        beforeMove = () -> {};
        other.run();
        List<Posting> chain = new ArrayList<>(order);
        chain.addAll(rows);
        if (!ledger.submit(Ops.chain(chain)).join().get(0).isSettled()) {
          throw TallystickException.of(ErrorKind.CONFLICT, "reference_used", "chain refused");
        }
        afterMove.run();
      }
    };
  }

  @Override
  public void ordered(PayOut payOut, Path file) {}

  @Override
  public void awaitsApproval(PayOut payOut) {}

  @Override
  public void notWritten(PayOut payOut, String cause) {
    refusals.add(payOut.reference() + " not written");
  }

  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    refusals.add(reason.code());
  }

  @Override
  public void loaded(String file, LoadedFile result) {}

  @Override
  public void refused(String file, TallystickException reason) {
    throw reason;
  }
}
