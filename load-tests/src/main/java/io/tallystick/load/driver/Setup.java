package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.client.AccountFlag;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.LedgerInfo;
import io.tallystick.client.NewAccount;
import io.tallystick.client.Retries;
import io.tallystick.client.RowResult;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.FirstPolicy;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.stream.LongStream;

/**
 * Declares the ledger and creates the accounts of a run, unless they exist. Every step is
 * idempotent, so several generators may prepare one ledger at the same time.
 */
final class Setup {
  private static final int ACCOUNT_CODE = 100;
  private static final int CONNECTIONS = 2;
  private static final int SCALE = 2;

  private final DriverOptions options;
  private final LedgerClient client;
  private final Retries retries;

  private Setup(DriverOptions options, LedgerClient client) {
    this.options = options;
    this.client = client;
    this.retries = Retries.of(client.options().retryFor().toMillis());
  }

  /**
   * Prepares a run, and returns the number of its ledger.
   *
   * @param signer null for unsigned requests
   * @throws IOException if no server answers
   */
  static int prepare(
      DriverOptions options, Target target, RequestSigner signer, PrintWriter progress)
      throws IOException {
    Duration grace = Duration.ofSeconds(options.graceSeconds);
    try (LedgerClient client =
        LedgerClient.connect(
            target.client(target.urls(), signer).answerWithin(grace).retryFor(grace))) {
      Setup setup = new Setup(options, client);
      setup.requireServer();
      int ledger = setup.ledger();
      if (!options.noSetup) {
        long start = System.nanoTime();
        setup.accounts();
        progress.printf(
            Locale.ROOT,
            "%,d accounts ready after %,d ms%n",
            options.accounts(),
            Waiting.msSince(start));
        progress.flush();
      }
      return ledger;
    }
  }

  /** Without retries, so that a wrong URL fails at once. A refusal is left to the next request. */
  private void requireServer() throws IOException {
    try (LedgerClient once = client.with(same -> same.retryFor(Duration.ZERO))) {
      once.api().get("/v1/ledgers");
    } catch (TallystickException failure) {
      if (failure.getCause() instanceof IOException) {
        throw new IOException(failure.getMessage(), failure);
      }
    }
  }

  private int ledger() {
    String code = options.ledger;
    ObjectNode ledger = JsonNodeFactory.instance.objectNode().put("code", code).put("scale", SCALE);
    try {
      JsonNode answer = retries.run(() -> client.api().post("/v1/ledgers", ledger));
      accept(answer.path("result").asText(), "ledger " + code);
    } catch (TallystickException refused) {
      // A key that may not declare ledgers uses an existing one.
      if (refused.kind() != ErrorKind.FORBIDDEN) {
        throw refused;
      }
    }
    return client.ledgers().stream()
        .filter(known -> known.code().equals(code))
        .map(LedgerInfo::number)
        .findFirst()
        .orElseThrow(() -> LoadError.LEDGER_MISSING.error("/v1/ledgers does not show " + code));
  }

  private void accounts() {
    long first = options.scenario.firstAccount();
    long end = first + options.accounts();
    long share = (options.accounts() + CONNECTIONS - 1) / CONNECTIONS;
    List<CompletableFuture<Void>> parts = new ArrayList<>();
    for (long next = first; next < end; next += share) {
      long from = next;
      parts.add(
          CompletableFuture.runAsync(
              () -> accounts(from, Math.min(end, from + share)),
              part -> new Thread(part, "setup").start()));
    }
    try {
      CompletableFuture.allOf(parts.toArray(CompletableFuture[]::new)).join();
    } catch (CompletionException failed) {
      throw failed.getCause() instanceof TallystickException known ? known : failed;
    }
  }

  /** Creates the accounts from {@code first} up to, but not including, {@code end}. */
  private void accounts(long first, long end) {
    boolean guarded = options.scenario.guarded();
    for (long from = first; from < end; from += LedgerClient.ROWS_MAX) {
      List<NewAccount> rows =
          LongStream.range(from, Math.min(end, from + LedgerClient.ROWS_MAX))
              .mapToObj(id -> NewAccount.of(Long.toString(id), options.ledger, ACCOUNT_CODE))
              .map(account -> guarded ? account.with(AccountFlag.GUARDED) : account)
              .toList();
      List<RowResult> results = client.createAccounts(rows);
      for (int i = 0; i < rows.size(); i++) {
        accept(results.get(i).result(), "account " + rows.get(i).id());
        if (guarded) {
          setPolicy(rows.get(i).id());
        }
      }
    }
  }

  /** One limit of each kind, so high that all are checked and none refuses. */
  private void setPolicy(String account) {
    ObjectNode policy = JsonNodeFactory.instance.objectNode();
    policy.put("version", 0).put("transfer_max", 1_000_000);
    policy
        .putArray("windows")
        .add(policy.objectNode().put("seconds", 60).put("count_max", 1_000_000_000))
        .add(policy.objectNode().put("seconds", 86_400).put("amount_max", 1_000_000_000_000_000L));
    FirstPolicy.set(client, retries, account, policy);
  }

  private static void accept(String result, String what) {
    if (!result.equals("created") && !result.equals("exists")) {
      throw LoadError.SETUP_REFUSED
          .as(ErrorKind.UNPROCESSABLE)
          .error("creating " + what + ": " + result);
    }
  }
}
