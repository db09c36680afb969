package io.tallystick.nostro.cli;

import io.tallystick.nostro.desk.Booker;
import io.tallystick.nostro.message.Counterparty;
import io.tallystick.nostro.message.PostalAddress;
import io.tallystick.nostro.order.OrderState;
import io.tallystick.nostro.payout.PayOutFolders;
import io.tallystick.nostro.payout.PayOuts.Paid;
import io.tallystick.nostro.payout.Returns;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code bank item return}. */
@Command(
    description = {
      "Return an unidentified credit to its payer by a payment order.",
      "A second person approves it; then serve pays it, or this command again."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} ENTRY"})
final class ReturnCommand extends BankCommand {
  @Parameters(paramLabel = "ITEM", description = "As bank item list names it.")
  String item;

  @Option(
      names = "--payer-account",
      paramLabel = "ACCOUNT",
      description = "The payer's account (default: the statement's).")
  String account = "";

  @Option(
      names = "--payer-bic",
      paramLabel = "BIC",
      description = "The payer's bank (default: the statement's).")
  String bic = "";

  @Option(
      names = "--payer-name",
      paramLabel = "NAME",
      description = "The payer's name (default: the statement's).")
  String name = "";

  @Option(names = "--payer-street", paramLabel = "TEXT", description = "Street and number.")
  String street = "";

  @Option(names = "--payer-post-code", paramLabel = "CODE", description = "The post code.")
  String postCode = "";

  @Option(
      names = "--payer-town",
      paramLabel = "TOWN",
      description = "With --payer-country, replaces the whole address of the statement.")
  String town = "";

  @Option(names = "--payer-country", paramLabel = "CODE", description = "Two letters, such as GB.")
  String country = "";

  @Option(
      names = "--folder",
      paramLabel = "DIR",
      description = "The program's folder (default: ${DEFAULT-VALUE}).")
  Path folder;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      description = "Folder for the order (default: bank/out in the program's folder).")
  Path payments;

  @Option(
      names = "--further",
      description = "It is not the money of a manual pay-in with the same amount.")
  boolean isFurther;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(String outcome, Optional<String> state, Optional<Path> file) {}

  ReturnCommand(Path folder) {
    this.folder = folder;
  }

  @Override
  protected int run(Ledger ledger) throws IOException {
    PayOutFolders folders = PayOutFolders.ofCommand(folder, Optional.ofNullable(payments));
    PostalAddress address = new PostalAddress(street, postCode, town, country);
    Counterparty payer = new Counterparty(account, "", name, bic, address, /* isCompany= */ false);
    Returns returns =
        new Returns(ledger, program, program.tables(ledger), folders, Booker.OPERATOR);
    if (!isFurther) {
      returns.requireNoEqualPayIn(item);
    }
    Paid paid = returns.giveBack(item, payer, who());
    printJson(
        new Answer(
            ProgramJson.code(paid.outcome()), paid.state().map(OrderState::text), paid.file()));
    print(sentence(paid.outcome(), "the return of " + item + " is ordered"));
    paid.file().ifPresent(file -> print("payment file for the settlement bank: " + file));
    paid.remark().ifPresent(this::print);
    if (paid.outcome().isWaiting()) {
      print("once it is approved, serve pays it; or run this command again");
    }
    return waiting.exitCode(paid.outcome().isWaiting());
  }
}
