package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonToken;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.key.PublicKeyText;
import io.tallystick.protocol.member.KeyAction;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.member.KeyLimit;
import io.tallystick.protocol.member.KeyRequest;
import io.tallystick.protocol.member.KeyType;
import io.tallystick.protocol.member.OfficerSignatures;
import io.tallystick.protocol.member.ParticipantRequest;
import io.tallystick.protocol.member.Roles;
import io.tallystick.protocol.member.ValueKind;
import io.tallystick.settlement.BodyKind;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** The fields of a key change, which depend on its action. */
final class KeyFormat extends RowFormat<KeyFormat.Field> {
  enum Field {
    ACTION,
    ID,
    TYPE,
    PUBLIC_KEY,
    ROLES,
    NOT_BEFORE,
    NOT_AFTER,
    REPLACES,
    REPLACED_UNTIL,
    REVOKE_OTHERS,
    SIGNATURES,
    LIMITS
  }

  private static final Map<String, Field> FIELDS = byName(Field.values());

  private static final Set<Field> BRINGING =
      Set.of(
          Field.ACTION,
          Field.TYPE,
          Field.PUBLIC_KEY,
          Field.ROLES,
          Field.NOT_BEFORE,
          Field.NOT_AFTER);

  private final String participant;
  private KeyAction action;
  private Id id;
  private KeyType type;
  private byte[] publicKey;
  private int roles;
  private List<KeyLimit> limits;
  private long notBefore;
  private long notAfter;
  private Id replaces;
  private long replacedUntil;
  private boolean revokeOthers;
  private List<OfficerSignatures.Signed> signatures;

  KeyFormat(String participant) {
    super(BodyKind.KEYS, FIELDS);
    this.participant = participant;
  }

  @Override
  void read(Field field, RowInput in) throws IOException {
    switch (field) {
      case ACTION -> {
        String text = in.string("add, rotate, revoke or recover");
        action =
            KeyAction.ofName(text)
                .orElseThrow(
                    () ->
                        in.refused(
                            ApiError.ACTION_UNKNOWN, text, "add, rotate, revoke or recover"));
      }
      case ID -> id = keyId(in);
      case TYPE -> {
        String text = in.string("ed25519");
        type =
            KeyType.ofName(text)
                .orElseThrow(() -> in.refused(ApiError.KEY_TYPE_UNKNOWN, text, "ed25519"));
      }
      case PUBLIC_KEY -> {
        try {
          publicKey = PublicKeyText.parse(in.string("a public key"), name(Field.PUBLIC_KEY));
        } catch (TallystickException e) {
          throw in.here(e);
        }
      }
      case ROLES -> roles = RolesField.read(in, Roles.KNOWN);
      case LIMITS -> limits = LimitsField.read(in);
      case NOT_BEFORE -> notBefore = in.time();
      case NOT_AFTER -> notAfter = in.time();
      case REPLACES -> replaces = keyId(in);
      case REPLACED_UNTIL -> replacedUntil = in.time();
      case REVOKE_OTHERS -> revokeOthers = in.flag();
      case SIGNATURES -> signatures = signatures(in);
    }
  }

  private static Id keyId(RowInput in) throws IOException {
    String text = in.string("the id of a key");
    Id id = KeyIds.parse(text);
    if (id == null) {
      throw in.refused(ApiError.KEY_ID_MALFORMED, text, "32 lower-case hex digits");
    }
    return id;
  }

  private static List<OfficerSignatures.Signed> signatures(RowInput in) throws IOException {
    String rule = "an array of objects with key_id and signature";
    in.expect(JsonToken.START_ARRAY, rule);
    List<OfficerSignatures.Signed> signatures = new ArrayList<>();
    while (in.next() != JsonToken.END_ARRAY) {
      in.expect(JsonToken.START_OBJECT, rule);
      signatures.add(signature(in, rule));
      if (signatures.size() > ParticipantRequest.QUORUM_MAX) {
        throw in.refused(
            ApiError.SIGNATURES_MALFORMED, null, "at most " + ParticipantRequest.QUORUM_MAX);
      }
    }
    return signatures;
  }

