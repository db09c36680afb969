package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.error.ClientError;
import io.tallystick.protocol.error.NotEntered;
import java.net.URI;
import java.net.http.HttpHeaders;
import java.util.regex.Pattern;

/**
 * Converts unsuccessful HTTP responses to errors. The server sends problem documents (RFC 9457)
 * with a code; a response without one comes from an intermediary such as a load balancer.
 */
final class Problems {
  private static final long MS_PER_SECOND = 1_000;
  private static final int CLIENT_ERROR = 400;
  private static final int NOT_FOUND = 404;
  private static final int REQUEST_TIMEOUT = 408;
  private static final int TOO_MANY = 429;
  private static final int SERVER_ERROR = 500;
  private static final int UNAVAILABLE = 503;
  private static final Pattern CODE = Pattern.compile("[a-z][a-z0-9_]*");

  private final URI base;
  private final boolean submits;

  /**
   * @param submits whether the request has an effect, so that its outcome matters
   */
  Problems(URI base, boolean submits) {
    this.base = base;
    this.submits = submits;
  }

  TallystickException of(Reply reply) {
    int status = reply.status();
    JsonNode problem = Json.parseOrNull(reply.body());
    String code = problem == null ? "" : Json.text(problem, "code");
    boolean ofServer =
        CODE.matcher(code).matches() && problem.path("status").asInt(status) == status;
    if (submits && leavesOpen(status, ofServer ? code : "")) {
      return Outcomes.unknown(
          ofServer
              ? Json.text(problem, "detail", base + " answered with HTTP status " + status)
                  + " ("
                  + code
                  + ")"
              : base
                  + " answered with HTTP status "
                  + status
                  + ", perhaps after the request"
                  + " was passed on.",
          null);
    }
    if (submits && !(ofServer && isOfLedger(status, code, problem))) {
      TallystickException other = ofOther(status);
      return TallystickException.of(
          ErrorKind.OUTCOME_UNKNOWN,
          other.code(),
          other.getMessage() + " A proxy may have forwarded the request: keep its ids.");
    }
    return ofServer ? ofServer(kind(status), code, problem, reply.headers()) : ofOther(status);
  }

  /**
   * Whether a refusal is the ledger's own. A proxy may forward a request and then send any status,
   * even with a code.
   */
  private static boolean isOfLedger(int status, String code, JsonNode problem) {
    return status >= CLIENT_ERROR
        && problem.path("status").isInt()
        && (status != TOO_MANY || NotEntered.CODES.contains(code));
  }

  /**
   * An intermediary's refusal does not concern the request itself. A program that mistook it for
   * the ledger's could discard a payment or file.
   */
  private TallystickException ofOther(int status) {
    boolean mayPass = status >= SERVER_ERROR || status == TOO_MANY;
    return TallystickException.of(
        mayPass ? kind(status) : ErrorKind.UNAVAILABLE,
        mayPass ? "http_" + status : ClientError.NOT_TALLYSTICK.code(),
        base + " answered with HTTP status " + status + " and without a code of Tallystick.");
  }

  /**
   * Whether a submission may have taken effect. A load balancer may return a 408 or any 5xx after
   * forwarding the request, so only the server's own codes prove that nothing entered.
   */
  private static boolean leavesOpen(int status, String code) {
    return switch (status) {
      case REQUEST_TIMEOUT -> !ServerCodes.TIMED_OUT.contains(code);
      case UNAVAILABLE -> !NotEntered.CODES.contains(code);
      default -> status >= SERVER_ERROR;
    };
  }

  private static TallystickException ofServer(
      ErrorKind kind, String code, JsonNode problem, HttpHeaders headers) {
    String message = Json.text(problem, "detail", Json.text(problem, "title", code));
    if (kind == ErrorKind.TOO_MANY || kind == ErrorKind.UNAVAILABLE) {
      return TallystickException.retry(kind, code, message, retryAfterMs(headers));
    }
    String rule = Json.text(problem, "rule", "");
    return TallystickException.field(
        kind,
        code,
        Json.text(problem, "field", null),
        Json.text(problem, "value", null),
        problem.path("row").asInt(TallystickException.NO_ROW),
        rule.isEmpty() || message.contains(rule) ? message : message + ": " + rule);
  }

  private static ErrorKind kind(int status) {
    return switch (status) {
      case 401 -> ErrorKind.UNAUTHENTICATED;
      case 403 -> ErrorKind.FORBIDDEN;
      case NOT_FOUND -> ErrorKind.NOT_FOUND;
      case 409 -> ErrorKind.CONFLICT;
      case 413 -> ErrorKind.TOO_LARGE;
      case 415 -> ErrorKind.UNSUPPORTED;
      case 422 -> ErrorKind.UNPROCESSABLE;
      case TOO_MANY -> ErrorKind.TOO_MANY;
      default -> status >= SERVER_ERROR ? ErrorKind.UNAVAILABLE : ErrorKind.INVALID;
    };
  }

  private static long retryAfterMs(HttpHeaders headers) {
    String text = headers.firstValue("Retry-After").orElse("");
    return text.matches("[0-9]{1,6}") ? Long.parseLong(text) * MS_PER_SECOND : 0;
  }
}
