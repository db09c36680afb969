package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.file.MemberName;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.window.Suspensions;
import io.tallystick.cards.settlement.bank.CardBank;
import io.tallystick.cards.settlement.payment.CardPayments.Payment;
import io.tallystick.cards.settlement.payment.MemberDebts;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.PaymentReport;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.Locale;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** The commands for a member in default. */
final class MemberCommands {
  private MemberCommands() {}

  private abstract static class Change extends LedgerCommand {
    /** Leaves room in a note of 1,024 bytes. */
    private static final int REASON_CHARACTERS_MAX = 200;

    @Parameters(paramLabel = "MEMBER", description = "The member's short name.")
    String member;

    @Option(
        names = "--reason",
        required = true,
        paramLabel = "TEXT",
        description = "Why, for the approver and the record.")
    String reason;

    @Mixin final RequestOptions waiting = new RequestOptions();

    private final String state;

    /**
     * @param state what the member is afterwards
     */
    Change(String state) {
      this.state = state;
    }

    private record Answer(String member, String outcome) {}

    abstract PaymentOutcome change(Suspensions suspensions, String code);

    @Override
    protected final int run(Ledger ledger) {
      String code = new Catalogue(ledger).member(member.toUpperCase(Locale.ROOT)).code();
      require(!code.equals(MemberName.NETWORK), "the network itself is never suspended");
      if (reason.isBlank() || reason.length() > REASON_CHARACTERS_MAX) {
        throw usage("--reason takes 1 to " + REASON_CHARACTERS_MAX + " characters");
      }
      PaymentOutcome outcome = change(new Suspensions(ledger), code);
      printJson(new Answer(code, ProgramJson.code(outcome)));
      String result = code + " is " + state;
      print(
          outcome == PaymentOutcome.DONE_BEFORE
              ? "nothing changed: " + result
              : sentence(outcome, result));
      return waiting.exitCode(outcome.isWaiting());
    }
  }

  @Command(
      description = {
        "Suspend a member. A second person approves it.",
        "It gets no new authorisations and no pay-outs. Approved sales and disputes go on."
      },
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B --reason 'window 7 is unpaid'"})
  static final class Suspend extends Change {
    Suspend() {
      super("suspended");
    }

    @Override
    PaymentOutcome change(Suspensions suspensions, String code) {
      return suspensions.suspend(code, reason, who());
    }
  }

  @Command(
      description = "End a member's suspension. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B --reason 'has paid its debt'"})
  static final class Reinstate extends Change {
    Reinstate() {
      super("in good standing");
    }

    @Override
    PaymentOutcome change(Suspensions suspensions, String code) {
      return suspensions.reinstate(code, reason, who());
    }
  }

  @Command(
      description = "Repay a member's debt from its collateral. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B EUR 200 --reference default-1"})
  static final class Draw extends MoneyCommands.Move {
    @Override
    PaymentReport move(Ledger ledger, Payment payment) {
      return collected(ledger, new MemberDebts(ledger).draw(payment, who()));
    }
  }

  @Command(
      description =
          "Write off a member's debt at the network's expense. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} B EUR 50 --reference default-1"})
  static final class WriteOff extends MoneyCommands.Move {
    @Override
    void requireMembers(Catalogue catalogue, Payment payment) {
      super.requireMembers(catalogue, payment);
      if (payment.member().equals(MemberName.NETWORK)) {
        throw usage("the network's own debt ends only by a pay-in");
      }
      catalogue.requireMember(MemberName.NETWORK, payment.currency());
    }

    @Override
    PaymentReport move(Ledger ledger, Payment payment) {
      // The member's funds repay what they can first.
      new CardBank().collectDebts(ledger);
      return collected(ledger, new MemberDebts(ledger).writeOff(payment, who()));
    }
  }

  private static PaymentReport collected(Ledger ledger, PaymentOutcome outcome) {
    if (!outcome.isWaiting()) {
      new CardBank().collectDebts(ledger);
    }
    return PaymentReport.of(outcome);
  }
}
