package io.tallystick.fx.app.cli;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.app.kind.Desks;
import io.tallystick.fx.club.desk.ClubBank;
import io.tallystick.fx.club.desk.ClubDesk;
import io.tallystick.fx.club.funding.DeskPayments;
import io.tallystick.fx.club.funding.Payment;
import io.tallystick.fx.club.funding.PaymentResult;
import io.tallystick.fx.club.scheduled.CloseRecords;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.fx.trades.report.Amounts;
import io.tallystick.nostro.booking.ForwardCredits;
import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.payout.EqualPayOuts;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts;
import io.tallystick.program.cli.PaymentCommand;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.file.CreditTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pay-in} and {@code pay-out}. */
final class PaymentCommands {
  private PaymentCommands() {}

  private abstract static class Move extends PaymentCommand {
    @Parameters(index = "0", paramLabel = "BANK", description = "Such as ALPHA.")
    String bank;

    @Mixin final DeskFolder place = new DeskFolder();
    @Mixin final RequestOptions waiting = new RequestOptions();

    abstract PaymentReport move(Ledger ledger, ClubDesk desk, Payment payment) throws IOException;

    @Override
    protected final String fileLabel() {
      return "payment order for the nostro bank";
    }

    @Override
    protected final int run(Ledger ledger) throws IOException {
      DeskRules rules = place.rules(ledger, context.err());
      ClubDesk desk = Desks.club(Desks.open(ledger, rules, place.snapshot(), context.clock()));
      String code = currency.toUpperCase(Locale.ROOT);
      long minor = amount(amount, code, rules.scales().of(code));
      Payment payment = new Payment(bank, code, minor, reference, /* byHand= */ true, who());
      PaymentReport report = move(ledger, desk, payment);
      print(report, new Amounts(rules.scales()).named(minor, code));
      return waiting.exitCode(report.outcome().isWaiting());
    }

    /**
     * Adds the transfer's id if it is printed, which only JSON does. A waiting transfer is not on
     * the ledger, so its id is known only if the client can derive it.
     */
    final PaymentReport withTransfer(PaymentReport report, Ledger ledger, PaymentResult result) {
      if (!isJson()) {
        return report;
      }
      try {
        return report.withTransfer(ledger.publicId(result.transfer()).toReference());
      } catch (TallystickException e) {
        if (result.outcome() == PaymentOutcome.WAITING && e.kind() == ErrorKind.NOT_FOUND) {
          return report;
        }
        throw e;
      }
    }
  }

  @Command(
      description = "Record a funding payment. The policy of control says who approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B SGD 100000.00 --reference in-1"})
  static final class PayIn extends Move {
    @Override
    PaymentReport move(Ledger ledger, ClubDesk desk, Payment payment) {
      ClubBank program = new ClubBank(desk);
      List<Posting> linked =
          new ArrayList<>(
              program.announcePayIn(
                  ledger, bank, payment.currency(), payment.amount(), reference, nostro -> true));
      linked.addAll(program.repayment(ledger, payment));
      PaymentResult result = desk.payIn(payment, linked);
      desk.defaults().advance();
      return withTransfer(PaymentReport.of(result.outcome()), ledger, result);
    }
  }

  @Command(
      description = {
        "Pay out a long balance, provided that all risk tests still pass.",
        "Writes the order for the nostro bank (pacs.009.001.08) into bank/out/. If the table nostros lacks the currency, it writes only an advice into payments/."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A SGD 100000.00 --reference out-1"})
  static final class PayOut extends Move {
    @Option(
        names = "--further",
        description = "It is a further payment, besides an equal pay-out that is recent or due.")
    boolean isFurther;

    @Override
    PaymentReport move(Ledger ledger, ClubDesk desk, Payment payment) throws IOException {
      int most = CreditTransfer.REFERENCE_MAX;
      require(
          reference.length() <= most,
          "references in payment orders have up to " + most + " characters");
      DeskPayments.check(payment);
      ClubBank program = new ClubBank(desk);
      new ForwardCredits(context.clock()).bookDue(program.money(ledger), desk.rules().banks());
      desk.catchUp();
      new EqualPayOuts(ledger, program)
          .check(
              payment.asPayOut(),
              new CloseRecords(ledger)
                  .latestPayOuts(desk)
                  .map(CloseRecords.Fixed::payOuts)
                  .orElse(List.of()),
              isFurther);
      PayOutFolders folders = PayOutFolders.ofBank(place.bank());
      PaymentReport report =
          new PayOuts(ledger, program, desk.rules().banks(), folders, Booker.OPERATOR)
              .pay(payment.asPayOut(), payment.who())
              .report();
      // It waits for approval, or the bank paid it before a recovery.
      if (!desk.isPaidOut(payment)) {
        return report;
      }
      // This only finds the transfer.
      return withTransfer(report, ledger, desk.payOut(payment));
    }
  }
}
