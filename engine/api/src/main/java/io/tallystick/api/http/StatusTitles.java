package io.tallystick.api.http;

import akka.http.javadsl.model.StatusCodes;

/**
 * The standard phrase of a status code, used as the title of problem documents (RFC 9457, section
 * 4.2.1).
 */
final class StatusTitles {
  private StatusTitles() {}

  static String of(int status) {
    return StatusCodes.get(status).reason();
  }
}
