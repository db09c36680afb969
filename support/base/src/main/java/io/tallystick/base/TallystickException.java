package io.tallystick.base;

import java.util.Collection;
import java.util.Objects;

/**
 * The only error type. It has a stable {@code code} (snake_case, never renamed after a release),
 * the field, value and rule if known, and a kind that shows whether a retry can help. An {@link
 * ErrorCode} creates it; the factories here are for a code that is known only at run time.
 */
public final class TallystickException extends RuntimeException {
  private static final long serialVersionUID = 1L;

  /** Maximum length of a refused value in messages, in characters. */
  public static final int VALUE_CHARS_MAX = 80;

  /** Value of {@link #row()} for an error that concerns no single row. */
  public static final int NO_ROW = -1;

  private final ErrorKind kind;
  private final String code;
  private final String field;
  private final String value;
  private final int row;
  private final long retryAfterMs;

  private TallystickException(
      ErrorKind kind,
      String code,
      String message,
      String field,
      String value,
      int row,
      long retryAfterMs,
      Throwable cause) {
    super(message, cause);
    this.kind = Objects.requireNonNull(kind, "kind");
    this.code = Objects.requireNonNull(code, "code");
    this.field = field;
    this.value =
        value == null || value.length() <= VALUE_CHARS_MAX
            ? value
            : value.substring(0, VALUE_CHARS_MAX) + "…";
    this.row = row;
    this.retryAfterMs = retryAfterMs;
  }

  /** An error that concerns no particular field. */
  public static TallystickException of(ErrorKind kind, String code, String message) {
    return new TallystickException(kind, code, message, null, null, NO_ROW, 0, null);
  }

  /** An error with its cause. */
  public static TallystickException of(
      ErrorKind kind, String code, String message, Throwable cause) {
    return new TallystickException(kind, code, message, null, null, NO_ROW, 0, cause);
  }

  /** An error in one field of a row; {@code row} counts from 0, or is {@link #NO_ROW}. */
  public static TallystickException field(
      ErrorKind kind, String code, String field, String value, int row, String rule) {
    return new TallystickException(kind, code, rule, field, value, row, 0, null);
  }

  /** An error in one field that belongs to no row. */
  public static TallystickException field(
      ErrorKind kind, String code, String field, String value, String rule) {
    return field(kind, code, field, value, NO_ROW, rule);
  }

  /** A refusal without side effects; the request can be retried after {@code retryAfterMs}. */
  public static TallystickException retry(
      ErrorKind kind, String code, String message, long retryAfterMs) {
    return new TallystickException(kind, code, message, null, null, NO_ROW, retryAfterMs, null);
  }

  /** Returns a copy with another message, for example one that includes the file. */
  public TallystickException withMessage(String message) {
    return new TallystickException(
        kind, code, message, field, value, row, retryAfterMs, getCause());
  }

  public ErrorKind kind() {
    return kind;
  }

  /** The stable code, snake_case. */
  public String code() {
    return code;
  }

  /** Compares only the code, so it also recognises an error that came from another process. */
  public boolean is(ErrorCode declared) {
    return code.equals(declared.code());
  }

  public boolean isAnyOf(Collection<? extends ErrorCode> declared) {
    return declared.stream().anyMatch(this::is);
  }

  /** The field at fault, or null. */
  public String field() {
    return field;
  }

  /** The refused value, cut to {@link #VALUE_CHARS_MAX}, or null. */
  public String value() {
    return value;
  }

  /** The row at fault, from 0, or {@link #NO_ROW}. */
  public int row() {
    return row;
  }

  /** Milliseconds to wait before a retry; 0 if a retry makes no sense. */
  public long retryAfterMs() {
    return retryAfterMs;
  }
}
