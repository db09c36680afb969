package io.tallystick.cards.settlement.bank;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.TallystickException;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.TableName;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.DuePayOuts;
import io.tallystick.cards.settlement.payment.PayOutGate;
import io.tallystick.nostro.error.BankError;
import io.tallystick.nostro.money.MemberMoney;
import io.tallystick.nostro.order.PayOut;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.orderbook.OrderRequests;
import io.tallystick.nostro.payout.PayOutLog;
import io.tallystick.nostro.payout.PayOutRunner;
import io.tallystick.nostro.payout.PayOutSchedule;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.Failures;
import io.tallystick.program.error.ProgramError;
import io.tallystick.program.event.PayOutTerms;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Settled;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.time.InstantSource;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;

/**
 * The cards' automatic pay-outs: creditors' nets after each settlement, where the table {@code
 * funding} says so, and approved returns of collateral. Not thread-safe.
 */
public final class AutomaticPayOuts implements PayOutSchedule {
  /** Codes of a pay-out whose amount the member's account or the nostro account lacks. */
  private static final Set<ErrorCode> LACKS_MONEY =
      Set.of(ProgramError.FUNDS_MISSING, BankError.NOSTRO_SHORT);

  /** A pay-out that the gate refuses for so long is withheld again, well before it is given up. */
  private static final Duration AT_GATE_MAX = Duration.ofDays(4);

  private final Ledger ledger;
  private final CardBank bank;
  private final String who;
  private final Results results;
  private final Catalogue catalogue;
  private final DuePayOuts payOuts;
  private final PayOutPlan plan;
  private final CardPayments payments;
  private final PayOutRunner runner;

  /** By member and currency, the withheld amount that was reported last. */
  private Map<List<String>, Long> reported = Map.of();

  /** By currency, since when it is paid out without a break, as of {@link #version}. */
  private Map<String, Long> sinceNs = Map.of();

  private int version;

  /**
   * Nets that are not paid out now.
   *
   * @param payment all that is withheld from a member in a currency
   * @param owes its minor units in closed windows of that currency
   */
  public record Withheld(Payment payment, long owes, String reason) {}

  /** Receives what happens to each pay-out. */
  public interface Results extends PayOutLog {
    void withheld(Withheld part);
  }

  /**
   * @param folder contains {@code bank}, and {@code payments} for currencies without a nostro
   *     account
   */
  public AutomaticPayOuts(
      Ledger ledger, CardBank bank, Path folder, InstantSource clock, Results results, String who) {
    this.ledger = ledger;
    this.bank = bank;
    this.who = who;
    this.results = results;
    this.catalogue = new Catalogue(ledger);
    this.payOuts = new DuePayOuts(ledger);
    this.plan = new PayOutPlan(ledger, bank, payOuts);
    this.payments = new CardPayments(ledger);
    this.runner = new PayOutRunner(ledger, bank, folder.resolve("bank"), clock, results, who);
  }

  /** Books approved orders and writes missing files, manual ones too. */
  public void finish() throws IOException {
    runner.finish();
  }

  /** Orders what is due. A pay-out that is refused is tried again in later rounds. */
  public void run() throws IOException {
    catalogue.inForce(TableName.FUNDING, Long.MAX_VALUE).ifPresent(this::readSince);
    if (!sinceNs.isEmpty()) {
      // A request that has been made continues like a manual one.
      payOuts.endOfNetwork();
      if (payOuts.fix(sinceNs)) {
        // A net first repays its member's debt.
        bank.collectDebts(ledger);
      }
      release();
    }
    runner.order(this);
  }

  private void release() {
    Map<List<String>, Long> rests = new HashMap<>();
    for (PayOutPlan.Plan currency : plan.read(sinceNs.keySet())) {
      for (PayOutPlan.Line line : currency.lines()) {
        if (line.spent() + line.share() > 0) {
          payOuts.release(line.account(), line.spent(), line.share()).forEach(this::setOff);
        }
        List<String> key = List.of(line.account().member(), currency.currency());
        rests.put(key, line.rest());
        if (line.rest() > reported.getOrDefault(key, 0L)) {
          results.withheld(
              new Withheld(payOuts.next(line.account(), line.rest()), line.owes(), line.reason()));
        }
      }
    }
    reported = rests;
  }

  /** A net that is never paid out counts against a pay-out that a recovery has forgotten. */
  private void setOff(Payment spent) {
    OrderBook.of(bank.money(ledger))
        .forgotten()
        .payOuts()
        .withheld(
            new PayOutTerms(
                spent.member(), spent.currency(), spent.reference(), spent.amount(), List.of()));
  }

  private void readSince(Settled latest) {
    if (latest.data().data32() == version) {
      return;
    }
    Map<String, Long> since = new HashMap<>();
    Set<String> unbroken = new HashSet<>(paidOut(latest));
    Optional<Settled> table = Optional.of(latest);
    while (table.isPresent() && !unbroken.isEmpty()) {
      long loadedNs = table.get().timestampNs();
      unbroken.retainAll(paidOut(table.get()));
      unbroken.forEach(currency -> since.put(currency, loadedNs));
      table = catalogue.inForce(TableName.FUNDING, loadedNs - 1);
    }
    sinceNs = since;
    version = latest.data().data32();
  }

  private Set<String> paidOut(Settled table) {
    return catalogue.asOf(Set.of(TableName.FUNDING), table.timestampNs()).paidOut();
  }

  @Override
  public List<PayOut> due() {
    return payOuts.due().stream()
        .filter(one -> sinceNs.containsKey(one.currency()) || isCollateral(one))
        .map(Payment::asPayOut)
        .toList();
  }

  private boolean isCollateral(Payment payment) {
    return payments.purpose(payment) == Use.COLLATERAL;
  }

  @Override
  public Due since(PayOut payOut) {
    Payment payment = Payment.of(payOut);
    return isCollateral(payment) ? Due.at(payOuts.fixedNs(payment)) : payOuts.since(payment);
  }

  @Override
  public void end(PayOut payOut) {
    payOuts.end(Payment.of(payOut));
  }

  /** A withheld net is requested again, so one that was not approved stays with its task. */
  @Override
  public void refused(PayOut payOut, TallystickException reason) {
    Payment payment = Payment.of(payOut);
    boolean isOld = ledger.newestNs() - payOuts.fixedNs(payment) > AT_GATE_MAX.toNanos();
    boolean isStuck = reason.isAnyOf(LACKS_MONEY) || (reason.isAnyOf(PayOutGate.CODES) && isOld);
    if (isStuck && !isCollateral(payment) && !plan.notApproved().contains(payOut)) {
      withholdAgain(payment);
    }
  }

  /** The withdrawal keeps an order that was approved meanwhile from paying the amount too. */
  private void withholdAgain(Payment payment) {
    MemberMoney money = bank.money(ledger);
    String key = payment.asPayOut().key();
    try {
      new OrderRequests(money).withdraw(key, who, payOuts.withholding(payment));

    } catch (TallystickException e) {
      // Otherwise another program has made or ended the pay-out, as the next round reads.
      if (Failures.isOutage(e)) {
        throw e;
      }
    }
  }
}
