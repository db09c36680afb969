package io.tallystick.client;

import io.tallystick.base.TallystickException;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiConsumer;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.stream.Stream;
import javax.net.ssl.SSLContext;

/**
 * Address, credentials and retries of a client. Immutable: each method returns a changed copy.
 *
 * @param url such as {@code http://127.0.0.1:8080}
 * @param signer signs each request; empty if requests are not signed
 * @param participant code of the participant whose key signs; empty if not set
 * @param tls trusted CAs and client certificate; empty for the JDK's defaults
 * @param certificateSpeaks whether the certificate in {@code tls} replaces signatures
 * @param answerTimeout deadline for a response's headers, and again for its body
 * @param retryFor total time for one request and its retries while the ledger is unavailable
 * @param bodiesInFlight maximum number of lists in flight
 * @param onRetry receives each failure that is retried and the pause before the retry, in
 *     milliseconds; called by several threads
 * @param combines whether calls with one transfer share requests, see {@link #combining}
 * @param externalSigner replaces {@code signer}, see {@link #signedThrough}
 * @param otherUrls further nodes or gateways of the same ledger, see {@link #of(List)}
 * @param headers added to each request, see {@link #headers(Supplier)}
 */
public record ClientOptions(
    URI url,
    Optional<RequestSigner> signer,
    String participant,
    Optional<SSLContext> tls,
    boolean certificateSpeaks,
    Duration answerTimeout,
    Duration retryFor,
    int bodiesInFlight,
    BiConsumer<TallystickException, Long> onRetry,
    boolean combines,
    Optional<ExternalSigner> externalSigner,
    List<URI> otherUrls,
    Supplier<Map<String, String>> headers) {
  private static final int BODIES_IN_FLIGHT = 4;
  private static final Duration RETRY_FOR = Duration.ofMinutes(2);

  public ClientOptions {
    otherUrls = List.copyOf(otherUrls);
  }

  /** Options for a ledger that requires no credentials, such as a development node. */
  public static ClientOptions of(URI url) {
    return new ClientOptions(
        url,
        Optional.empty(),
        "",
        Optional.empty(),
        false,
        ApiClient.ANSWER_TIMEOUT,
        RETRY_FOR,
        BODIES_IN_FLIGHT,
        (failure, pauseMs) -> {},
        /* combines= */ false,
        Optional.empty(),
        List.of(),
        Map::of);
  }

  /** Options for a URL such as {@code http://127.0.0.1:8080}, or several separated by commas. */
  public static ClientOptions of(String url) {
    return of(split(url).stream().map(ClientOptions::withoutFinalSlash).map(URI::create).toList());
  }

  /**
   * Options for the nodes or gateways of one ledger. The client uses the first that responds, and
   * moves on when it fails, but never to another cluster, a lower epoch or a drill.
   *
   * @param urls at least one
   */
  public static ClientOptions of(List<URI> urls) {
    return of(urls.get(0)).changed(to -> to.otherUrls = urls.subList(1, urls.size()));
  }

  /** The URLs in a text. A comma may also be part of a URL's path. */
  static List<String> split(String urls) {
    return List.of(urls.split("\\s*,\\s*(?=https?://)", -1));
  }

  static String withoutFinalSlash(String url) {
    return url.endsWith("/") ? url.substring(0, url.length() - 1) : url;
  }

  /** All URLs, in the order in which they are tried. */
  public List<URI> urls() {
    return Stream.concat(Stream.of(url), otherUrls.stream()).distinct().toList();
  }

  /**
   * Signs every request with the private key in a PEM file, as {@code key create} writes it.
   *
   * @throws io.tallystick.base.TallystickException INVALID, such as {@code key_file_exposed}
   */
  public ClientOptions signedBy(Path keyFile) throws IOException {
    return signedBy(KeyFile.read(keyFile));
  }

  /** Signs every request with a key. */
  public ClientOptions signedBy(SigningKey key) {
    return signedBy(new RequestSigner(key));
  }

  /** Signs every request with a key and a clock. */
  public ClientOptions signedBy(RequestSigner requestSigner) {
    return changed(
        to -> {
          to.signer = Optional.of(requestSigner);
          to.externalSigner = Optional.empty();
          to.certificateSpeaks = false;
        });
  }

  /** Has every request signed elsewhere, and drops the key that was set before. */
  public ClientOptions signedThrough(ExternalSigner external) {
    return changed(
        to -> {
          to.signer = Optional.empty();
          to.externalSigner = Optional.of(external);
          to.certificateSpeaks = false;
        });
  }

  /** Sets the participant that owns the key. By default the client asks the ledger if needed. */
  public ClientOptions participant(String code) {
    return changed(to -> to.participant = code);
  }

  /**
   * Sets the trusted CAs and the client certificate. If that certificate identifies a participant
   * in place of signatures, use {@link #byCertificate}.
   */
  public ClientOptions over(SSLContext context) {
    return changed(to -> to.tls = Optional.of(context));
  }

  /** Authenticates as the participant of the context's client certificate, without signatures. */
  public ClientOptions byCertificate(SSLContext context) {
    return changed(
        to -> {
          to.signer = Optional.empty();
          to.externalSigner = Optional.empty();
          to.tls = Optional.of(context);
          to.certificateSpeaks = true;
        });
  }

  /** Sets the deadline for a response to begin, and again for it to end; 60 s by default. */
  public ClientOptions answerWithin(Duration timeout) {
    return changed(to -> to.answerTimeout = timeout);
  }

  /** Sets the total time for retries; 2 minutes by default. Zero disables retries. */
  public ClientOptions retryFor(Duration time) {
    return changed(to -> to.retryFor = time);
  }

  /** Sets the maximum number of lists in flight; 4 by default. With 1 they stay in order. */
  public ClientOptions inFlight(int bodies) {
    return changed(to -> to.bodiesInFlight = bodies);
  }

  /**
   * Sets a listener for each failure that is retried and the pause before the retry, in
   * milliseconds. Several threads call it.
   */
  public ClientOptions onRetry(BiConsumer<TallystickException, Long> listener) {
    return changed(to -> to.onRetry = listener);
  }

  /**
   * Lets concurrent calls of {@link LedgerClient#submit} and {@link LedgerClient#submitAsync} with
   * one transfer share a request and its signature. Each caller gets its own result, and a lone
   * call is not delayed. Shared requests bypass the accounts' actors, so {@code account_busy} does
   * not limit them.
   */
  public ClientOptions combining() {
    return changed(to -> to.combines = true);
  }

  /**
   * Adds headers to each request, such as {@code traceparent}. They are not signed. The supplier
   * runs on the caller's thread: for each attempt, or once if the call returns a future. For a
   * {@linkplain #combining combined} request it runs on a thread of the client.
   *
   * <p>A call fails with {@code header_invalid} (INVALID) if a value is not printable ASCII, or if
   * the client sets that header itself.
   */
  public ClientOptions headers(Supplier<Map<String, String>> supplier) {
    return changed(to -> to.headers = supplier);
  }

  private ClientOptions changed(Consumer<Draft> change) {
    Draft draft = new Draft(this);
    change.accept(draft);
    return draft.finished();
  }

  /** Mutable copy of the options. */
  private static final class Draft {
    private final URI url;
    private Optional<RequestSigner> signer;
    private String participant;
    private Optional<SSLContext> tls;
    private boolean certificateSpeaks;
    private Duration answerTimeout;
    private Duration retryFor;
    private int bodiesInFlight;
    private BiConsumer<TallystickException, Long> onRetry;
    private boolean combines;
    private Optional<ExternalSigner> externalSigner;
    private List<URI> otherUrls;
    private Supplier<Map<String, String>> headers;

    private Draft(ClientOptions from) {
      url = from.url;
      signer = from.signer;
      participant = from.participant;
      tls = from.tls;
      certificateSpeaks = from.certificateSpeaks;
      answerTimeout = from.answerTimeout;
      retryFor = from.retryFor;
      bodiesInFlight = from.bodiesInFlight;
      onRetry = from.onRetry;
      combines = from.combines;
      externalSigner = from.externalSigner;
      otherUrls = from.otherUrls;
      headers = from.headers;
    }

    private ClientOptions finished() {
      return new ClientOptions(
          url,
          signer,
          participant,
          tls,
          certificateSpeaks,
          answerTimeout,
          retryFor,
          bodiesInFlight,
          onRetry,
          combines,
          externalSigner,
          otherUrls,
          headers);
    }
  }

  ApiClient connect(NodeList nodes) {
    ApiClient api = ApiClient.of(this, nodes);
    return retryFor.isZero() ? api : api.askingAgain(retries(nodes));
  }

  Retries retries(NodeList nodes) {
    Retries retries =
        new Retries(retryFor.toMillis(), System::nanoTime, nodes::pause).telling(onRetry);
    return otherUrls.isEmpty() ? retries : retries.amongSeveralNodes();
  }
}
