package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cards.bank.CardBank;
import io.tallystick.cards.exchange.PaymentFile;
import io.tallystick.cards.flow.Catalogue;
import io.tallystick.cards.flow.Treasury;
import io.tallystick.cards.flow.Treasury.Payment;
import io.tallystick.cards.flow.Treasury.Purpose;
import io.tallystick.nostro.desk.OrderFolder;
import io.tallystick.nostro.desk.PayOuts;
import io.tallystick.nostro.desk.PayOuts.Paid;
import io.tallystick.nostro.table.Nostro.Use;
import io.tallystick.program.calendar.ShippedCalendars;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.WaitingOption;
import io.tallystick.program.file.Pacs009;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Locale;
import java.util.Objects;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code pay-in}, {@code pay-out} and {@code correct}. */
final class MoneyCommands {
  private MoneyCommands() {}

  /**
   * Result of a command.
   *
   * @param file the order for the settlement bank; empty if there is none
   * @param order of a pay-out through a nostro account
   */
  private record Moved(PaymentOutcome outcome, Optional<Path> file, Optional<Paid> order) {
    static Moved of(PaymentOutcome outcome) {
      return new Moved(outcome, Optional.empty(), Optional.empty());
    }
  }

  private abstract static class Move extends LedgerCommand {
    @Parameters(index = "0", paramLabel = "MEMBER", description = "The member's short name.")
    String member;

    @Parameters(index = "1", paramLabel = "CURRENCY", description = "Such as EUR.")
    String currency;

    @Parameters(index = "2", paramLabel = "AMOUNT", description = "Such as 12.50.")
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

    /** Refuses unknown members before money moves. */
    void requireMembers(Catalogue catalogue, Payment payment) {
      catalogue.requireMember(payment.member(), payment.currency());
    }

    abstract Moved move(Ledger ledger, Payment payment) throws IOException;

    @Override
    protected final int run(Ledger ledger) throws IOException {
      String code = currency(currency);
      Payment payment =
          new Payment(member.toUpperCase(Locale.ROOT), code, amount(amount, code), reference);
      requireMembers(new Catalogue(ledger), payment);
      Moved moved = move(ledger, payment);
      PaymentOutcome outcome = moved.outcome();
      Optional<Path> file = moved.file();
      if (connection.isJson()) {
        ObjectNode answer =
            JsonNodeFactory.instance
                .objectNode()
                .put("reference", reference)
                .put("outcome", outcome.name().toLowerCase(Locale.ROOT));
        file.ifPresent(path -> answer.put("file", path.toString()));
        moved.order().flatMap(Paid::state).ifPresent(state -> answer.put("state", state.text()));
        print(answer);
      } else {
        print(sentence(outcome, Money.format(payment.amount(), code) + ' ' + code));
      }
      if (!connection.isJson()) {
        file.ifPresent(path -> print("payment file for the settlement bank: " + path));
        moved.order().flatMap(Paid::remark).ifPresent(this::print);
      }
      return waiting.exitCode(outcome);
    }
  }

  @Command(
      name = "pay-in",
      description = "Record a member's funding payment. A second person approves it.")
  static final class PayIn extends Move {
    @Option(names = "--collateral", description = "The payment is collateral, not for settlement.")
    boolean collateral;

    PayIn(ProgramContext context) {
      super(context);
    }

    @Override
    Moved move(Ledger ledger, Payment payment) {
      Treasury treasury = new Treasury(ledger);
      Purpose purpose = collateral ? Purpose.COLLATERAL : Purpose.SETTLEMENT;
      Use use = collateral ? Use.COLLATERAL : Use.SETTLEMENT;
      CardBank bank = new CardBank();
      if (treasury.paidIn(payment).isEmpty()) {
        bank.announcePayIn(ledger, payment, use);
      }
      return Moved.of(
          treasury.payIn(payment, purpose, who(), bank.repayment(ledger, payment, use)));
    }
  }

  @Command(
      name = "pay-out",
      description = {
        "Pay out a member's balance to its bank.",
        "Writes the order for the settlement bank (pacs.009.001.08)."
      })
  static final class PayOut extends Move {
    private static final Path PAYMENTS = Path.of("data/cards/payments");

    @Option(
        names = "--payments",
        paramLabel = "DIR",
        description = {
          "Folder for the order (default: data/cards/payments; data/cards/bank/out if the table"
              + " nostros has the currency)."
        })
    Path payments;

    PayOut(ProgramContext context) {
      super(context);
    }

    @Override
    Moved move(Ledger ledger, Payment payment) throws IOException {
      if (reference.length() > Pacs009.REFERENCE_MAX) {
        throw usage("banks take references of up to " + Pacs009.REFERENCE_MAX + " characters");
      }
      if (reference.chars().anyMatch(Character::isISOControl)) {
        throw usage("a reference cannot contain control characters, such as a line break");
      }
      CardBank bank = new CardBank();
      Path folder = Objects.requireNonNullElse(payments, ServeCommand.ORDERS);
      Optional<Paid> paid =
          new PayOuts(
                  ledger,
                  bank,
                  bank.tables(ledger),
                  new OrderFolder(folder, ShippedCalendars.read()))
              .payByOrder(
                  new io.tallystick.nostro.desk.PayOut(
                      payment.member(), payment.currency(), payment.amount(), payment.reference()),
                  Use.SETTLEMENT,
                  who());
      return paid.isPresent()
          ? new Moved(paid.get().outcome(), paid.get().file(), paid)
          : payAtOnce(ledger, payment);
    }

    private Moved payAtOnce(Ledger ledger, Payment payment) throws IOException {
      Treasury treasury = new Treasury(ledger);
      PaymentOutcome outcome = treasury.payOut(payment, who());
      PaymentFile file =
          new PaymentFile(
              Objects.requireNonNullElse(payments, PAYMENTS),
              new Catalogue(ledger).asOf(Long.MAX_VALUE));
      return new Moved(
          outcome, Optional.of(file.write(payment, treasury.paidOut(payment))), Optional.empty());
    }
  }

  @Command(
      name = "correct",
      description = "Move a position from MEMBER to another member. A second person approves it.")
  static final class Correct extends Move {
    @Option(names = "--to", required = true, paramLabel = "M", description = "Who is credited.")
    String to;

    Correct(ProgramContext context) {
      super(context);
    }

    private String credited() {
      return to.toUpperCase(Locale.ROOT);
    }

    @Override
    void requireMembers(Catalogue catalogue, Payment payment) {
      super.requireMembers(catalogue, payment);
      if (credited().equals(payment.member())) {
        throw usage("--to names the member itself: a correction goes to another one");
      }
      catalogue.requireMember(credited(), payment.currency());
    }

    @Override
    Moved move(Ledger ledger, Payment payment) {
      return Moved.of(new Treasury(ledger).correct(payment, credited(), who()));
    }
  }
}
