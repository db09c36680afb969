package io.tallystick.base;

/** The kind of an error, which tells callers how to react. Each kind has one HTTP status. */
public enum ErrorKind {
  /** The bytes cannot be read as records: invalid syntax, wrong type, malformed name (HTTP 400). */
  INVALID,
  /** The credential is missing (HTTP 401). */
  UNAUTHENTICATED,
  /** The credential lacks permission (HTTP 403). */
  FORBIDDEN,
  /** The named object does not exist (HTTP 404). */
  NOT_FOUND,
  /** The request is based on outdated or wrong assumptions about the server's state (HTTP 409). */
  CONFLICT,
  /** More bytes or rows than the limit (HTTP 413). */
  TOO_LARGE,
  /** Unsupported content type (HTTP 415). */
  UNSUPPORTED,
  /** Well-formed, but a referenced object or a range is unacceptable (HTTP 422). */
  UNPROCESSABLE,
  /**
   * The caller's queue is full. The request has not entered the log and never will (HTTP 429 with
   * Retry-After).
   */
  TOO_MANY,
  /**
   * The node is temporarily unavailable. The request has not entered the log and never will (HTTP
   * 503 with Retry-After).
   */
  UNAVAILABLE,
  /** The outcome of a submission is unknown; retrying with the same ids is safe (HTTP 504). */
  OUTCOME_UNKNOWN,
  /** Stored bytes were changed, cut, dropped or reordered (HTTP 500). */
  DAMAGED,
  /** A violated invariant of the program (HTTP 500). */
  INTERNAL
}
