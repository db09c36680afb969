package io.tallystick.gatling.ledger;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.TextNode;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Transfer;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.util.Collection;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.slf4j.LoggerFactory;

/**
 * Creates ledgers, accounts and transfers before a run. Existing ones are kept, so simulations can
 * run repeatedly against the same node.
 */
public final class LedgerSetup {
  private static final int ROWS_MAX = 8_190;
  private static final int SCALE = 2;
  private static final String JSON = "application/json";
  private static final Pattern RESULT = Pattern.compile("\"result\"\\s*:\\s*\"([a-z0-9_]+)\"");
  private static final Set<String> DONE = Set.of("created", "exists");

  private final LedgerClient client;

  /**
   * @param url where the node or gateway listens
   * @param signer signs the requests; empty if the node requires no signatures
   * @param tls certificates for https; empty for those of the JDK
   */
  public LedgerSetup(URI url, Optional<RequestSigner> signer, Optional<ClientTls> tls) {
    client = new LedgerClient(url, signer.orElse(null), tls);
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
      String terms = "\",\"ledger\":" + some.currency().number() + ",\"code\":" + some.code() + "}";
      sendAccounts(
          some.currency().name(), some.count(), place -> "{\"id\":\"" + some.number(place) + terms);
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
    try {
      for (JsonNode one : new ObjectMapper().readTree(client.get("/v1/ledgers")).path("ledgers")) {
        declared.put(
            one.path("code").asText(),
            new Ledgers.Ledger((int) one.path("id").asLong(), one.path("scale").asInt()));
      }
    } catch (JsonProcessingException e) {
      throw new IllegalStateException("GET /v1/ledgers returned no JSON", e);
    }
    return declared;
  }

  /** Opens named accounts, after creating a missing currency's ledger. Existing ones are kept. */
  public void open(String currency, Collection<String> names) {
    if (Ledgers.isCurrency(currency)) {
      declare(currency, scale(currency));
    }
    List<String> all = List.copyOf(names);
    String terms = ",\"ledger\":\"" + currency + "\",\"code\":1}";
    sendAccounts(currency, all.size(), i -> "{\"id\":" + TextNode.valueOf(all.get(i)) + terms);
  }

  /** Settles transfers for the run to read. */
  public void settle(List<Transfer> transfers) {
    for (int from = 0; from < transfers.size(); from += ROWS_MAX) {
      List<Transfer> some = transfers.subList(from, Math.min(transfers.size(), from + ROWS_MAX));
      send("/v1/transfers", BodyFormat.JSON.encode(some));
    }
  }

  /** A key without the role {@code operator} uses existing ledgers. */
  private void declare(String currency, int scale) {
    String body = "{\"code\":\"" + currency + "\",\"scale\":" + scale + "}";
    try {
      send("/v1/ledgers", body.getBytes(StandardCharsets.US_ASCII));
    } catch (ForbiddenException e) {
      LoggerFactory.getLogger(LedgerSetup.class).debug("ledger {} not declared", currency, e);
    }
  }

  private void sendAccounts(String currency, int count, IntFunction<String> row) {
    for (int from = 0; from < count; from += ROWS_MAX) {
      String body =
          IntStream.range(from, Math.min(count, from + ROWS_MAX))
              .mapToObj(row)
              .collect(Collectors.joining(",", "[", "]"));
      sendAccounts(currency, body.getBytes(StandardCharsets.UTF_8));
    }
  }

  private void sendAccounts(String currency, byte[] body) {
    for (String result : results("/v1/accounts", body)) {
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

  private void send(String path, byte[] body) {
    results(path, body).forEach(result -> require(DONE.contains(result), path, result));
  }

  private static void require(boolean taken, String path, String result) {
    if (!taken) {
      throw new IllegalStateException("POST " + path + ": a row returned " + result);
    }
  }

  private List<String> results(String path, byte[] body) {
    return RESULT
        .matcher(client.post(path, JSON, body))
        .results()
        .map(row -> row.group(1))
        .toList();
  }
}
