package io.tallystick.load.http;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.tallystick.load.error.LoadError;
import io.tallystick.load.process.Sleep;
import io.tallystick.protocol.signature.RequestSigner;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.net.URI;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import javax.net.ssl.SSLContext;

/** JSON client for requests that are not measured. */
public final class JsonClient implements AutoCloseable {
  /** Status and JSON body of a response; without a body if it is not JSON. */
  public record Answer(int status, JsonNode body, long retryAfterMs) {
    /** Whether the request succeeded. */
    public boolean ok() {
      return status == OK;
    }
  }

  private static final ObjectMapper MAPPER = new ObjectMapper();
  private static final int OK = 200;

  /** Reads may be slow on an overloaded machine; no response at all is a finding. */
  private static final int TRIES_AGAIN_MAX = 20;

  /** Longer than any request can take: a node returns 504 long before. */
  private static final long ANSWER_MS_MAX = 120_000;

  private final URI server;
  private final RequestSigner signer;
  private final long answerMsMax;
  private final HttpConnection connection;

  /** Creates a client without signatures. */
  public JsonClient(URI server) {
    this(server, null);
  }

  /**
   * Creates a client with signatures.
   *
   * @param signer what signs; null for requests without a signature
   */
  public JsonClient(URI server, RequestSigner signer) {
    this(server, signer, ANSWER_MS_MAX);
  }

  /**
   * Creates a client with signatures and a response timeout.
   *
   * @param signer what signs; null for requests without a signature
   * @param answerMsMax response timeout in ms, after which a request fails with a
   *     SocketTimeoutException
   */
  public JsonClient(URI server, RequestSigner signer, long answerMsMax) {
    this(server, null, signer, answerMsMax);
  }

  /**
   * The same over TLS.
   *
   * @param certificates for TLS; null for none
   */
  public JsonClient(URI server, SSLContext certificates, RequestSigner signer, long answerMsMax) {
    this.answerMsMax = answerMsMax;
    this.server = server;
    this.signer = signer;
    this.connection = new HttpConnection(server, certificates);
  }

  /** Sends a GET request. Returns any status. */
  public Answer get(String path) throws IOException {
    Map<String, String> signed = signer == null ? Map.of() : signer.sign("GET", path);
    return answer(exchange(ByteBuffer.wrap(RequestHead.get(server, path, signed))));
  }

  /** Gets a path as text; empty unless the status is 200. */
  public Optional<String> text(String path) throws IOException {
    Map<String, String> signed = signer == null ? Map.of() : signer.sign("GET", path);
    ResponseParser response = exchange(ByteBuffer.wrap(RequestHead.get(server, path, signed)));
    return response.status() == OK ? Optional.of(response.bodyText()) : Optional.empty();
  }

  /** Gets a path that must exist. Retries if the server requests it. */
  public JsonNode require(String path) throws IOException {
    Answer answer = get(path);
    for (int again = 0; answer.retryAfterMs() > 0 && again < TRIES_AGAIN_MAX; again++) {
      Sleep.forMs(answer.retryAfterMs());
      answer = get(path);
    }
    if (!answer.ok()) {
      throw LoadError.UNEXPECTED_STATUS.error(
          "GET " + path + " answered " + answer.status() + " " + answer.body());
    }
    return answer.body();
  }

  /** Posts JSON text whatever the status. */
  public Answer post(String path, byte[] json) throws IOException {
    Map<String, String> signed =
        signer == null ? Map.of() : signer.sign("POST", path, json, json.length);
    byte[] head =
        RequestHead.post(server, path, RequestHead.JSON, RequestHead.JSON, json.length, signed);
    ByteBuffer request = ByteBuffer.allocate(head.length + json.length);
    return answer(exchange(request.put(head).put(json).flip()));
  }

  /** Posts JSON text whatever the status. */
  public Answer post(String path, String json) throws IOException {
    return post(path, json.getBytes(StandardCharsets.UTF_8));
  }

  /** A node that never responds must not block a campaign forever. */
  private ResponseParser exchange(ByteBuffer request) throws IOException {
    CompletableFuture<Void> answered = new CompletableFuture<>();
    answered
        .orTimeout(answerMsMax, TimeUnit.MILLISECONDS)
        .exceptionally(
            late -> {
              connection.close();
              return null;
            });
    try {
      return connection.exchange(request);
    } catch (IOException e) {
      // Closing a waiting connection can cause various exceptions.
      if (answered.isCompletedExceptionally()) {
        throw new SocketTimeoutException(server + " gave no answer within " + answerMsMax + " ms");
      }
      throw e;
    } finally {
      answered.complete(null);
    }
  }

  private static Answer answer(ResponseParser response) {
    JsonNode body;
    try {
      body = MAPPER.readTree(response.body(), 0, response.bodyLength());
    } catch (IOException e) {
      body = MissingNode.getInstance();
    }
    return new Answer(response.status(), body, response.retryAfterMs());
  }

  @Override
  public void close() {
    connection.close();
  }
}
