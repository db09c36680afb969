package io.tallystick.api.decode;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.exc.StreamConstraintsException;
import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * The body of a policy: the version that it replaces, and the fields of {@link Policy}, all
 * optional.
 *
 * @param ifVersion the current version; 0 if there is no policy
 */
public record PolicyOrder(Policy policy, long ifVersion) {

  /**
   * Decodes a body.
   *
   * @param scope for names of counterparties
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_repeated}, {@code field_missing}, {@code value_invalid}, {@code value_too_long},
   *     {@code policy_invalid}, {@code key_id_malformed}, and the errors of ids
   */
  public static PolicyOrder read(byte[] body, String scope) {
    return OrderJson.read(body, json -> whole(json, scope));
  }

  private static PolicyOrder whole(JsonParser json, String scope) throws IOException {
    try {
      PolicyOrder order = new Reader(json, scope).order();
      OrderJson.end(json);
      return order;
    } catch (StreamConstraintsException e) {
      throw TooLong.refused(json, json.currentName(), TallystickException.NO_ROW);
    }
  }

  /** Reads fields; {@code null} is equivalent to a missing field. */
  private static final class Reader {
    private static final long NOT_GIVEN = -1;

    private final JsonParser json;
    private final String scope;
    private boolean frozen;
    private long version = NOT_GIVEN;
    private long transferMax = Policy.NO_LIMIT;
    private List<WindowLimit> windows = List.of();
    private List<Id> counterparties = List.of();
    private List<Id> approvers = List.of();
    private long approvals;
    private long approvalsAbove;
    private long approvalSeconds = Policy.APPROVAL_SECONDS_DEFAULT;
    private long changeApprovals = NOT_GIVEN;
    private boolean distinctParticipants;
    private final Map<Id, String> keyNames = new HashMap<>();

    Reader(JsonParser json, String scope) {
      this.json = json;
      this.scope = scope;
    }

    PolicyOrder order() throws IOException {
      object(this::field);
      if (version == NOT_GIVEN) {
        throw ApiError.FIELD_MISSING.field(
            "version", null, "is required: the current version, 0 for the first policy");
      }
      return new PolicyOrder(
          new Policy(
              frozen,
              transferMax,
              windows,
              counterparties,
              approvers,
              small(approvals),
              approvalsAbove,
              approvalSeconds,
              // Otherwise the owner alone could remove the approvers.
              small(changeApprovals == NOT_GIVEN ? Math.min(approvals, 1) : changeApprovals),
              distinctParticipants,
              keyNames),
          version);
    }

    private static int small(long count) {
      return (int) Math.min(count, Integer.MAX_VALUE);
    }

    private interface Field {
      void read(String name) throws IOException;
    }

    private void object(Field field) throws IOException {
      JsonToken start = json.currentToken() == null ? json.nextToken() : json.currentToken();
      if (start != JsonToken.START_OBJECT) {
        throw OrderJson.malformed("must be an object");
      }
      Set<String> seen = new HashSet<>();
      while (json.nextToken() == JsonToken.FIELD_NAME) {
        String name = json.currentName();
        json.nextToken();
        if (!seen.add(name)) {
          throw ApiError.FIELD_REPEATED.field(name, name, "can appear only once");
        }
        field.read(name);
      }
    }

    private void field(String name) throws IOException {
      switch (name) {
        case "version" -> version = number(name, version);
        case "frozen" -> frozen = bool(name, frozen);
        case "transfer_max" -> transferMax = number(name, transferMax);
        case "windows" -> windows = list(name, this::window);
        case "counterparties" -> counterparties = list(name, () -> Id.parse(text(name), scope));
        case "approvers" -> approvers = list(name, () -> key(text(name)));
        case "approvals" -> approvals = number(name, approvals);
        case "approvals_above" -> approvalsAbove = number(name, approvalsAbove);
        case "approval_seconds" -> approvalSeconds = number(name, approvalSeconds);
        case "change_approvals" -> changeApprovals = number(name, changeApprovals);
        case "distinct_participants" -> distinctParticipants = bool(name, distinctParticipants);
        case "key_names" -> keyNames();
        default -> throw ProtocolError.FIELD_UNKNOWN.field(name, "", "is not a field of a policy");
      }
    }

    private void keyNames() throws IOException {
      if (isNull()) {
        return;
      }
      object(
          key -> {
            if (json.currentToken() != JsonToken.VALUE_STRING) {
              throw ProtocolError.VALUE_INVALID.field(
                  "key_names", json.getText(), "must contain names");
            }
            keyNames.put(key(key), json.getText());
          });
    }

    private WindowLimit window() throws IOException {
      long[] values = {0, Policy.NO_LIMIT, Policy.NO_LIMIT};
      object(
          name -> {
            switch (name) {
              case "seconds" -> values[0] = number(name, values[0]);
              case "amount_max" -> values[1] = number(name, values[1]);
              case "count_max" -> values[2] = number(name, values[2]);
              default ->
                  throw ProtocolError.FIELD_UNKNOWN.field(name, "", "is not a field of a window");
            }
          });
      return new WindowLimit(values[0], values[1], values[2]);
    }

    private interface Item<T> {
      T read() throws IOException;
    }

    private boolean isNull() {
      return json.currentToken() == JsonToken.VALUE_NULL;
    }

    private <T> List<T> list(String name, Item<T> item) throws IOException {
      if (isNull()) {
        return List.of();
      }
      if (json.currentToken() != JsonToken.START_ARRAY) {
        throw ProtocolError.VALUE_INVALID.field(name, json.getText(), "must be an array");
      }
      List<T> items = new ArrayList<>();
      while (json.nextToken() != JsonToken.END_ARRAY) {
        if (items.size() > Policy.COUNTERPARTIES_MAX) {
          throw ProtocolError.POLICY_INVALID.field(name, "", "has too many entries");
        }
        items.add(item.read());
      }
      return items;
    }

    private boolean bool(String name, boolean otherwise) throws IOException {
      if (isNull()) {
        return otherwise;
      }
      if (!json.currentToken().isBoolean()) {
        throw ProtocolError.VALUE_INVALID.field(name, json.getText(), "must be true or false");
      }
      return json.getBooleanValue();
    }

    /** Reads an integer or a string of digits. */
    private long number(String name, long otherwise) throws IOException {
      if (isNull()) {
        return otherwise;
      }
      boolean fits =
          json.currentToken() == JsonToken.VALUE_NUMBER_INT
              || json.currentToken() == JsonToken.VALUE_STRING;
      String digits = json.getText();
      if (!fits || !digits.matches("[0-9]{1,19}")) {
        throw ProtocolError.VALUE_INVALID.field(name, digits, "must be digits");
      }
      try {
        return Long.parseLong(digits);
      } catch (NumberFormatException large) {
        throw ProtocolError.POLICY_INVALID.field(name, digits, "must be at most 2^63-1");
      }
    }

    private String text(String name) throws IOException {
      JsonToken token = json.currentToken();
      // Without this check, null and true would be read as names.
      if (token != JsonToken.VALUE_STRING && token != JsonToken.VALUE_NUMBER_INT) {
        throw ProtocolError.VALUE_INVALID.field(name, json.getText(), "must contain ids");
      }
      return json.getText();
    }
  }

  /**
   * Parses a key's id.
   *
   * @throws TallystickException {@code key_id_malformed} (INVALID)
   */
  public static Id key(String text) {
    Id key = KeyIds.parse(text);
    if (key == null) {
      throw ApiError.KEY_ID_MALFORMED.field("key", text, "must be 32 lower-case hex digits");
    }
    return key;
  }
}
