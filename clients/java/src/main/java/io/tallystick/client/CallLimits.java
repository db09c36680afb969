package io.tallystick.client;

import io.tallystick.client.http.HttpCall.Phase;
import java.io.IOException;
import java.net.http.HttpConnectTimeoutException;
import java.net.http.HttpTimeoutException;
import java.util.Optional;

/**
 * The time limits of one attempt. Pure.
 *
 * @param headersMs from the start to the response's headers
 * @param bodyMs from the headers to the end of the body
 * @param probeAfterMs time without progress after which the node's readiness is probed
 * @param resendAfterMs time without progress after which the connection counts as lost
 */
record CallLimits(long headersMs, long bodyMs, long probeAfterMs, long resendAfterMs) {
  static final long NEVER = Long.MAX_VALUE;
  static final long PROBE_AFTER_MS = 1_000;

  /** Above a node's default limit for a request, 10 s, and a stream's heartbeat interval, 15 s. */
  static final long RESEND_AFTER_MS = 20_000;

  /**
   * Why the attempt must end now; empty if it may continue.
   *
   * @param elapsedMs since the start, or since the headers once they have arrived
   */
  Optional<IOException> exceeded(Phase phase, long elapsedMs, long quietMs) {
    long limitMs =
        switch (phase) {
          case CONNECTING -> Math.min(headersMs, ApiClient.CONNECT_TIMEOUT.toMillis());
          case HEADERS -> headersMs;
          case BODY -> bodyMs;
        };
    if (elapsedMs >= limitMs) {
      String late = " took longer than " + limitMs + " ms";
      return Optional.of(
          switch (phase) {
            case CONNECTING -> new HttpConnectTimeoutException("connecting" + late);
            case HEADERS -> new HttpTimeoutException("the answer's headers" + late);
            case BODY -> new HttpTimeoutException("the answer's body" + late);
          });
    }
    return quietMs >= resendAfterMs
        ? Optional.of(Silence.ofConnection(resendAfterMs))
        : Optional.empty();
  }
}
