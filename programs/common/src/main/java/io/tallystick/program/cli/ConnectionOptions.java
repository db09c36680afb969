package io.tallystick.program.cli;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ClientOptions;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Retries;
import io.tallystick.client.RowResult;
import io.tallystick.options.ConnectionOption;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.remote.FirstAnswer;
import io.tallystick.program.remote.RemoteLedger;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.Roles;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.Predicate;
import picocli.CommandLine.Option;

/** Connection options of all commands that use a ledger. */
public final class ConnectionOptions extends ConnectionOption {
  private static final long PAUSE_TOLD_MS = 32 * Retries.FIRST_PAUSE_MS;

  @Option(names = "--json", description = "Print JSON.")
  boolean json;

  @Option(
      names = "--by",
      paramLabel = "NAME",
      description = "Name of the operator, recorded in notes (default: your user name).")
  String by;

  @Option(
      names = {"-h", "--help"},
      usageHelp = true,
      description = "Print this help.")
  boolean help;

  /** The name for notes, if one was given. */
  public Optional<String> by() {
    return Optional.ofNullable(by);
  }

  /** The name that the policy of control gives to this connection's key. */
  Optional<String> keyName() {
    try {
      ClientOptions options = client();
      return options
          .signer()
          .flatMap(signer -> KeyNames.of(options, KeyIds.text(signer.key().id())));
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Connects to the ledger and waits for its first response.
   *
   * @param bodiesInFlight maximum number of concurrent requests with transfers
   * @param isOurs selects the program's own transfers
   */
  public Ledger ledger(int bodiesInFlight, Predicate<Settled> isOurs) {
    try {
      ClientOptions options = client().inFlight(bodiesInFlight).onRetry(this::tellOutage);
      FirstAnswer.await(options);
      LedgerClient connected = LedgerClient.connect(options);
      checkKeyOwner(connected, options);
      RemoteLedger ledger =
          new RemoteLedger(connected, isOurs, this::warn, Optional.of(snapshotFolder()));
      ledger.restrictOlderAccounts();
      return ledger;
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /**
   * Adds a key that can read, and submit only some transfers, to the participant that owns the
   * programs' accounts. Requires the role {@code admin}.
   */
  public RowResult addLimitedKey(byte[] publicKey, List<KeyLimit> limits) throws IOException {
    try (LedgerClient connected = LedgerClient.connect(client())) {
      String owner = Json.text(connected.api().get("/v1/accounts/" + Ops.CONTROL), "owner");
      return connected
          .participants()
          .addKey(
              owner.isEmpty() ? "operator" : owner, publicKey, Roles.SUBMIT | Roles.READ, limits);
    }
  }

  /** Connects to the same server with an operator's key, for submissions only. */
  Ledger ledgerAs(Path operatorKey) throws IOException {
    ClientOptions options = client().signedBy(operatorKey).participant("");
    return new RemoteLedger(LedgerClient.connect(options), settled -> false);
  }

  private Path snapshotFolder() {
    return invocation()
        .path(invocation().environment().getOrDefault("TALLYSTICK_SNAPSHOTS", "data/snapshots"));
  }

  private void warn(String line) {
    spec.commandLine().getErr().println("warning: " + line);
  }

  /** Reports an outage once, after 3 s: pauses double from 0.1 s. */
  private void tellOutage(TallystickException failure, long pauseMs) {
    if (pauseMs == PAUSE_TOLD_MS) {
      spec.commandLine()
          .getErr()
          .println(failure.getMessage() + " Asking again for up to 2 minutes.");
    }
  }
}
