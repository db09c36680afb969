package io.tallystick.cards.cli;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.cards.audit.Audit;
import io.tallystick.cards.audit.Target;
import io.tallystick.cards.file.WireNames;
import io.tallystick.program.cli.CheckCommand;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.Listing;
import io.tallystick.program.cli.Money;
import io.tallystick.program.cli.ProgramContext;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.AccountKind.Program;
import io.tallystick.program.ledger.ForeignTransfer;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import io.tallystick.tables.TextTable;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code check} and {@code resolve}. */
final class AuditCommands {
  private AuditCommands() {}

  static CheckCommand check(ProgramContext context) {
    return new CheckCommand(context, Program.CARDS, Optional.of(AuditCommands::unbacked));
  }

  private static CheckCommand.Unbacked unbacked(Ledger ledger) {
    ArrayNode all = JsonNodeFactory.instance.arrayNode();
    TextTable table =
        new TextTable(
            "unbacked", "amount", "from", "to", "code", "submitter", "time", "id", "lacks");
    Audit audit = new Audit(ledger);
    for (ForeignTransfer credit : audit.unbacked()) {
      Movement moved = credit.movement();
      Target target = Target.of(moved).orElseThrow();
      boolean isHold = audit.isHold(credit);
      String kind = isHold ? "hold" : target.credit();
      String backing = isHold ? "an authorisation" : target.backing();
      Instant time = Instant.ofEpochSecond(0, credit.timestampNs());
      table.row(
          kind,
          Money.format(moved.amount(), moved.ledger()) + ' ' + moved.ledger(),
          moved.debit(),
          moved.credit(),
          Integer.toString(credit.code()),
          credit.submitter().isEmpty() ? "(unsigned)" : credit.submitter(),
          time.truncatedTo(ChronoUnit.SECONDS).toString(),
          credit.id().toReference(),
          backing);
      all.addObject()
          .put("id", credit.id().toReference())
          .put("kind", kind)
          .put("debit_account_id", moved.debit())
          .put("credit_account_id", moved.credit())
          .put("amount", Long.toString(moved.amount()))
          .put("ledger", moved.ledger())
          .put("code", credit.code())
          .put("submitter", credit.submitter().isEmpty() ? null : credit.submitter())
          .put("time", time.toString())
          .put("lacks", backing);
    }
    return new CheckCommand.Unbacked(
        new Listing(all, table),
        all.isEmpty()
            ? "every pay-in, correction and credit to a card is backed"
            : "Unbacked credits: "
                + all.size()
                + ". Other commands count them, and can pay them out. Find the key with"
                + " ./tallystick transfer show ID, and reverse each with ./tallystick cards resolve ID");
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

    Resolve(ProgramContext context) {
      super(context);
    }

    @Override
    protected int run(Ledger ledger) {
      if (!id.matches("0x\\p{XDigit}{32}")) {
        throw usage(
            "\"" + id + "\" is no id as cards posting check lists it: 0x and 32 hex digits");
      }
      PaymentOutcome outcome =
          new Audit(ledger).resolve(new PublicId(Id.parse(id, Id.OPERATOR)), keeps, who());
      if (connection.isJson()) {
        print(
            JsonNodeFactory.instance
                .objectNode()
                .put("id", id)
                .put("outcome", WireNames.of(outcome)));
      } else if (outcome == PaymentOutcome.DONE_BEFORE) {
        print("was resolved before; nothing moved again");
      } else {
        print(sentence(outcome, id + (keeps ? " is kept" : " is reversed")));
      }
      return waiting.exitCode(outcome.isWaiting());
    }
  }
}
