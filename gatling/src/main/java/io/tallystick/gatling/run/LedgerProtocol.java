package io.tallystick.gatling.run;

import static io.gatling.javaapi.core.CoreDsl.ByteArrayBody;
import static io.gatling.javaapi.http.HttpDsl.http;
import static io.gatling.javaapi.http.HttpDsl.status;

import com.typesafe.config.ConfigFactory;
import io.gatling.commons.validation.Failure;
import io.gatling.commons.validation.Validation;
import io.gatling.http.client.Request;
import io.gatling.javaapi.core.CheckBuilder;
import io.gatling.javaapi.core.Session;
import io.gatling.javaapi.core.internal.Expressions;
import io.gatling.javaapi.http.HttpProtocolBuilder;
import io.gatling.javaapi.http.HttpRequestActionBuilder;
import io.tallystick.gatling.feed.FedTransfers;
import io.tallystick.gatling.feed.TransferRows;
import io.tallystick.gatling.ledger.Accounts;
import io.tallystick.gatling.ledger.LedgerSetup;
import io.tallystick.gatling.ledger.Nodes;
import io.tallystick.gatling.settings.RunSettings;
import io.tallystick.gatling.settings.Settings;
import io.tallystick.gatling.signing.BankKeys;
import io.tallystick.gatling.signing.ClientTls;
import io.tallystick.gatling.signing.RequestSigner;
import io.tallystick.gatling.transfer.Answer;
import io.tallystick.gatling.transfer.BodyFormat;
import io.tallystick.gatling.transfer.Details;
import io.tallystick.gatling.transfer.Transfer;
import java.net.URI;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/**
 * Ledger requests for a plain Gatling {@code Simulation}. Each has an absolute address and its own
 * signature, so a scenario can mix them with requests to other servers, which stay unsigned.
 *
 * @param url the node or gateway; of several, the first
 * @param signer empty if the ledger requires no signatures
 * @param tls certificates for {@link #setup}; empty for those of the JDK
 * @param keys participants that each sign for their own accounts, in place of {@code signer}
 * @param nodes among which {@link #submit} and {@link #get} choose
 */
