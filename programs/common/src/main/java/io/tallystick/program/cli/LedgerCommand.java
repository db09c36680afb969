package io.tallystick.program.cli;

import io.tallystick.base.Lazy;
import io.tallystick.base.TallystickException;
import io.tallystick.options.ExitCode;
import io.tallystick.program.currency.Money;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PaymentOutcome;
import io.tallystick.program.ledger.RequestingLedger;
import io.tallystick.program.ledger.RequestingLedger.Requester;
import io.tallystick.tables.TypedAmount;
import java.io.IOException;
import java.util.Currency;
import java.util.Locale;
import java.util.Optional;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Model.CommandSpec;

/** A command that uses the ledger. */
public abstract class LedgerCommand extends ProgramCommand {
  /** Shows a second person what is waiting. */
  protected static final String APPROVALS = "./tallystick approval list control";

  protected static final String WAITS = "waits for a second person: " + APPROVALS;

  @Mixin protected final ConnectionOptions connection = new ConnectionOptions();

  private final Lazy<Optional<String>> keyName = new Lazy<>(connection::keyName);

  @Override
  public final Integer call() throws Exception {
    WatchedLedger ledger = new WatchedLedger(context.connect().apply(connection));
    DrillFolders.prepare(spec, ledger);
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

  /** Name of the operator, for notes. In a container there is often no user, but a named key. */
  protected final String who() {
    Optional<String> user = Optional.ofNullable(context.environment().get("USER"));
    return connection.by().or(() -> user).or(keyName::get).orElse("operator");
  }

  private record Waiting(boolean waiting) {}

  /** Reports that a file was not imported, since a request waits. Returns the exit code. */
  protected final int fileWaits() {
    printJson(new Waiting(true));
    printFileWaits("the file");
    return ExitCode.WAITS;
  }

  protected final void printFileWaits(String name) {
    print(name + ' ' + WAITS);
    print("once it is approved, run this command again");
  }

  /**
   * Reports a request that the server carries out after its approval. Returns the exit code.
   *
   * @param what such as {@code the amendment}
   */
  protected final int changeWaits(String what) {
    printJson(new Waiting(true));
    printChangeWaits(what);
    return ExitCode.WAITS;
  }

  protected final void printChangeWaits(String what) {
    print(what + ' ' + WAITS);
    print("once it is approved, serve carries it out; without a server, run this command again");
  }

  private record Csv(String table, String csv) {}

  /** Prints a table of reference data as it can be imported again. */
  protected final void printCsv(String table, String csv) {
    printJson(new Csv(table, csv));
    context.out().print(isJson() ? "" : csv);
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
      case WAITING -> WAITS;
    };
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
    try {
      long amount = TypedAmount.minorUnits(text, currency, scale);
      require(amount != 0, "an amount is more than 0");
      return amount;
    } catch (TallystickException e) {
      throw usage(Failures.text(e));
    }
  }
}
