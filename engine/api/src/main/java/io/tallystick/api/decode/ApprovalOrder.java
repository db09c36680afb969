package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.util.Base64;
import java.util.Objects;
import java.util.regex.Pattern;

/**
 * The body of an approval or a decline: {@code {"key":"32 hex digits","signature":"base64"}}.
 *
 * @param key id of the approving key
 * @param signature covers the statement of the waiting request
 * @param reason of a decline; empty for none
 */
public record ApprovalOrder(Id key, byte[] signature, String reason) {
  /** One line without control or formatting characters, which could disguise a list. */
  private static final Pattern REASON = Pattern.compile("[^\\p{Cc}\\p{Cf}\\p{Cs}]{0,200}");

  private record Fields(String key, String signature, String reason) {}

  /**
   * @throws TallystickException INVALID
   */
  public static ApprovalOrder read(byte[] body, boolean isDecline) {
    Fields given = RecordBody.read(body, Fields.class);
    String reason = Objects.toString(given.reason(), "");
    if (given.reason() != null && !isDecline) {
      throw OrderJson.refused(ProtocolError.FIELD_UNKNOWN, "reason", "is not allowed here");
    }
    if (given.key() == null || given.signature() == null) {
      throw OrderJson.refused(
          ApiError.FIELD_MISSING, given.key() == null ? "key" : "signature", "is required");
    }
    if (!REASON.matcher(reason).matches()) {
      throw OrderJson.refused(
          ProtocolError.VALUE_INVALID, "reason", "must be one line of up to 200 characters");
    }
    try {
      return new ApprovalOrder(
          PolicyOrder.key(given.key()), Base64.getDecoder().decode(given.signature()), reason);
    } catch (IllegalArgumentException notBase64) {
      throw OrderJson.refused(ProtocolError.VALUE_INVALID, "signature", "must be base64");
    }
  }
}
