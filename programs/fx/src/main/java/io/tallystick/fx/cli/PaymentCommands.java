package io.tallystick.fx.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.fx.bank.DeskBank;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.desk.money.Payment;
import io.tallystick.fx.desk.money.PaymentResult;
import io.tallystick.fx.desk.money.Treasury;
import io.tallystick.fx.report.Amounts;
import io.tallystick.fx.report.PaymentFile;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.load.BankFolder;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.WaitingOption;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.protocol.Id;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pay-in} and {@code pay-out}. */
final class PaymentCommands {
  private PaymentCommands() {}

  private abstract static class Move extends DeskCommand {
    @Parameters(index = "0", paramLabel = "BANK", description = "Such as ALPHA.")
    String bank;

    @Parameters(index = "1", paramLabel = "CURRENCY", description = "Such as EUR.")
    String currency;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "Such as 1250000.00.")
    String amount;

    @Option(
        names = "--reference",
        required = true,
        paramLabel = "R",
        description =
            "The bank's reference, or your own. A repeat with the same reference has no effect.")
    String reference;

    @Mixin final WaitingOption waiting = new WaitingOption();

    Move(ProgramContext context) {
      super(context);
    }

    abstract Moved move(Desk desk, DeskRules rules, Payment payment) throws IOException;

    @Override
    final int run(Desk desk, DeskRules rules) throws IOException {
      String code = currency.toUpperCase(Locale.ROOT);
      long minor = minor(amount, code, rules.scales());
      Moved moved =
          move(desk, rules, new Payment(bank, code, minor, reference, /* byHand= */ true, who()));
      if (connection.isJson()) {
        ObjectNode answer =
            JsonNodeFactory.instance
                .objectNode()
                .put("reference", reference)
                .put("outcome", code(moved.outcome()));
        moved
            .transfer()
            .ifPresent(id -> answer.put("transfer", ledger().publicId(id).toReference()));
        moved.file().ifPresent(path -> answer.put("file", path.toString()));
        moved.order().flatMap(Paid::state).ifPresent(state -> answer.put("state", state.text()));
        print(answer);
      } else {
        print(sentence(moved.outcome(), new Amounts(rules.scales()).named(minor, code)));
        moved.file().ifPresent(path -> print("payment order for the nostro bank: " + path));
        moved.order().flatMap(Paid::remark).ifPresent(this::print);
      }
      return waiting.exitCode(moved.outcome());
    }
  }

  /**
   * Result of a command.
   *
   * @param transfer the transfer of the money, or the first one that waits
   * @param file the order for the nostro bank
   * @param order of a pay-out through a nostro account
   */
  private record Moved(
      PaymentOutcome outcome, Optional<Id> transfer, Optional<Path> file, Optional<Paid> order) {
    static Moved of(PaymentResult result, Optional<Path> file) {
      return new Moved(result.outcome(), Optional.of(result.transfer()), file, Optional.empty());
    }
  }

  @Command(
      name = "pay-in",
      description = "Record a funding payment. The policy of control says who approves it.")
  static final class PayIn extends Move {
    PayIn(ProgramContext context) {
      super(context);
    }

    @Override
    Moved move(Desk desk, DeskRules rules, Payment payment) {
      DeskBank bank = new DeskBank(new OpenDesk(desk, rules));
      if (!desk.isPaidIn(payment)) {
        bank.announcePayIn(ledger(), payment);
      }
      return Moved.of(desk.payIn(payment, bank.repayment(ledger(), payment)), Optional.empty());
    }
  }

  @Command(
      name = "pay-out",
      description = {
        "Pay out a long balance, provided that all risk tests still pass.",
        "Writes the order for the nostro bank (pacs.009.001.08) into payments/, or into bank/out/"
            + " where the table nostros has the currency."
      })
  static final class PayOut extends Move {
    PayOut(ProgramContext context) {
      super(context);
    }

    @Override
    Moved move(Desk desk, DeskRules rules, Payment payment) throws IOException {
      if (reference.length() > Pacs009.REFERENCE_MAX) {
        throw usage(
            "references in payment orders have up to " + Pacs009.REFERENCE_MAX + " characters");
      }
      Treasury.check(payment);
      Optional<Paid> paid = order(desk, rules, payment);
      if (paid.isPresent()) {
        PaymentOutcome outcome = paid.get().outcome();
        Optional<Id> transfer =
            outcome == PaymentOutcome.WAITING
                ? Optional.empty()
                : Optional.of(desk.payOut(payment).transfer());
        return new Moved(outcome, transfer, paid.get().file(), paid);
      }
      PaymentResult result = desk.payOut(payment);
      Path file =
          new PaymentFile(place.payments(), rules)
              .write(payment, ledger().find(result.transfer()).orElseThrow());
      return Moved.of(result, Optional.of(file));
    }

    private Optional<Paid> order(Desk desk, DeskRules rules, Payment payment) throws IOException {
      PayOuts payOuts =
          new PayOuts(
              ledger(),
              new DeskBank(new OpenDesk(desk, rules)),
              rules.banks(),
              new OrderFolder(BankFolder.orders(place.bank()), rules.calendars()));
      return payOuts.payByOrder(
          new io.tallystick.nostro.desk.PayOut(
              payment.bank(), payment.currency(), payment.amount(), payment.reference()),
          Use.FX,
          who());
    }
  }
}
