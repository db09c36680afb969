package io.tallystick.program.cli;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.tables.TypedAmount;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.Spec;

/** A command that uses the ledger. */
public abstract class LedgerCommand implements Callable<Integer> {
  public static final int DONE = 0;
  public static final int REFUSED = 1;

  /** Shows a second person what is waiting. */
  protected static final String APPROVALS = "./tallystick approval list control";

  private static final ObjectMapper JSON =
      new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);

  @Mixin protected final ConnectionOptions connection = new ConnectionOptions();
  @Spec protected CommandSpec spec;

  protected final ProgramContext context;

  protected LedgerCommand(ProgramContext context) {
    this.context = context;
  }

  @Override
  public final Integer call() throws Exception {
    WatchedLedger ledger = new WatchedLedger(context.connect().apply(connection));
    int exitCode;
    try {
      exitCode = run(new RequestingLedger(ledger, requester()));
    } catch (IOException | RuntimeException e) {
      Optional<FailureAfterBooking> late = FailureAfterBooking.of(e, ledger.hasBooked());
      throw late.isPresent() ? late.get() : e;
    }
    if (ledger.hasChanged() && context.out().checkError()) {
      throw FailureAfterBooking.ofOutput();
    }
    return exitCode;
  }

  /** A command without {@link RequestOptions}, such as {@code serve}, acts for no person. */
  private Requester requester() {
    return spec.mixins().values().stream()
        .map(CommandSpec::userObject)
        .filter(RequestOptions.class::isInstance)
        .map(options -> ((RequestOptions) options).requester())
        .findFirst()
        .orElse(Requester.SERVER);
  }

  /**
   * Runs the command. Returns the exit code. If a file fails after a booking, the operator is told
   * to run the same command again, so a repeat must finish the work and book nothing twice.
   */
  protected abstract int run(Ledger ledger) throws Exception;

  /** Name of the operator, for notes. */
  protected final String who() {
    return connection.by().orElse(context.environment().getOrDefault("USER", "operator"));
  }

  protected final void print(JsonNode answer) {
    try {
      context.out().println(JSON.writeValueAsString(answer));
    } catch (JsonProcessingException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Prints rows as a table or JSON. */
  protected final void print(Listing listing) {
    if (connection.isJson()) {
      print(listing.json());
    } else {
      listing.table().print(context.out());
    }
  }

  /** Prints one line, with control characters escaped. */
  protected final void print(String line) {
    context.out().println(TerminalText.of(line));
  }

  /** Prints a warning apart from the results, with control characters escaped. */
  protected final void warn(String line) {
    context.err().println("warning: " + TerminalText.of(line));
  }

  /**
   * Describes the outcome of a payment.
   *
   * @param amount with its currency
   */
  protected static String sentence(PaymentOutcome outcome, String amount) {
    return switch (outcome) {
      case DONE -> "done: " + amount;
      case DONE_BEFORE -> "was done before under this reference; nothing moved again";
      case WAITING -> "waits for a second person: " + APPROVALS;
    };
  }

  /** A usage error of this command. */
  protected final ParameterException usage(String message) {
    return new ParameterException(spec.commandLine(), TerminalText.of(message));
  }

  /** The currency code in an argument, in capitals. */
  protected final String currency(String text) {
    try {
      return Currency.getInstance(text.toUpperCase(Locale.ROOT)).getCurrencyCode();
    } catch (IllegalArgumentException e) {
      throw usage("\"" + text + "\" is no currency of ISO 4217, such as EUR");
    }
  }

  /** The amount in an argument, in minor units. */
  protected final long amount(String text, String currency) {
    return amount(text, currency, Money.scale(currency));
  }

  /**
   * The amount in an argument, in minor units of a ledger with its own scale.
   *
   * @param scale decimal places of the ledger
   */
  protected final long amount(String text, String currency, int scale) {
    long amount;
    try {
      amount = TypedAmount.minorUnits(text, currency, scale);
    } catch (TallystickException e) {
      throw usage(Failures.text(e));
    }
    if (amount == 0) {
      throw usage("an amount is more than 0");
    }
    return amount;
  }
}
