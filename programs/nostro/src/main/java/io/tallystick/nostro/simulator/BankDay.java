package io.tallystick.nostro.simulator;

import io.tallystick.nostro.desk.BankProgram;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderBook.Placed;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.nostro.reconcile.BankLedger;
import io.tallystick.nostro.reconcile.Reconciler;
import io.tallystick.nostro.reconcile.Reconciliation;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.InstantSource;
import java.time.LocalDate;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * A day between a program and its simulated settlement banks. All payments are exchanged as files,
 * as with real banks. Not thread-safe.
 */
public final class BankDay {
  private static final int RADIX = 36;

  private final Ledger ledger;
  private final BankProgram program;
  private final BankTables tables;
  private final Path folder;
  private final LocalDate day;
  private final InstantSource clock;
  private final Map<Nostro, SimulatedBank> banks = new LinkedHashMap<>();
  private final Map<Nostro, Integer> reported = new LinkedHashMap<>();
  private int files;

  /**
   * @param folder for the files of both sides
   */
  public BankDay(
      Ledger ledger, BankProgram program, Path folder, LocalDate day, InstantSource clock) {
    this.ledger = ledger;
    this.program = program;
    this.tables = program.tables(ledger);
    this.folder = folder;
    this.day = day;
    this.clock = clock;
    String run = Long.toString(clock.millis(), RADIX).toUpperCase(Locale.ROOT);
    for (Nostro nostro : tables.nostros()) {
      banks.put(
          nostro,
          new SimulatedBank(nostro, books(nostro).standing().books().days().closing(), run));
    }
  }

  private BankLedger books(Nostro nostro) {
    return new BankLedger(program.money(ledger), nostro, tables);
  }

  private Nostro nostro(String currency) {
    return tables.nostros().stream()
        .filter(nostro -> nostro.currency().equals(currency))
        .findFirst()
        .orElseThrow();
  }

  /** A member pays in; {@link #report} notifies the program. */
  public void receive(String member, String currency, long amount, String reference) {
    var payer = tables.instruction(member, currency);
    Nostro nostro = nostro(currency);
    // The money is meant to count at once, although the day may not have begun at a bank further
    // west.
    LocalDate today = LocalDate.ofInstant(clock.instant(), nostro.zone());
    Counterparty party = new Counterparty(payer.account(), payer.bic(), member);
    banks.get(nostro).receive(day, today.isBefore(day) ? today : day, amount, party, reference);
  }

  /** The bank debits a fee, which its next statement reports. */
  public void charge(String currency, long amount) {
    banks.get(nostro(currency)).charge(day, amount);
  }

  /** Sends notices (camt.054) of all payments since the last ones, and loads them. */
  public void report() throws IOException {
    for (Map.Entry<Nostro, SimulatedBank> one : banks.entrySet()) {
      List<BankBooking> bookings = one.getValue().on(day);
      int from = reported.getOrDefault(one.getKey(), 0);
      if (bookings.size() > from) {
        Path file = next();
        List<BankBooking> fresh = bookings.subList(from, bookings.size());
        CamtFile.notices(
            file, one.getValue(), files, fresh, scale(one.getKey()), /* hasReferences= */ true);
        program.loading(ledger, tables, clock).load(file);
        reported.put(one.getKey(), bookings.size());
      }
    }
  }

  private int scale(Nostro nostro) {
    return program.scale(ledger, nostro.currency());
  }

  private Path next() throws IOException {
    files++;
    return Files.createDirectories(folder.resolve("done")).resolve("message-" + files + ".xml");
  }

  /** Orders a payment to a member, which the bank executes. */
  public void pay(PayOut payOut, String who) throws IOException {

    new PayOuts(ledger, program, tables, PayOutFolders.ofBank(folder), Booker.OPERATOR)
        .pay(payOut, nostro(payOut.currency()), who);
    execute(payOut);
  }

  /** The bank executes a payment that the program has ordered. */
  public void execute(PayOut payOut) {
    Placed placed = OrderBook.of(program.money(ledger)).find(payOut.key()).orElseThrow();
    banks.get(nostro(payOut.currency())).execute(day, placed.order(), placed.name());
  }

  /** The day's entries in the bank's own book. */
  public List<BankBooking> bookings(String currency) {
    return banks.get(nostro(currency)).on(day);
  }

  /** Sends the day's statements (camt.053), loads them and compares both books. */
  public List<Reconciliation> close() throws IOException {
    List<Reconciliation> results = new ArrayList<>();

    for (Map.Entry<Nostro, SimulatedBank> one : banks.entrySet()) {
      Nostro nostro = one.getKey();
      Path file = next();
      int number = books(nostro).standing().books().nextStatement();
      CamtFile.statement(file, one.getValue(), number, day, scale(nostro));
      program.loading(ledger, tables, clock).load(file);
      results.add(new Reconciler(books(nostro)).on(day));
    }
    return results;
  }

  /** A result in one line. */
  public String summary(Reconciliation result) {
    String currency = result.currency();
    String verdict =
        result.isEven()
            ? "everything matches"
            : "see ./tallystick %s bank reconcile %s %s"
                .formatted(program.money(ledger).program(), currency, result.day());
    return "nostro account %s: %d payments match, closing balance %s; %s"
        .formatted(
            result.nostro(),
            result.matched().size(),
            Money.format(result.closing(), currency),
            verdict);
  }
}
