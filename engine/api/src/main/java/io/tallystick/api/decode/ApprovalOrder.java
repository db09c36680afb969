package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import java.io.IOException;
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

  /**
   * @throws TallystickException INVALID
   */
  public static ApprovalOrder read(byte[] body, boolean isDecline) {
    return OrderJson.read(body, json -> read(json, isDecline));
  }

  private static ApprovalOrder read(JsonParser json, boolean isDecline) throws IOException {
    String reason = null;
    String key = null;
    String signature = null;
    OrderJson.begin(json, "must be one object");
    while (json.nextToken() == JsonToken.FIELD_NAME) {
      String name = json.currentName();
      boolean text = json.nextToken() == JsonToken.VALUE_STRING;
      if (text && name.equals("key") && key == null) {
        key = json.getText();
      } else if (text && name.equals("signature") && signature == null) {
        signature = json.getText();
      } else if (text && name.equals("reason") && reason == null && isDecline) {
        reason = json.getText();
      } else {
        throw OrderJson.refused(ProtocolError.FIELD_UNKNOWN, name, "is not allowed here");
      }
    }
    OrderJson.end(json);
    if (key == null || signature == null) {
      throw OrderJson.refused(
          ApiError.FIELD_MISSING, key == null ? "key" : "signature", "is required");
    }
    if (reason != null && !REASON.matcher(reason).matches()) {
      throw OrderJson.refused(
          ProtocolError.VALUE_INVALID, "reason", "must be one line of up to 200 characters");
    }
    try {
      return new ApprovalOrder(
          PolicyOrder.key(key),
          Base64.getDecoder().decode(signature),
          Objects.toString(reason, ""));
    } catch (IllegalArgumentException notBase64) {
      throw OrderJson.refused(ProtocolError.VALUE_INVALID, "signature", "must be base64");
    }
  }
}
