package io.tallystick.gatling.ledger;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Transfer;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Creates ledgers, accounts and transfers before a run. Those of earlier runs are kept, so
 * simulations can run repeatedly against the same node. Any other account may hold real money, and
 * is refused.
 */
public final class LedgerSetup {
  private static final int ROWS_MAX = 8_190;
  private static final int SCALE = 2;
  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final Set<String> DONE = Set.of("created", "exists");

  /** "gatling" in ASCII. The ledger compares it when an account is created again. */
  private static final String MARK = Long.toString(0x67_6174_6c69_6e67L);

  private final LedgerClient client;

  /**
   * @param urls where the nodes or gateways listen
   * @param signer signs the requests; empty if the node requires no signatures
   * @param tls certificates for https; empty for those of the JDK
   */
  public LedgerSetup(List<URI> urls, Optional<RequestSigner> signer, Optional<ClientTls> tls) {
    client = new LedgerClient(urls, signer, tls);
  }

  /**
   * Checks that a server responds.
   *
   * @throws NoServerException if none answers
   */
  public void reach() {
    client.reach();
  }

  /** Opens accounts, after creating their ledgers if missing. */
  public void open(List<Accounts> accounts) {
    for (Accounts some : accounts) {
      declare(some.currency().name(), SCALE);
      sendAccounts(
          some.currency().name(),
          some.count(),
          place ->
              account(Long.toString(some.number(place)), some.code())
                  .put("ledger", some.currency().number()));
    }
  }

  /** Decimal places with which the ledger of a currency is declared. */
  public static int scale(String currency) {
    try {
      return Math.max(0, java.util.Currency.getInstance(currency).getDefaultFractionDigits());
    } catch (IllegalArgumentException e) {
      return SCALE;
    }
  }

  /** Finds ledgers by their codes; asks the server only for those that are no currency. */
  public Ledgers ledgers() {
    return new Ledgers(this::declared);
  }

  private Map<String, Ledgers.Ledger> declared() {
    Map<String, Ledgers.Ledger> declared = new HashMap<>();
    for (JsonNode one : client.get("/v1/ledgers").path("ledgers")) {
      declared.put(
          one.path("code").asText(),
          new Ledgers.Ledger((int) one.path("id").asLong(), one.path("scale").asInt()));
    }
    return declared;
  }

  /** Opens named accounts, after creating a missing currency's ledger. */
  public void open(String currency, Collection<String> names) {
    if (Ledgers.isCurrency(currency)) {
      declare(currency, scale(currency));
    }
    List<String> all = List.copyOf(names);
    sendAccounts(currency, all.size(), i -> account(all.get(i), 1).put("ledger", currency));
  }

  /** Settles transfers for the run to read. */
  public void settle(List<Transfer> transfers) {
    for (int from = 0; from < transfers.size(); from += ROWS_MAX) {
      List<Transfer> some = transfers.subList(from, Math.min(transfers.size(), from + ROWS_MAX));
      try {
        send("/v1/transfers", MAPPER.readTree(BodyFormat.JSON.encode(some)));
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
    }
  }

  /** A key without the role {@code operator} uses existing ledgers. */
  private void declare(String currency, int scale) {
    try {
      send("/v1/ledgers", MAPPER.createObjectNode().put("code", currency).put("scale", scale));
    } catch (IllegalStateException e) {
      if (!LedgerClient.isForbidden(e)) {
        throw e;
      }
      LoggerFactory.getLogger(LedgerSetup.class).debug("ledger {} not declared", currency, e);
    }
  }

  private static ObjectNode account(String id, int code) {
    return MAPPER.createObjectNode().put("id", id).put("code", code).put("user_data_64", MARK);
  }

  private void sendAccounts(String currency, int count, IntFunction<JsonNode> row) {
    for (int from = 0; from < count; from += ROWS_MAX) {
      ArrayNode body = MAPPER.createArrayNode();
      IntStream.range(from, Math.min(count, from + ROWS_MAX)).mapToObj(row).forEach(body::add);
      sendAccounts(currency, body);
    }
  }

  private void sendAccounts(String currency, JsonNode body) {
    List<String> results = results("/v1/accounts", body);
    for (int row = 0; row < results.size(); row++) {
      String result = results.get(row);
      if (result.equals("exists_with_different_flags")
          || result.startsWith("exists_with_different_user_data")) {
        throw new IllegalStateException(
            "account "
                + body.get(row).path("id").asText()
                + " exists without the mark of a simulation, so it may hold real money: omit --url"
                + " to test a temporary node, or use a new ledger or participant");
      }
      if (result.equals("ledger_not_found")) {
        throw new IllegalStateException(
            String.format(
                "there is no ledger %s, and only an operator can create it:"
                    + " ./tallystick ledger create %s --key operator.pem",
                currency, currency));
      }
      boolean there = result.startsWith("exists") && !result.endsWith("_ledger");
      require(there || DONE.contains(result), "/v1/accounts", result);
    }
  }

  private void send(String path, JsonNode body) {
    results(path, body).forEach(result -> require(DONE.contains(result), path, result));
  }

  private static void require(boolean taken, String path, String result) {
    if (!taken) {
      throw new IllegalStateException("POST " + path + ": a row returned " + result);
    }
  }

  private List<String> results(String path, JsonNode body) {
    return client.post(path, body).findValuesAsText("result");
  }
}
