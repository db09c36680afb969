package io.tallystick.program.cli;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.Locale;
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

  protected PaymentCommand(ProgramContext context) {
    super(context);
  }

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
    if (connection.isJson()) {
      ObjectNode answer =
          JsonNodeFactory.instance
              .objectNode()
              .put("reference", reference)
              .put("outcome", report.outcome().name().toLowerCase(Locale.ROOT));
      report.transfer().ifPresent(id -> answer.put("transfer", id));
      report.file().ifPresent(path -> answer.put("file", path.toString()));
      report.state().ifPresent(state -> answer.put("state", state));
      print(answer);
    } else {
      print(sentence(report.outcome(), moved));
      String label = report.state().isPresent() ? fileLabel() : "payment advice";
      report.file().ifPresent(path -> print(label + ": " + path));
      report.remark().ifPresent(this::print);
    }
  }
}
