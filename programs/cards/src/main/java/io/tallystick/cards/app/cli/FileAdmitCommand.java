package io.tallystick.cards.app.cli;

import io.tallystick.cards.clearing.booking.Admissions;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.clearing.FileReferred;
import io.tallystick.cards.scheme.event.clearing.SalesAdmitted;
import io.tallystick.program.cli.LedgerCommand;
import io.tallystick.program.cli.ProgramJson;
import io.tallystick.program.cli.RequestOptions;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Parameters;

/** {@code file admit}. */
@Command(
    description = {
      "Admit the sales of a file that a suspension has stopped. A second person approves it.",
      "Each clears once if its acquirer sends it again, unchanged, within seven days."
    },
    footer = {"", "Example:", "  ./${COMMAND-FULL-NAME} A/2"})
final class FileAdmitCommand extends LedgerCommand {
  @Parameters(paramLabel = "MEMBER/SEQUENCE", description = "As file list names it, such as A/1.")
  String name;

  @Mixin final RequestOptions waiting = new RequestOptions();

  private record Answer(String file, long sales, String outcome) {}

  @Override
  protected int run(Ledger ledger) {
    String file = FileName.of(name).orElseThrow(() -> usage(FileName.malformed(name))).toString();
    Admissions admissions = new Admissions(ledger);
    FileReferred referred =
        admissions.referred(List.of(file)).stream()
            .findFirst()
            .orElseThrow(
                () ->
                    CardError.NOTHING_TO_ADMIT.error(
                        "no finished file " + file + " has sales to admit: see cards file list"));
    PaymentOutcome outcome = admissions.request(referred, who());
    printJson(new Answer(file, referred.count(), ProgramJson.code(outcome)));
    print(sentence(outcome, "admission of " + referred.sales() + " from file " + file));
    print(
        referred.member()
            + " sends them again, unchanged and in a new file, within "
            + SalesAdmitted.VALID.toDays()
            + " days of the approval");
    return waiting.exitCode(outcome.isWaiting());
  }
}
