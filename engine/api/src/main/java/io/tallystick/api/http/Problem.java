package io.tallystick.api.http;

import com.fasterxml.jackson.core.JsonGenerator;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import java.io.IOException;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutionException;

/**
 * An error as an RFC 9457 problem document. {@code code} is stable and intended for programs;
 * {@code field}, {@code row}, {@code value} and {@code rule} describe the violation if known. Stack
 * traces are logged, never sent.
 *
 * @param status HTTP status
 * @param code stable, snake_case
 * @param detail one sentence for users
 * @param field the field, parameter or header, or null
 * @param row the row from 0, or {@link TallystickException#NO_ROW}
 * @param value the refused value, possibly shortened, or null
 * @param retryAfterMs 0 if a retry makes no sense
 * @param retrySafe whether the response says that the same request may be sent again
 * @param more additional members, or null
 * @param fault the cause of a 500, for the {@link ErrorLog}; otherwise null
 */
public record Problem(
    int status,
    String code,
    String detail,
    String field,
    int row,
    String value,
    long retryAfterMs,
    boolean retrySafe,
    Json.Document more,
    Throwable fault)
    implements Answer {

  private static final String CONTENT_TYPE = "application/problem+json";

  private static final String SEE_LOG = "The server failed; see its log for the reason.";
  private static final int INTERNAL_STATUS = 500;
  private static final int UNAUTHENTICATED_STATUS = 401;
  private static final String CHALLENGE = "Signature realm=\"tallystick\"";
  private static final int MILLIS_PER_SECOND = 1_000;

  /** A problem that concerns no field. */
  public static Problem of(int status, String code, String detail) {
    return new Problem(
        status, code, detail, null, TallystickException.NO_ROW, null, 0, false, null, null);
  }

  private static Problem ofFault(String code, String detail, Throwable fault) {
    return new Problem(
        INTERNAL_STATUS,
        code,
        detail,
        null,
        TallystickException.NO_ROW,
        null,
        0,
        false,
        null,
        fault);
  }

  /** Converts an exception; unknown ones become a plain 500. */
  public static Problem from(Throwable failure) {
    Throwable cause = unwrap(failure);
    if (cause instanceof TallystickException e) {
      return from(e);
    }
    return ofFault(ApiError.INTERNAL_ERROR.code(), SEE_LOG, cause);
  }

  private static Problem from(TallystickException e) {
    if (e.kind() == ErrorKind.INTERNAL) {
      return ofFault(e.code(), SEE_LOG, e);
    }
    if (e.kind() == ErrorKind.DAMAGED) {
      // Files are named only in the node's log, not to its clients.
      return ofFault(
          e.code(),
          "This request requires stored data that is damaged on this node; see its log.",
          e);
    }
    boolean retrySafe = e.kind() == ErrorKind.OUTCOME_UNKNOWN || e.retryAfterMs() > 0;
    return new Problem(
        status(e.kind()),
        e.code(),
        e.getMessage(),
        e.field(),
        e.row(),
        e.value(),
        e.retryAfterMs(),
        retrySafe,
        null,
        null);
  }

  /** The exception inside the wrappers of futures. */
  public static Throwable unwrap(Throwable failure) {
    Throwable cause = failure;
    while ((cause instanceof CompletionException || cause instanceof ExecutionException)
        && cause.getCause() != null) {
      cause = cause.getCause();
    }
    return cause;
  }

  public static int status(ErrorKind kind) {
    return switch (kind) {
      case INVALID -> 400;
      case UNAUTHENTICATED -> 401;
      case FORBIDDEN -> 403;
      case NOT_FOUND -> 404;
      case CONFLICT -> 409;
      case TOO_LARGE -> 413;
      case UNSUPPORTED -> 415;
      case UNPROCESSABLE -> 422;
      case TOO_MANY -> 429;
      case UNAVAILABLE -> 503;
      case OUTCOME_UNKNOWN -> 504;
      case DAMAGED, INTERNAL -> INTERNAL_STATUS;
    };
  }

  @Override
  public Response toResponse() {
    Response response = Response.of(status, CONTENT_TYPE, Json.bytes(this::write));
    if (status == UNAUTHENTICATED_STATUS) {
      response = response.withField("WWW-Authenticate", CHALLENGE);
    }
    if (retryAfterMs > 0) {
      long seconds = (retryAfterMs + MILLIS_PER_SECOND - 1) / MILLIS_PER_SECOND;
      return response.withField("Retry-After", Long.toString(seconds));
    }
    return response;
  }

  private void write(JsonGenerator json) throws IOException {
    json.writeStartObject();
    json.writeStringField("type", "about:blank");
    json.writeStringField("title", StatusTitles.of(status));
    json.writeNumberField("status", status);
    json.writeStringField("code", code);
    json.writeStringField("detail", detail);
    if (field != null) {
      json.writeStringField("field", field);
    }
    if (row != TallystickException.NO_ROW) {
      json.writeNumberField("row", row);
    }
    if (value != null) {
      json.writeStringField("value", value);
    }
    if (field != null) {
      json.writeStringField("rule", detail);
    }
    if (retryAfterMs > 0) {
      json.writeNumberField("retry_after_ms", retryAfterMs);
    }
    if (retrySafe) {
      json.writeBooleanField("retry_safe", true);
    }
    if (more != null) {
      more.writeTo(json);
    }
    json.writeEndObject();
  }

  public static boolean isOutcomeUnknown(Throwable failure) {
    return unwrap(failure) instanceof TallystickException e
        && e.kind() == ErrorKind.OUTCOME_UNKNOWN;
  }
}
