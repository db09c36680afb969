package io.tallystick.options;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import java.util.Optional;

/**
 * Compares {@code --participant} with the owner of the key. The server resolves names in the scope
 * of the key's owner, so a caller with two keys would otherwise pay from the wrong account.
 */
final class KeyOwner {
  /** A key never changes its owner, so a node without a leader can respond, too. */
  private static final String LOCAL = "?consistency=local";

  private KeyOwner() {}

  /**
   * Passes if the owner is unknown; the command's own request then reports any failure.
   *
   * @param keyId of the key that signs the client's requests
   * @throws TallystickException {@code participant_differs}
   */
  static void check(ApiClient api, String keyId, String named) {
    Optional<String> other = otherOwner(api, keyId, named);
    if (other.isPresent()) {
      throw TallystickException.of(
          ErrorKind.UNPROCESSABLE,
          "participant_differs",
          "The key belongs to %s, but --participant is %s. Correct --key or --participant."
              .formatted(other.get(), named));
    }
  }

  /** The owner, unless it is the named one. Operators and auditors may name any participant. */
  private static Optional<String> otherOwner(ApiClient api, String keyId, String named) {
    try {
      JsonNode visible = api.get("/v1/participants" + LOCAL + "&limit=2").path("participants");
      String code = visible.path(0).path("code").asText();
      if (visible.size() != 1 || code.equals(named) || isOperator(visible.get(0))) {
        return Optional.empty();
      }
      JsonNode owner = api.get("/v1/participants/" + ApiClient.encode(code) + LOCAL);
      return owner.findValuesAsText("id").contains(keyId) ? Optional.of(code) : Optional.empty();
    } catch (TallystickException notVisible) {
      return Optional.empty();
    }
  }

  private static boolean isOperator(JsonNode participant) {
    for (JsonNode role : participant.path("roles")) {
      if (role.asText().equals("operator")) {
        return true;
      }
    }
    return false;
  }
}
