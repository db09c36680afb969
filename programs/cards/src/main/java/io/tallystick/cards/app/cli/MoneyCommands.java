package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.payment.CardPayments;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.CollateralReturns;
import io.tallystick.cards.settlement.payment.DuePayOuts;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.money.BankTables;
import io.tallystick.nostro.order.PaymentOrder;
import io.tallystick.nostro.orderbook.OrderBook;
import io.tallystick.nostro.payout.EqualPayOuts;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.PaymentCommand;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.forgotten.Due;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pay-in}, {@code pay-out} and {@code correct}. */
final class MoneyCommands {
  private MoneyCommands() {}

  abstract static class Move extends PaymentCommand {
    @Parameters(index = "0", paramLabel = "MEMBER", description = "The member's short name.")
    String member;

    @Mixin final RequestOptions waiting = new RequestOptions();

    /** Refuses unknown members before money moves. */
    void requireMembers(Catalogue catalogue, Payment payment) {
      catalogue.requireMember(payment.member(), payment.currency());
    }

    abstract PaymentReport move(Ledger ledger, Payment payment) throws IOException;

    @Override
    protected final int run(Ledger ledger) throws IOException {
      String code = currency(currency);
      Payment payment =
          new Payment(member.toUpperCase(Locale.ROOT), code, amount(amount, code), reference);
      requireMembers(new Catalogue(ledger), payment);
      PaymentReport report = move(ledger, payment);
      print(report, Money.named(payment.amount(), code));
      return waiting.exitCode(report.outcome().isWaiting());
    }
  }

  @Command(
      description = "Record a member's funding payment. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B EUR 748.40 --reference bank-17"})
  static final class PayIn extends Move {
    @Option(names = "--collateral", description = "The payment is collateral, not for settlement.")
    boolean collateral;

    @Override
    PaymentReport move(Ledger ledger, Payment payment) {
      CardPayments cardPayments = new CardPayments(ledger);
      Use use = collateral ? Use.COLLATERAL : Use.SETTLEMENT;
      CardBank bank = new CardBank();
      List<Posting> linked =
          new ArrayList<>(
              bank.announcePayIn(
                  ledger,
                  payment.member(),
                  payment.currency(),
                  payment.amount(),
                  reference,
                  nostro -> nostro.use() == use));
      linked.addAll(bank.repayment(ledger, payment, use));
      return PaymentReport.of(cardPayments.payIn(payment, use, who(), linked));
    }
  }

  @Command(
      description = {
        "Pay out a member's balance to its bank.",
        "Writes the order for the settlement bank (pacs.009.001.08). If the table nostros lacks the currency, it writes only an advice."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A EUR 400 --reference out-1"})
  static final class PayOut extends Move {
    @Option(
        names = "--folder",
        paramLabel = "DIR",
        defaultValue = "data/cards",
        description = "The program's folder (default: ${DEFAULT-VALUE}).")
    Path folder;

    @Option(
        names = "--out",
        paramLabel = "DIR",
        description =
            "Folder for the order (default: payments in the program's folder, or bank/out if the"
                + " table nostros has the currency).")
    Path payments;

    @Option(
        names = "--collateral",
        description = "Return collateral that nothing needs. A second person approves it.")
    boolean collateral;

    @Option(
        names = "--further",
        description = "It is a further payment, besides an equal pay-out that is recent or due.")
    boolean isFurther;

    @Override
    PaymentReport move(Ledger ledger, Payment payment) throws IOException {
      int most = CreditTransfer.REFERENCE_MAX;
      require(reference.length() <= most, "banks take references of up to " + most + " characters");
      if (reference.chars().anyMatch(Character::isISOControl)) {
        throw usage("a reference cannot contain control characters, such as a line break");
      }
      CardBank bank = new CardBank();
      BankTables tables = bank.tables(ledger);
      new ForwardCredits(context.clock()).bookDue(bank.money(ledger), tables);
      new EqualPayOuts(ledger, bank)
          .check(
              payment.asPayOut(),
              new DuePayOuts(ledger).due().stream().map(Payment::asPayOut).toList(),
              isFurther);
      if (new CollateralReturns(ledger).isApproved(payment) != collateral
          && requestReturn(ledger, bank, payment).isWaiting()) {
        return PaymentReport.of(PaymentOutcome.WAITING);
      }
      PayOutFolders folders = PayOutFolders.ofCommand(folder, Optional.ofNullable(payments));
      PaymentReport report =
          new PayOuts(ledger, bank, tables, folders, Booker.OPERATOR)
              .pay(payment.asPayOut(), who())
              .report();
      if (collateral && !report.outcome().isWaiting()) {
        new DuePayOuts(ledger).end(payment);
      }
      return report;
    }

    /** A reference belongs either to a pay-out of funds or to a return of collateral. */
    private PaymentOutcome requestReturn(Ledger ledger, CardBank bank, Payment payment) {
      String key = PaymentOrder.payOut(payment.member(), payment.currency(), payment.reference());
      if (!collateral
          || new CardPayments(ledger).isPaidOut(payment)
          || !OrderBook.of(bank.money(ledger)).due(key).equals(Due.NOW)) {
        throw CardPayments.referenceUsed();
      }
      bank.requirePayable(ledger, payment.member());
      return new CollateralReturns(ledger).request(payment, context.clock().instant(), who());
    }
  }

  @Command(
      description = "Move a position from MEMBER to another member. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A EUR 10 --credit B --reference error-1"})
  static final class Correct extends Move {
    @Option(
        names = "--credit",
        required = true,
        paramLabel = "M",
        description = "The member to credit.")
    String to;

    private String credited() {
      return to.toUpperCase(Locale.ROOT);
    }

    @Override
    void requireMembers(Catalogue catalogue, Payment payment) {
      super.requireMembers(catalogue, payment);
      if (credited().equals(payment.member())) {
        throw usage("--credit names the member itself: a correction goes to another one");
      }
      catalogue.requireMember(credited(), payment.currency());
    }

    @Override
    PaymentReport move(Ledger ledger, Payment payment) {
      return PaymentReport.of(new CardPayments(ledger).correct(payment, credited(), who()));
    }
  }
}
