package io.tallystick.api.decode;

import io.tallystick.api.error.ApiError;
import io.tallystick.base.TallystickException;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.error.ProtocolError;
import io.tallystick.protocol.member.KeyIds;
import io.tallystick.protocol.policy.Policy;
import io.tallystick.protocol.policy.WindowLimit;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Function;

/**
 * The body of a policy: the version that it replaces, and the fields of {@link Policy}, all
 * optional.
 *
 * @param ifVersion the current version; 0 if there is no policy
 */
public record PolicyOrder(Policy policy, long ifVersion) {
  private record Fields(
      Scalar version,
      Boolean frozen,
      Scalar transferMax,
      List<Window> windows,
      List<Scalar> counterparties,
      List<Scalar> approvers,
      Scalar approvals,
      Scalar approvalsAbove,
      Scalar approvalSeconds,
      Scalar changeApprovals,
      Boolean distinctParticipants,
      Map<String, String> keyNames) {}

  private record Window(Scalar seconds, Scalar amountMax, Scalar countMax) {
    WindowLimit limit() {
      return new WindowLimit(
          number("windows.seconds", seconds, 0),
          number("windows.amount_max", amountMax, Policy.NO_LIMIT),
          number("windows.count_max", countMax, Policy.NO_LIMIT));
    }
  }

  /**
   * Decodes a body.
   *
   * @param scope for names of counterparties
   * @throws TallystickException INVALID: {@code json_malformed}, {@code field_unknown}, {@code
   *     field_repeated}, {@code field_missing}, {@code value_invalid}, {@code value_too_long},
   *     {@code policy_invalid}, {@code key_id_malformed}, and the errors of ids
   */
  public static PolicyOrder read(byte[] body, String scope) {
    Fields given = RecordBody.read(body, Fields.class);
    if (given.version() == null) {
      throw ApiError.FIELD_MISSING.field(
          "version", null, "is required: the current version, 0 for the first policy");
    }
    int approvals = count("approvals", given.approvals(), 0);
    Map<Id, String> keyNames = new HashMap<>();
    if (given.keyNames() != null) {
      given.keyNames().forEach((key, name) -> keyNames.put(key(key), name));
    }
    Policy policy =
        new Policy(
            Boolean.TRUE.equals(given.frozen()),
            number("transfer_max", given.transferMax(), Policy.NO_LIMIT),
            each(given.windows(), Window::limit),
            each(given.counterparties(), id -> Id.parse(id.text(), scope)),
            each(given.approvers(), id -> key(id.text())),
            approvals,
            number("approvals_above", given.approvalsAbove(), 0),
            number("approval_seconds", given.approvalSeconds(), Policy.APPROVAL_SECONDS_DEFAULT),
            // Otherwise the owner alone could remove the approvers.
            count("change_approvals", given.changeApprovals(), Math.min(approvals, 1)),
            Boolean.TRUE.equals(given.distinctParticipants()),
            keyNames);
    return new PolicyOrder(policy, number("version", given.version(), 0));
  }

  private static <T, R> List<R> each(List<T> items, Function<T, R> decode) {
    return items == null ? List.of() : items.stream().map(decode).toList();
  }

  private static int count(String field, Scalar given, int otherwise) {
    return (int) Math.min(number(field, given, otherwise), Integer.MAX_VALUE);
  }

  private static long number(String field, Scalar given, long otherwise) {
    if (given == null) {
      return otherwise;
    }
    if (!given.text().matches("[0-9]{1,19}")) {
      throw ProtocolError.VALUE_INVALID.field(field, given.text(), "must be digits");
    }
    try {
      return Long.parseLong(given.text());
    } catch (NumberFormatException large) {
      throw ProtocolError.POLICY_INVALID.field(field, given.text(), "must be at most 2^63-1");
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
