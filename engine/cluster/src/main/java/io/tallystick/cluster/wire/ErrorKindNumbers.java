package io.tallystick.cluster.wire;

import io.tallystick.base.ErrorKind;

/** Numbers of error kinds in messages; they are never reused. */
final class ErrorKindNumbers {
  private ErrorKindNumbers() {}

  static int of(ErrorKind kind) {
    return switch (kind) {
      case INVALID -> 1;
      case UNAUTHENTICATED -> 2;
      case FORBIDDEN -> 3;
      case NOT_FOUND -> 4;
      case TOO_LARGE -> 5;
      case UNSUPPORTED -> 6;
      case UNPROCESSABLE -> 7;
      case TOO_MANY -> 8;
      case UNAVAILABLE -> 9;
      case OUTCOME_UNKNOWN -> 10;
      case DAMAGED -> 11;
      case INTERNAL -> 12;
      case CONFLICT -> 13;
    };
  }

  /** An unknown kind does not show whether anything entered. */
  static ErrorKind kind(int number) {
    for (ErrorKind kind : ErrorKind.values()) {
      if (of(kind) == number) {
        return kind;
      }
    }
    return ErrorKind.OUTCOME_UNKNOWN;
  }
}
