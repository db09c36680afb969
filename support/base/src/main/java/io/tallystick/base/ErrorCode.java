package io.tallystick.base;

import java.util.Locale;

/**
 * A declared error or alarm. Each module lists its own in an enum, from which the reference pages
 * are generated:
 *
 * <pre>{@code
 * throw ApiError.ROWS_TOO_MANY.error("send at most " + rowsMax + " rows");
 * }</pre>
 *
 * The code is the constant's name in lower case. Scripts rely on it, so a released constant is
 * never renamed.
 */
public interface ErrorCode {
  /** The code in upper case. */
  String name();

  /** The kind of the error, unless {@link #as} chooses another. */
  ErrorKind kind();

  /** The cause, and perhaps the remedy, in Markdown. Links are relative to docs/reference. */
  String meaning();

  /** The code as responses, result files and logs carry it, in snake_case. */
  default String code() {
    return name().toLowerCase(Locale.ROOT);
  }

  /** The same code with another kind, for a place whose callers must react differently. */
  default ErrorCode as(ErrorKind kind) {
    return new RestatedCode(name(), kind, meaning());
  }

  /** An error that concerns no particular field. */
  default TallystickException error(String message) {
    return TallystickException.of(kind(), code(), message);
  }

  /** An error with its cause. */
  default TallystickException error(String message, Throwable cause) {
    return TallystickException.of(kind(), code(), message, cause);
  }

  /** An error in one field that belongs to no row. */
  default TallystickException field(String field, String value, String rule) {
    return TallystickException.field(kind(), code(), field, value, rule);
  }

  /** An error in one field of a row; {@code row} counts from 0. */
  default TallystickException field(String field, String value, int row, String rule) {
    return TallystickException.field(kind(), code(), field, value, row, rule);
  }

  /** A refusal without side effects; the request can be retried after {@code retryAfterMs}. */
  default TallystickException retry(String message, long retryAfterMs) {
    return TallystickException.retry(kind(), code(), message, retryAfterMs);
  }
}
