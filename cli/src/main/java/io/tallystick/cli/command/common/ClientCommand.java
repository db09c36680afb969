package io.tallystick.cli.command.common;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.console.Remedies;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Failure;
import io.tallystick.options.grammar.FailureReport;
import io.tallystick.protocol.Id;
import io.tallystick.tables.TypedAmount;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Function;
import picocli.CommandLine.Mixin;

/** Base class of commands that send requests to a server. */
public abstract class ClientCommand extends ResultCommand implements FailureReport {
  @Mixin protected final ServerOption server = new ServerOption();

  @Override
  public final Integer call() throws Exception {
    ClientOptions once = server.options();
    // With several nodes, a retry can reach another one, or outlast an election.
    ClientOptions options = once.otherUrls().isEmpty() ? once : once.retryFor(RetryOption.BRIEF);
    try (LedgerClient client = LedgerClient.connect(options)) {
      if (participantOwnsKey()) {
        server.checkKeyOwner(client, options);
      }
      return run(client);
    }
  }

  @Override
  public Failure explain(Throwable thrown) {
    return Remedies.explain(thrown);
  }

  @Override
  public final int exitCodeIfReaderLeft() {
    return ExitCode.READER_LEFT;
  }

  /** Whether {@code --participant} must name the owner of the key. */
  protected boolean participantOwnsKey() {
    return true;
  }

  /** Runs the command; returns the exit code. */
  protected abstract int run(LedgerClient client) throws Exception;

  /**
   * Reports the result of a request with one row, and returns the exit code.
   *
   * @param what its subject, such as {@code account shop:7}
   * @param done the line to print for a row that took effect
   */
  protected final int report(JsonNode response, String what, Function<JsonNode, String> done) {
    JsonNode row = RowAnswer.only(response);
    if (output.json) {
      output.print(row);
    } else if (RowAnswer.isDone(row)) {
      out().println(done.apply(row));
    } else {
      RowAnswer.printRefusal(console(), what, row);
    }
    return RowAnswer.exitCode(row);
  }

  /** The given code, or that of {@code --participant}; a usage error if both are missing. */
  protected final String participantOr(String code) {
    if (code != null) {
      return code;
    }
    return server
        .participant()
        .orElseThrow(() -> usage("missing participant: give CODE or --participant"));
  }

  /** Returns the text if it is a valid id or name; otherwise a usage error. */
  public final String id(String what, String text) {
    try {
      Id.form(text);
      return text;
    } catch (TallystickException e) {
      throw usage(what + " \"" + text + "\": expected " + e.getMessage());
    }
  }

  /** Like {@link #id}, for an option whose value is null if it was not given. */
  public final Optional<String> optionalId(String option, String text) {
    return Optional.ofNullable(text).map(given -> id(option, given));
  }

  /** The decimal amount in an option, in minor units; otherwise a usage error. */
  public final long minorUnits(String option, String text, LedgerInfo ledger) {
    try {
      return TypedAmount.minorUnits(text, ledger.code(), ledger.scale());
    } catch (TallystickException e) {
      throw usage(option + " " + text + ": expected " + e.getMessage());
    }
  }

  /** Prints a remark beside the results; it may contain text from users. */
  public final void note(String text) {
    err().println(TerminalText.of(text));
  }

  /** Returns the text if it is 32 bytes as hex digits; the error does not repeat a secret. */
  protected final String hex(String option, String text) {
    if (!text.matches("[0-9a-fA-F]{64}")) {
      throw usage(
          option + ": expected 32 bytes as 64 hex digits; see ./tallystick escrow secret create");
    }
    return text;
  }

  /** The value of {@code --amount} in minor units; otherwise a usage error. */
  public final long minorUnits(String amount, LedgerInfo ledger) {
    return minorUnits("--amount", amount, ledger);
  }

  /** The first 16 bytes of the SHA-256 of {@code --document}, for {@code user_data_128}. */
  protected final Id documentId(Path document) {
    try {
      ByteBuffer digest = ByteBuffer.wrap(DocumentDigest.of(document));
      return new Id(digest.getLong(), digest.getLong());
    } catch (IOException e) {
      throw usage("--document " + document + " cannot be read: " + e.getMessage());
    }
  }
}
