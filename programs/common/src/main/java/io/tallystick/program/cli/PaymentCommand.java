package io.tallystick.program.cli;

import java.nio.file.Path;
import java.util.Optional;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/**
 * A command of the form {@code MEMBER CURRENCY AMOUNT --reference R}, such as a pay-in or pay-out.
 * A subclass declares the first parameter, under its program's word for a member.
 */
public abstract class PaymentCommand extends LedgerCommand {
  @Parameters(index = "1", paramLabel = "CURRENCY", description = "Such as EUR.")
  protected String currency;

  @Parameters(index = "2", paramLabel = "AMOUNT", description = "Such as 12.50.")
  protected String amount;

  @Option(
      names = "--reference",
      required = true,
      paramLabel = "R",
      description =
          "The bank's reference, or your own. A repeat with the same reference has no effect.")
  protected String reference;

  private record Answer(
      String reference,
      String outcome,
      Optional<String> transfer,
      Optional<Path> file,
      Optional<String> state) {}

  /** The words before the path of an order. */
  protected String fileLabel() {
    return "payment file for the settlement bank";
  }

  /**
   * Prints the result as text or JSON.
   *
   * @param moved the amount with its currency
   */
  protected final void print(PaymentReport report, String moved) {
    String outcome = ProgramJson.code(report.outcome());
    printJson(new Answer(reference, outcome, report.transfer(), report.file(), report.state()));
    print(sentence(report.outcome(), moved));
    String label = report.state().isPresent() ? fileLabel() : "payment advice";
    report.file().ifPresent(path -> print(label + ": " + path));
    report.remark().ifPresent(this::print);
  }
}
