package io.tallystick.cards.app.cli;

import io.tallystick.cards.scheme.file.WireNames;
import io.tallystick.cards.settlement.audit.Audit;
import io.tallystick.cards.settlement.audit.Target;
import io.tallystick.program.cli.CheckCommand;
import io.tallystick.program.cli.ForeignView;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code check} and {@code resolve}. */
final class AuditCommands {
  private AuditCommands() {}

  static CheckCommand check() {
    return new CheckCommand(Program.CARDS, Optional.of(AuditCommands::unbacked));
  }

  private record Credit(ForeignTransfer transfer, Movement moved, String kind, String lacks) {
    static Credit of(ForeignTransfer credit, boolean isHold) {
      Target target = Target.of(credit.movement()).orElseThrow();
      return isHold
          ? new Credit(credit, credit.movement(), "hold", "an authorisation")
          : new Credit(credit, credit.movement(), target.credit(), target.backing());
    }

    Optional<String> submitter() {
      return Optional.of(transfer.submitter()).filter(code -> !code.isEmpty());
    }
  }

  private static CheckCommand.Unbacked unbacked(Ledger ledger) {
    Audit audit = new Audit(ledger);
    List<Credit> all =
        audit.unbacked().stream().map(one -> Credit.of(one, audit.isHold(one))).toList();
    return new CheckCommand.Unbacked(
        Listing.of(all, (one, amount) -> Money.named(amount, one.moved.ledger()))
            .field("id", one -> one.transfer.id().toReference())
            .text("unbacked", Credit::kind)
            .field("kind", Credit::kind)
            .field("debit_account_id", one -> one.moved.debit())
            .field("credit_account_id", one -> one.moved.credit())
            .amount("amount", one -> one.moved.amount())
            .text("from", one -> one.moved.debit())
            .text("to", one -> one.moved.credit())
            .field("ledger", one -> one.moved.ledger())
            .column("code", one -> one.transfer.code())
            .text("submitter", one -> one.submitter().orElse("(unsigned)"))
            .field("submitter", one -> one.submitter().orElse(null))
            .text("time", one -> ForeignView.time(one.transfer).truncatedTo(ChronoUnit.SECONDS))
            .field("time", one -> ForeignView.time(one.transfer))
            .text("id", one -> one.transfer.id().toReference())
            .column("lacks", Credit::lacks),
        all.isEmpty()
            ? "every pay-in, correction and credit to a card is backed"
            : "Unbacked credits: "
                + all.size()
                + ". Other commands count them, and can pay them out. Find the key with"
                + " ./tallystick transfer show ID, and reverse each with ./tallystick cards posting resolve ID");
  }

  @Command(
      description = "Reverse a credit that check lists as unbacked. A second person approves it.",
      footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} 0x0123456789abcdef0123456789abcdef"})
  static final class Resolve extends LedgerCommand {
    @Parameters(paramLabel = "ID", description = "As cards posting check lists it.")
    String id;

    @Option(names = "--accept", description = "Approve the credit instead; no money moves.")
    boolean keeps;

    @Mixin final RequestOptions waiting = new RequestOptions();

    private record Answer(String id, String outcome) {}

    @Override
    protected int run(Ledger ledger) {
      require(
          id.matches("0x\\p{XDigit}{32}"),
          "\"" + id + "\" is no id as cards posting check lists it: 0x and 32 hex digits");
      PaymentOutcome outcome =
          new Audit(ledger).resolve(new PublicId(Id.parse(id, Id.OPERATOR)), keeps, who());
      printJson(new Answer(id, WireNames.of(outcome)));
      if (outcome == PaymentOutcome.DONE_BEFORE) {
        print("was resolved before; nothing moved again");
      } else {
        print(sentence(outcome, id + (keeps ? " is kept" : " is reversed")));
      }
      return waiting.exitCode(outcome.isWaiting());
    }
  }
}
