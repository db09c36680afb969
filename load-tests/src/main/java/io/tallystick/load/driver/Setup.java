package io.tallystick.load.driver;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.base.process.Waiting;
import io.tallystick.load.http.JsonClient;
import io.tallystick.load.process.Required;
import io.tallystick.load.process.Sleep;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.function.Supplier;

/** Declares the ledger and creates the accounts of a run, unless they exist. */
public record Setup(JsonClient client) {
  private static final int ROWS = io.tallystick.settlement.Body.ROWS_MAX;
  private static final int ACCOUNT_CODE = 100;
  private static final int ATTEMPTS_MAX = 200;
  private static final long BACK_OFF_MS = 50;

  /** A key that may not declare ledgers uses an existing one. */
  private static final int FORBIDDEN = 403;

  /** One limit of each kind, so high that all are checked and none refuses. */
  private static final String POLICY =
      "{\"version\":0,\"transfer_max\":1000000,\"windows\":["
          + "{\"seconds\":60,\"count_max\":1000000000},"
          + "{\"seconds\":86400,\"amount_max\":1000000000000000}]}";

  /** Prepares a run, and returns the number of its ledger. */
  static int prepare(
      DriverOptions options, Target target, RequestSigner signer, PrintWriter progress)
      throws IOException {
    Supplier<JsonClient> clients =
        () ->
            new JsonClient(
                target.urls().get(0), target.certificates(), signer, options.graceSeconds * 1000L);
    int ledger;
    try (JsonClient client = clients.get()) {
      ledger = new Setup(client).ledger(options.ledger);
    }
    if (!options.noSetup) {
      long start = System.nanoTime();
      accountsInParallel(clients, options.scenario, options.ledger, options.accounts(), 2);
      progress.printf(
          Locale.ROOT,
          "%,d accounts ready after %,d ms%n",
          options.accounts(),
          Waiting.msSince(start));
      progress.flush();
    }
    return ledger;
  }

  /** Declares a currency ledger of scale 2 and returns its number. */
  public int ledger(String code) throws IOException {
    String body = "{\"code\":\"" + code + "\",\"scale\":2}";
    JsonClient.Answer declared =
        postUntilTaken("/v1/ledgers", body.getBytes(StandardCharsets.US_ASCII));
    if (declared.status() != FORBIDDEN) {
      accept(declared, "ledger " + code);
    }
    for (JsonNode ledger : rows(client.require("/v1/ledgers"))) {
      if (code.equals(ledger.path("code").asText())) {
        for (String field : new String[] {"id", "ledger", "number"}) {
          int number = ledger.path(field).asInt(0);
          if (number != 0) {
            return number;
          }
        }
      }
    }
    throw Required.failed("ledger_missing", "/v1/ledgers does not show " + code);
  }

  /** The rows of a response, which may be a list or a page. */
  public static Iterable<JsonNode> rows(JsonNode document) {
    if (document.isArray()) {
      return document;
    }
    for (JsonNode field : document) {
      if (field.isArray()) {
        return field;
      }
    }
    return document;
  }

  /** Creates accounts {@code first} … {@code first + count - 1}. */
  public void accounts(String ledger, long first, long count) throws IOException {
    accounts(ledger, first, count, "");
  }

  /** The same for guarded accounts, each with a policy that allows the driver's transfers. */
  void guardedAccounts(String ledger, long first, long count) throws IOException {
    accounts(ledger, first, count, ",\"flags\":[\"guarded\"]");
    byte[] policy = POLICY.getBytes(StandardCharsets.US_ASCII);
    for (long id = first; id < first + count; id++) {
      JsonClient.Answer set = postUntilTaken("/v1/accounts/" + id + "/policy", policy);
      // Set by an earlier run.
      if (!set.body().path("code").asText().equals("version_conflict")) {
        accept(set, "policy of account " + id);
      }
    }
  }

  private void accounts(String ledger, long first, long count, String more) throws IOException {
    for (long done = 0; done < count; done += ROWS) {
      int rows = (int) Math.min(ROWS, count - done);
      byte[] body = accountsBody(ledger, first + done, rows, more);
      accept(postUntilTaken("/v1/accounts", body), "accounts");
    }
  }

  private JsonClient.Answer postUntilTaken(String path, byte[] body) throws IOException {
    JsonClient.Answer answer = client.post(path, body);
    for (int i = 0; i < ATTEMPTS_MAX && (answer.status() >= 500 || answer.status() == 429); i++) {
      Sleep.forMs(BACK_OFF_MS);
      answer = client.post(path, body);
    }
    return answer;
  }

  private static byte[] accountsBody(String ledger, long first, int rows, String more) {
    StringBuilder text = new StringBuilder(rows * 56);
    for (int i = 0; i < rows; i++) {
      text.append(i == 0 ? '[' : ',')
          .append("{\"id\":\"")
          .append(first + i)
          .append("\",\"ledger\":\"")
          .append(ledger)
          .append("\",\"code\":")
          .append(ACCOUNT_CODE)
          .append(more)
          .append('}');
    }
    return text.append(']').toString().getBytes(StandardCharsets.US_ASCII);
  }

  private static void accept(JsonClient.Answer answer, String what) {
    if (!answer.ok()) {
      throw Required.failed(
          "setup_refused",
          "creating " + what + " answered " + answer.status() + " " + answer.body());
    }
    for (JsonNode row : rows(answer.body())) {
      String result = row.path("result").asText("");
      if (!result.isEmpty() && !result.equals("created") && !result.equals("exists")) {
        throw TallystickException.of(
            ErrorKind.UNPROCESSABLE, "setup_refused", "creating " + what + ": " + row);
      }
    }
  }

  /** Creates accounts over several connections at once. */
  static void accountsInParallel(
      Supplier<JsonClient> clients, Scenario scenario, String ledger, long count, int connections) {
    long first = scenario.firstAccount();
    long share = (count + connections - 1) / connections;
    Thread[] threads = new Thread[connections];
    Exception[] failures = new Exception[connections];
    for (int i = 0; i < connections; i++) {
      int index = i;
      long from = Math.min(count, i * share);
      long rows = Math.min(count, from + share) - from;
      threads[i] =
          new Thread(
              () -> {
                try (JsonClient client = clients.get()) {
                  Setup setup = new Setup(client);
                  if (scenario.guarded()) {
                    setup.guardedAccounts(ledger, first + from, rows);
                  } else {
                    setup.accounts(ledger, first + from, rows);
                  }
                } catch (IOException | RuntimeException e) {
                  failures[index] = e;
                }
              },
              "setup-" + i);
      threads[i].start();
    }
    Threads.join(threads);
    for (Exception failure : failures) {
      if (failure instanceof RuntimeException refusal) {
        throw refusal;
      }
      if (failure != null) {
        String message = "creating accounts failed: " + failure.getMessage();
        throw TallystickException.of(ErrorKind.UNAVAILABLE, "setup_failed", message, failure);
      }
    }
  }
}
