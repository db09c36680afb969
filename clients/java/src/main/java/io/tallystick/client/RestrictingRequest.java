package io.tallystick.client;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.error.ProtocolError;

/**
 * Sends requests that restrict accounts. An upgrade can take days, so {@code upgrade_unfinished} is
 * reported at once instead of being retried, and the caller can continue without the restriction.
 */
final class RestrictingRequest {
  private RestrictingRequest() {}

  /** Sends the body, with the usual retries for all other failures. */
  static Delivery<JsonNode> post(ApiClient api, Retries retries, String path, byte[] body) {
    try {
      return retries.deliver(() -> attempt(api, path, body));
    } catch (TallystickException failure) {
      if (failure.is(ProtocolError.UPGRADE_UNFINISHED)) {
        throw unfinished(ErrorKind.UNAVAILABLE, failure.getCause());
      }
      throw failure;
    }
  }

  private static JsonNode attempt(ApiClient api, String path, byte[] body) {
    try {
      return api.post(path, body);
    } catch (TallystickException refusal) {
      // This kind ends the retries.
      throw requiresUpgrade(refusal) ? unfinished(ErrorKind.UNSUPPORTED, refusal) : refusal;
    }
  }

  /** An earlier release lacks the field, and reads the path as that of an account. */
  private static boolean requiresUpgrade(TallystickException refusal) {
    return refusal.is(ProtocolError.UPGRADE_UNFINISHED)
        || refusal.is(ProtocolError.METHOD_NOT_ALLOWED)
        || (refusal.is(ProtocolError.FIELD_UNKNOWN) && "restricted".equals(refusal.field()));
  }

  private static TallystickException unfinished(ErrorKind kind, Throwable cause) {
    return ProtocolError.UPGRADE_UNFINISHED
        .as(kind)
        .error(
            "Accounts can be restricted once all nodes and gateways run a release that supports it."
                + " ./tallystick status lists the nodes that are down or still to be upgraded.",
            cause);
  }
}
