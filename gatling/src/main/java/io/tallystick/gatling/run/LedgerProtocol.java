package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.ByteArrayBody;
import static io.gatling.javaapi.http.HttpDsl.http;

import io.gatling.javaapi.core.CheckBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import io.tallystick.gatling.feed.TransferRows;
import io.tallystick.gatling.ledger.LedgerSetup;
import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.Answer;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Transfer;
import java.net.URI;
import java.util.List;
import java.util.Optional;

/**
 * Ledger requests for a plain Gatling {@code Simulation}. Each has an absolute address and its own
 * signature, so a scenario can mix them with requests to other servers, which stay unsigned.
 *
 * @param url the node or gateway
 * @param signer empty if the ledger requires no signatures
 * @param tls certificates for {@link #setup}; empty for those of the JDK
 */
public record LedgerProtocol(URI url, Optional<RequestSigner> signer, Optional<ClientTls> tls) {
  static final String TRANSFERS = "/v1/transfers";

  /** Reads the parameters {@code url}, {@code key}, {@code keyId} and {@code tls}. */
  public static LedgerProtocol ofSystem() {
    Settings settings = Settings.ofSystem();
    return new LedgerProtocol(
        settings.url("url", RunSettings.USUAL.url().toString()),
        RequestSigner.of(settings),
        ClientTls.of(settings));
  }

  /** Gatling's protocol with the ledger as its base address. It signs nothing. */
  public HttpProtocolBuilder httpProtocol() {
    return http.baseUrl(url.toString())
        .disableWarmUp()
        .disableCaching()
        .disableFollowRedirect()
        .userAgentHeader("tallystick-gatling");
  }

  /** Opens ledgers and accounts, in {@code before()}. */
  public LedgerSetup setup() {
    return new LedgerSetup(url, signer, tls);
  }

  /**
   * Submits the {@code List<Transfer>} in the session attribute {@link TransferRows#KEY}, and
   * checks that every row is {@code created}.
   */
  public HttpRequestActionBuilder submit(String name, BodyFormat format) {
    return signed(post(name, address(TRANSFERS), format, TransferRows.KEY))
        .check(allCreated(format));
  }

  /** An unsigned request with the {@code List<Transfer>} in the session attribute {@code key}. */
  static HttpRequestActionBuilder post(String name, String url, BodyFormat format, String key) {
    return http(name)
        .post(url)
        .header("Content-Type", format.contentType())
        .body(ByteArrayBody(session -> format.encode(session.<List<Transfer>>get(key))));
  }

  /** A GET request for a path, which may contain Gatling expressions. */
  public HttpRequestActionBuilder get(String name, String path) {
    return signed(http(name).get(address(path)));
  }

  /** Signs any request to the ledger. */
  public HttpRequestActionBuilder signed(HttpRequestActionBuilder request) {
    return signer.map(one -> request.sign(unsigned -> one.sign(unsigned))).orElse(request);
  }

  /**
   * Checks for a response to the transfers in {@link TransferRows#KEY}. A failure appears in the
   * report with the ledger's code, such as {@code exceeds_credits}.
   */
  public static List<CheckBuilder> allCreated(BodyFormat format) {
    return MeasuredRequests.checks(
        (session, body) ->
            Answer.toTransfers(
                MeasuredRequests.statusOf(session), body, format, rows(session).size()));
  }

  private static List<Transfer> rows(Session session) {
    return session.get(TransferRows.KEY);
  }

  private String address(String path) {
    return url.toString().replaceFirst("/$", "") + path;
  }
}
