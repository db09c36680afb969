package io.tallystick.nostro.console;

import io.tallystick.nostro.money.NostroAccount;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderRequests.Stage;
import io.tallystick.nostro.reconcile.NostroFunds;
import io.tallystick.nostro.table.Nostro;
import io.tallystick.program.console.Task;
import io.tallystick.program.console.Tone;
import io.tallystick.program.ledger.Ledger;
import java.util.List;
import java.util.Optional;

/**
 * The tasks of pay-outs whose cash is swept or disputed, so that the network need not pay it in.
 */
public final class CashTasks {
  private final NostroAccounts accounts;
  private final NostroFunds funds;

  /**
   * @param rest minor units that are missing for another reason
   */
  public record Explained(List<Task> tasks, long rest) {}

  public CashTasks(NostroAccounts accounts) {
    this.accounts = accounts;
    this.funds = new NostroFunds(accounts.memberMoney());
  }

  /**
   * Explains cash that the paying account of a currency lacks by its sweeps.
   *
   * @param missing minor units
   */
  public Explained swept(String currency, Nostro.Use use, long missing) {
    Optional<Nostro> nostro = accounts.tables().payingFrom(currency, use);
    long swept = missing <= 0 ? 0 : Math.min(missing, nostro.map(this::swept).orElse(0L));
    return swept <= 0
        ? new Explained(List.of(), missing)
        : new Explained(List.of(bringBack(nostro.orElseThrow(), swept)), missing - swept);
  }

  /** The same by disputed credits. */
  public Explained disputed(String currency, Nostro.Use use, long missing) {
    Optional<Nostro> nostro =
        accounts.tables().payingFrom(currency, use).filter(any -> missing > 0);
    long disputed =
        nostro.map(one -> Math.min(missing, funds.disputed(one, accounts.tables()))).orElse(0L);
    if (disputed == 0) {
      return new Explained(List.of(), missing);
    }
    Task task =
        new Task(
            Tone.BAD,
            "A disputed credit holds "
                + accounts.money(disputed, currency).phrase()
                + " of pay-outs",
            "Decide its open item before the network pays in.");
    return new Explained(List.of(BankTasks.see(task, nostro.orElseThrow())), missing - disputed);
  }

  /** Present if an account's approved orders lack cash that is swept. */
  Optional<Task> ofApproved(Nostro nostro) {
    long swept = nostro.sweepAccount().isEmpty() ? 0 : swept(nostro);
    if (swept <= 0) {
      return Optional.empty();
    }
    long ordered =
        accounts.unpaid().stream()
            .filter(
                one ->
                    one.stage() == Stage.APPROVED
                        && one.order().nostro().name().equals(nostro.name()))
            .mapToLong(one -> one.order().amount())
            .sum();
    long missing =
        ordered == 0 ? 0 : ordered - nostro.creditLine() - funds.cash(nostro, accounts.tables());
    return missing > 0
        ? Optional.of(bringBack(nostro, Math.min(missing, swept)))
        : Optional.empty();
  }

  /** Explains an approved order that lacks cash, or waits for a disputed credit. */
  Optional<String> whyUnpaid(PaymentOrder order) {
    return accounts.all().stream()
        .filter(nostro -> !order.isAdvice() && nostro.name().equals(order.nostro().name()))
        .findFirst()
        .flatMap(
            nostro ->
                funds
                    .shortage(order, nostro, accounts.tables(), cash -> cash)
                    .map(why -> "It waits for cash, because " + why + '.')
                    .or(() -> disputedCredit(nostro, order.payee().member())));
  }

  private Optional<String> disputedCredit(Nostro nostro, String member) {
    long disputed = funds.disputed(nostro, member);
    return disputed == 0
        ? Optional.empty()
        : Optional.of(
            "%s of %s is disputed, and funds nothing. Decide its open item in %s."
                .formatted(
                    accounts.money(disputed, nostro.currency()).phrase(), member, nostro.name()));
  }

  private long swept(Nostro nostro) {
    return new NostroAccount(accounts.memberMoney(), nostro).sweptAt(Ledger.NOW);
  }

  private Task bringBack(Nostro nostro, long amount) {
    return BankTasks.see(
        new Task(
            Tone.BAD,
            "Pay-outs lack %s that is swept out of %s"
                .formatted(accounts.money(amount, nostro.currency()).phrase(), nostro.name()),
            "Have the bank transfer it back from the sweep account. The pay-outs follow once the bank reports the credit."),
        nostro);
  }
}
