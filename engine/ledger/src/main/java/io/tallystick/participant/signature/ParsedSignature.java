package io.tallystick.participant.signature;

import io.tallystick.base.TallystickException;
import io.tallystick.ledger.error.LedgerError;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.signature.ContentDigest;
import io.tallystick.protocol.signature.SignatureBase;
import io.tallystick.protocol.signature.SignatureParameters;
import io.tallystick.protocol.signature.SignedMessage;
import io.tallystick.protocol.signature.StructuredField;
import io.tallystick.protocol.signature.StructuredField.Member;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;

/**
 * A request's signature in the form that this profile requires: a single one that covers method,
 * path, query (if there is one) and content digest (if there is a body), and contains its time,
 * key, algorithm and nonce.
 *
 * @param digest the value of {@code Content-Digest}; null if it is not covered
 */
record ParsedSignature(SignatureParameters parameters, byte[] signature, Id keyId, String digest) {
  static final String INPUT = "signature-input";
  static final String SIGNATURE = "signature";

  private static final Pattern FIELD_NAME = Pattern.compile("[a-z0-9!#$%&'*+.^_`|~-]{1,64}");
  private static final int NONCE_CHARS_MAX = 64;
  private static final int COMPONENTS_MAX = 16;

  /**
   * Parses the signature.
   *
   * @throws io.tallystick.base.TallystickException UNAUTHENTICATED if anything is missing or
   *     malformed
   */
  static ParsedSignature of(SignedMessage message, boolean withBody) {
    List<String> inputs = message.field(INPUT);
    List<String> signatures = message.field(SIGNATURE);
    if (inputs.isEmpty() || signatures.isEmpty()) {
      throw SignatureRefusals.missing("");
    }
    SignatureParameters parameters;
    byte[] signature;
    try {
      Map.Entry<String, Member> input = only(inputs, INPUT);
      Map.Entry<String, Member> value = only(signatures, SIGNATURE);
      if (!input.getKey().equals(value.getKey())) {
        throw SignatureRefusals.malformed(SIGNATURE, "must have the same label as Signature-Input");
      }
      if (!(value.getValue().value() instanceof byte[] bytes)) {
        throw SignatureRefusals.malformed(SIGNATURE, "must be a byte sequence, :base64:");
      }
      signature = bytes;
      parameters = SignatureParameters.of(input.getValue());
    } catch (StructuredField.Malformed e) {
      throw SignatureRefusals.malformed(
          INPUT, "must be dictionaries of RFC 8941: " + e.getMessage());
    }
    checkComponents(message, parameters.components(), withBody);
    checkParameters(parameters);
    Id keyId = KeyIds.parse(parameters.keyId());
    if (keyId == null) {
      throw keyUnknown(parameters.keyId());
    }
    boolean digested = parameters.components().contains(ContentDigest.FIELD);
    return new ParsedSignature(parameters, signature, keyId, digested ? digest(message) : null);
  }

  static TallystickException keyUnknown(String keyId) {
    return SignatureRefusals.field(
        LedgerError.KEY_UNKNOWN, "keyid", keyId, "must be the id of a participant's key");
  }

  private static Map.Entry<String, Member> only(List<String> lines, String field)
      throws StructuredField.Malformed {
    if (lines.size() != 1) {
      throw SignatureRefusals.malformed(field, "must be a single line");
    }
    Map<String, Member> members = StructuredField.dictionary(lines.get(0));
    if (members.size() != 1) {
      throw SignatureRefusals.malformed(field, "must contain exactly one signature");
    }
    return members.entrySet().iterator().next();
  }

  private static void checkComponents(
      SignedMessage message, List<String> components, boolean withBody) {
    require(components, SignatureBase.METHOD);
    require(components, SignatureBase.PATH);
    if (message.query() != null) {
      require(components, SignatureBase.QUERY);
    }
    if (withBody) {
      require(components, ContentDigest.FIELD);
    }
    if (components.size() > COMPONENTS_MAX) {
      throw SignatureRefusals.malformed(
          INPUT, "must have at most " + COMPONENTS_MAX + " components");
    }
    for (String component : components) {
      boolean known =
          component.startsWith("@")
              ? SignatureBase.DERIVED.contains(component)
              : FIELD_NAME.matcher(component).matches();
      if (!known) {
        throw SignatureRefusals.field(
            LedgerError.SIGNATURE_COMPONENT_UNSUPPORTED,
            INPUT,
            component,
            "must be header fields in lower case, or " + String.join(", ", SignatureBase.DERIVED));
      }
    }
  }

  private static void require(List<String> components, String component) {
    if (!components.contains(component)) {
      throw SignatureRefusals.field(
          LedgerError.SIGNATURE_COMPONENT_MISSING,
          INPUT,
          component,
          "the signature must cover " + component);
    }
  }

  private static void checkParameters(SignatureParameters p) {
    if (p.created() == null || p.keyId() == null || p.algorithm() == null || p.nonce() == null) {
      throw SignatureRefusals.malformed(
          INPUT, "must have the parameters created, nonce, keyid and alg");
    }
    if (p.nonce().isEmpty() || p.nonce().length() > NONCE_CHARS_MAX) {
      throw SignatureRefusals.malformed(INPUT, "the nonce must have 1 to " + NONCE_CHARS_MAX);
    }
  }

  private static String digest(SignedMessage message) {
    List<String> lines = message.field(ContentDigest.FIELD);
    if (lines.size() != 1) {
      throw SignatureRefusals.field(
          LedgerError.DIGEST_MISSING,
          ContentDigest.FIELD,
          null,
          "must be a single line of Content-Digest (RFC 9530)");
    }
    return lines.get(0);
  }
}