  private static OfficerSignatures.Signed signature(RowInput in, String rule) throws IOException {
    Id keyId = null;
    byte[] signature = null;
    while (in.next() != JsonToken.END_OBJECT) {
      String name = in.fieldName();
      in.next();
      switch (name) {
        case "key_id" -> keyId = keyId(in);
        case "signature" -> signature = base64(in);
        default -> throw in.refused(ApiError.SIGNATURES_MALFORMED, name, rule);
      }
    }
    if (keyId == null || signature == null) {
      throw in.refused(ApiError.SIGNATURES_MALFORMED, null, rule);
    }
    return new OfficerSignatures.Signed(keyId, signature);
  }

  private static byte[] base64(RowInput in) throws IOException {
    String text = in.string("a signature in base64");
    try {
      byte[] bytes = Base64.getDecoder().decode(text);
      if (bytes.length == KeyType.ED25519.signatureBytes()) {
        return bytes;
      }
    } catch (IllegalArgumentException e) {
      throw in.refused(ApiError.SIGNATURES_MALFORMED, text, "64 bytes in base64");
    }
    throw in.refused(ApiError.SIGNATURES_MALFORMED, text, "64 bytes in base64");
  }

  @Override
  void finish(RowInput in) {
    KeyAction chosen = has(Field.ACTION) ? action : KeyAction.ADD;
    checkFields(in, chosen);
    if (chosen == KeyAction.REVOKE) {
      KeyRequest.begin(in.records(), in.at(), chosen, id, participant);
      KeyRequest.notAfter(in.records(), in.at(), has(Field.NOT_AFTER) ? notAfter : 0);
      in.id(KeyIds.text(id));
      return;
    }
    KeyType chosenType = has(Field.TYPE) ? type : KeyType.ED25519;
    Id newId = KeyIds.of(chosenType.number(), publicKey);
    KeyRequest.begin(in.records(), in.at(), chosen, newId, participant);
    KeyRequest.brings(
        in.records(),
        in.at(),
        chosenType,
        roles,
        has(Field.NOT_BEFORE) ? notBefore : 0,
        has(Field.NOT_AFTER) ? notAfter : 0);
    in.id(KeyIds.text(newId));
    in.value(ValueKind.PUBLIC_KEY, publicKey);
    if (has(Field.LIMITS)) {
      in.value(ValueKind.LIMITS, KeyLimit.write(limits));
    }
    if (chosen == KeyAction.ROTATE) {
      KeyRequest.replaces(
          in.records(), in.at(), replaces, has(Field.REPLACED_UNTIL) ? replacedUntil : 0);
    }
    if (chosen == KeyAction.RECOVER) {
      boolean ends = has(Field.REVOKE_OTHERS) && revokeOthers;
      KeyRequest.flags(in.records(), in.at(), ends ? KeyRequest.REVOKE_OTHERS : 0);
      if (!signatures.isEmpty()) {
        in.value(ValueKind.SIGNATURES, OfficerSignatures.write(signatures));
      }
    }
  }

  private void checkFields(RowInput in, KeyAction chosen) {
    Set<Field> required =
        switch (chosen) {
          case ADD -> Set.of(Field.PUBLIC_KEY, Field.ROLES);
          case ROTATE -> Set.of(Field.PUBLIC_KEY, Field.ROLES, Field.REPLACES);
          case REVOKE -> Set.of(Field.ID);
          case RECOVER -> Set.of(Field.PUBLIC_KEY, Field.ROLES, Field.SIGNATURES);
        };
    Set<Field> optional =
        switch (chosen) {
          case ADD -> Set.of(Field.LIMITS);
          case ROTATE -> Set.of(Field.REPLACED_UNTIL, Field.LIMITS);
          case REVOKE -> Set.of(Field.ACTION, Field.NOT_AFTER);
          case RECOVER -> Set.of(Field.REVOKE_OTHERS);
        };
    for (Field field : Field.values()) {
      boolean isAllowed =
          optional.contains(field) || (chosen != KeyAction.REVOKE && BRINGING.contains(field));
      if (required.contains(field)) {
        require(field, in);
      } else if (has(field) && !isAllowed) {
        throw in.refused(
            ProtocolError.FIELD_UNKNOWN,
            name(field),
            null,
            "not allowed for the action " + chosen.wireName());
      }
    }
  }
}
