package io.tallystick.api.http;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.Checks;
import io.tallystick.participant.Submitter;
import io.tallystick.participant.certificate.ClientCertificate;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.Roles;
import java.util.Arrays;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;

/** A request being processed by the server. */
public final class ApiRequest {
  /** The header with the request's deadline, in milliseconds from its arrival. */
  public static final String TIMEOUT_HEADER = "Request-Timeout";

  private static final int TIMEOUT_DIGITS_MAX = 9;

  private final RequestHead head;
  private final ArrivingBody body;
  private final List<String> pathValues;
  private final long startNanos;
  private final RequestTimes times;
  private final CompletionStage<Void> clientLeft;
  private final Optional<ClientCertificate> certificate;
  private final ConnectionSlot slot;
  private final boolean namedInQuery;
  private volatile long heldBytes;
  private volatile Submitter submitter;

  ApiRequest(
      RequestHead head, ArrivingBody body, Router.Match match, long startNanos, Client client) {
    this.head = head;
    this.body = body;
    this.pathValues = match.values();
    this.namedInQuery = match.isNamedInQuery();
    this.startNanos = startNanos;
    this.times = new RequestTimes(startNanos);
    this.clientLeft = client.left();
    this.certificate = client.certificate();
    this.slot = client.slot();
  }

  public RequestHead head() {
    return head;
  }

  ArrivingBody body() {
    return body;
  }

  /**
   * The decoded path segment for the {@code index}-th placeholder of the route, or its replacement
   * from the query.
   */
  public String pathValue(int index) {
    return namedInQuery && index == 0 ? nameInQuery() : pathValues.get(index);
  }

  /** Whether the id is in the query, so that a slash in the path cannot be part of it. */
  public boolean isNamedInQuery() {
    return namedInQuery;
  }

  private String nameInQuery() {
    return Parameters.valueOf(head.uri(), Router.ID);
  }

  /**
   * The query's parameters.
   *
   * @throws io.tallystick.base.TallystickException if there are any but the allowed ones
   */
  public Parameters parameters(String... allowed) {
    if (!namedInQuery) {
      return Parameters.of(head.uri(), allowed);
    }
    String[] withId = Arrays.copyOf(allowed, allowed.length + 1);
    withId[allowed.length] = Router.ID;
    return Parameters.of(head.uri(), withId);
  }

  public String header(String name) {
    return head.field(name);
  }

  /**
   * The client certificate of the connection: the sender's, or that of a gateway that forwarded the
   * request (which then has {@link Hop#HEADER}).
   */
  public Optional<ClientCertificate> certificate() {
    return certificate;
  }

  /** Completes when the client can send nothing more. */
  public CompletionStage<Void> clientLeft() {
    return clientLeft;
  }

  /** {@link System#nanoTime()} after the request's head was read. */
  public long startNanos() {
    return startNanos;
  }

  public RequestTimes times() {
    return times;
  }

  /**
   * The deadline of the request, or the default, as {@link System#nanoTime()}.
   *
   * @throws io.tallystick.base.TallystickException {@code request_timeout_invalid} (INVALID) unless
   *     it is 1 … the maximum
   */
  public long deadlineNanos(ApiSettings.Timeouts timeouts) {
    String text = header(TIMEOUT_HEADER);
    long timeoutMs = text == null ? timeouts.requestTimeoutMs() : timeoutMs(text, timeouts);
    return startNanos + TimeUnit.MILLISECONDS.toNanos(timeoutMs);
  }

  private static long timeoutMs(String text, ApiSettings.Timeouts timeouts) {
    boolean digits =
        !text.isEmpty()
            && text.length() <= TIMEOUT_DIGITS_MAX
            && text.chars().allMatch(c -> c >= '0' && c <= '9');
    long timeoutMs = digits ? Long.parseLong(text) : 0;
    if (timeoutMs < 1 || timeoutMs > timeouts.requestTimeoutMsMax()) {
      throw ApiError.REQUEST_TIMEOUT_INVALID.field(
          TIMEOUT_HEADER, text, "milliseconds, 1 to " + timeouts.requestTimeoutMsMax());
    }
    return timeoutMs;
  }

  /** The submitter. Available once the gate has admitted the request. */
  public Submitter submitter() {
    Submitter known = submitter;
    Checks.that(known != null, "the request has been admitted");
    return known;
  }

  /**
   * @throws io.tallystick.base.TallystickException {@code role_missing} (FORBIDDEN) unless the
   *     sender has one of these roles
   */
  public void require(int anyOf) {
    if (!submitter().may(anyOf)) {
      throw ApiError.ROLE_MISSING.error(
          "This requires a key with the role "
              + String.join(" or ", Roles.names(anyOf | Roles.OPERATOR))
              + ".");
    }
  }

  /**
   * @throws io.tallystick.base.TallystickException {@code key_limited} (FORBIDDEN) if the sender's
   *     key is limited
   */
  public void requireUnlimitedKey() {
    if (submitter().isLimited()) {
      throw ProtocolError.KEY_LIMITED.error(
          "This key can only read, and submit the transfers that its limits list. Use a key without limits.");
    }
  }

  /**
   * @param by null at a gateway that leaves authentication to another node; its callers then count
   *     as one participant
   * @throws io.tallystick.base.TallystickException as {@link ConnectionSlots#claim}
   */
  void admitted(Submitter by) {
    slot.authenticated((by == null ? Submitter.NOBODY : by).participant(), System::nanoTime);
    times.admitted(System.nanoTime());
    submitter = by;
  }

  void holds(long bytes) {
    heldBytes = bytes;
  }

  long heldBytes() {
    return heldBytes;
  }
}
