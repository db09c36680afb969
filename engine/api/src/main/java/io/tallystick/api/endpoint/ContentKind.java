package io.tallystick.api.endpoint;

import io.tallystick.api.error.ApiError;
import io.tallystick.api.http.ApiRequest;

/**
 * The accepted content types. All others are refused, which also keeps HTML forms from submitting
 * anything.
 */
public enum ContentKind {
  JSON,
  TRANSFERS,
  ANNOTATED_TRANSFERS;

  private static final String JSON_TYPE = "application/json";
  private static final String TRANSFERS_TYPE = "application/vnd.tallystick.transfers";
  private static final String ANNOTATED_TYPE = "application/vnd.tallystick.annotated-transfers";

  /**
   * @throws io.tallystick.base.TallystickException {@code content_type_unsupported} or {@code
   *     content_encoding_unsupported}
   */
  public static ContentKind of(ApiRequest request, boolean binaryToo) {
    String field = request.header("Content-Type");
    String type = field == null ? "none" : field.split(";", 2)[0].strip();
    String encoding = request.header("Content-Encoding");
    if (encoding != null && !encoding.equalsIgnoreCase("identity")) {
      throw ApiError.CONTENT_ENCODING_UNSUPPORTED.field(
          "Content-Encoding", encoding, "Send the body without Content-Encoding.");
    }
    if (type.equalsIgnoreCase(JSON_TYPE)) {
      return JSON;
    }
    if (binaryToo && type.equalsIgnoreCase(TRANSFERS_TYPE)) {
      return TRANSFERS;
    }
    if (binaryToo && type.equalsIgnoreCase(ANNOTATED_TYPE)) {
      return ANNOTATED_TRANSFERS;
    }
    throw ApiError.CONTENT_TYPE_UNSUPPORTED.field(
        "Content-Type",
        type,
        "Send the header Content-Type: "
            + JSON_TYPE
            + (binaryToo
                ? "; binary records require " + TRANSFERS_TYPE + " or " + ANNOTATED_TYPE + "."
                : "."));
  }
}