public record LedgerProtocol(
    URI url,
    Optional<RequestSigner> signer,
    Optional<ClientTls> tls,
    Optional<BankKeys> keys,
    Nodes nodes) {
  static final String TRANSFERS = "/v1/transfers";

  /** With several URLs. Gatling's own minute would hold up the users of a silent node. */
  static final Duration TIMEOUT = Duration.ofSeconds(5);

  /** Reads the parameters {@code url}, {@code key}, {@code keyId}, {@code keys} and {@code tls}. */
  public static LedgerProtocol ofSystem() {
    Settings settings = Settings.ofSystem();
    List<URI> urls = settings.urls("url", RunSettings.USUAL.url().toString());
    Optional<ClientTls> tls = ClientTls.of(settings);
    return new LedgerProtocol(
        urls.get(0), RequestSigner.of(settings), tls, BankKeys.of(settings), new Nodes(urls, tls));
  }

  /**
   * Gatling's protocol with the ledger as its base address. It signs nothing. Of several addresses,
   * each user keeps one, even if its node fails.
   */
  public HttpProtocolBuilder httpProtocol() {
    return http.baseUrls(nodes.urls().stream().map(URI::toString).toList())
        .disableWarmUp()
        .disableCaching()
        .disableFollowRedirect()
        .userAgentHeader("tallystick-gatling");
  }

  /** The protocol of simulations whose requests all go to the ledger. */
  HttpProtocolBuilder signingProtocol() {
    return isSigned() ? httpProtocol().sign(this::sign) : httpProtocol();
  }

  /** Opens accounts, in {@code before()}; with {@code keys}, for each participant. */
  public void open(List<Accounts> accounts) {
    if (keys.isEmpty()) {
      setup().open(accounts);
    } else {
      for (RequestSigner bank : keys.get().signers().values()) {
        new LedgerSetup(nodes.urls(), Optional.of(bank), tls).open(accounts);
      }
    }
    nodes.probe();
  }

  /** Opens ledgers and accounts, in {@code before()}. */
  public LedgerSetup setup() {
    return new LedgerSetup(nodes.urls(), signer, tls);
  }

  /**
   * Submits the transfers of a feeder, and checks that every row is {@code created}. To submit your
   * own, put a {@code List<Transfer>} into the session attribute {@link TransferRows#KEY}.
   */
  public HttpRequestActionBuilder submit(String name, BodyFormat format) {
    return signed(
            limited(
                post(name, nodes, format, session -> format.encode(FedTransfers.next(session))),
                nodes,
                TIMEOUT))
        .check(allCreated(format));
  }

  /** An unsigned request with transfers from the session. */
  static HttpRequestActionBuilder post(
      String name, Nodes nodes, BodyFormat format, Function<Session, byte[]> body) {
    return http(name)
        .post(session -> address(nodes, TRANSFERS))
        .header("Content-Type", format.contentType())
        .body(ByteArrayBody(body));
  }

  /** An unsigned GET request. */
  static HttpRequestActionBuilder get(String name, Nodes nodes, String path) {
    if (nodes.urls().size() == 1) {
      return http(name).get(address(nodes, path));
    }
    var expression = Expressions.toStringExpression(path);
    return http(name)
        .get(
            session -> {
              Validation<String> resolved = expression.apply(session.asScala());
              if ((Object) resolved instanceof Failure missing) {
                throw new IllegalArgumentException(missing.message());
              }
              return address(nodes, resolved.toOption().get());
            });
  }

  /** Gives up on a silent node early if there are others, unless the user has set a timeout. */
  static HttpRequestActionBuilder limited(
      HttpRequestActionBuilder request, Nodes nodes, Duration timeout) {
    boolean isSet = ConfigFactory.load("gatling").hasPath("gatling.http.requestTimeout");
    return nodes.urls().size() == 1 || isSet ? request : request.requestTimeout(timeout);
  }

  /** A GET request for a path, which may contain Gatling expressions. */
  public HttpRequestActionBuilder get(String name, String path) {
    return signed(limited(get(name, nodes, path), nodes, TIMEOUT));
  }

  /** Signs any request to the ledger. */
  public HttpRequestActionBuilder signed(HttpRequestActionBuilder request) {
    return isSigned() ? request.sign(this::sign) : request;
  }

  private boolean isSigned() {
    return signer.isPresent() || keys.isPresent();
  }

  private Request sign(Request request, Session session) {
    return keys.map(banks -> banks.signerOf(senderOf(session)))
        .orElseGet(signer::orElseThrow)
        .sign(request);
  }

  private static Optional<String> senderOf(Session session) {
    if (!session.contains(TransferRows.KEY)) {
      return Optional.empty();
    }
    List<Transfer> transfers = session.get(TransferRows.KEY);
    return transfers.get(0).details().map(Details::owner).filter(owner -> !owner.isEmpty());
  }

  /**
   * Checks for a response to the transfers that {@link #submit} would send. A failure appears in
   * the report with the ledger's code, such as {@code exceeds_credits}.
   */
  public static List<CheckBuilder> allCreated(BodyFormat format) {
    List<CheckBuilder> checks = new ArrayList<>();
    // Gatling runs the checks of the status before those of the body.
    checks.add(
        status()
            .transformWithSession((status, session) -> FedTransfers.afterNext(session))
            .saveAs(FedTransfers.SENT));
    checks.addAll(
        MeasuredRequests.checks(
            (session, body) ->
                Answer.toTransfers(
                    MeasuredRequests.statusOf(session),
                    body,
                    format,
                    FedTransfers.sent(session).last().size())));
    return List.copyOf(checks);
  }

  /** A path that is a whole URL stays as it is. */
  private static String address(Nodes nodes, String path) {
    if (path.startsWith("http://") || path.startsWith("https://")) {
      return path;
    }
    String base = nodes.next().toString();
    return (base.endsWith("/") ? base.substring(0, base.length() - 1) : base) + path;
  }
}
