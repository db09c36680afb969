package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.program.ledger.ApprovalPolicy;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;

/** The policy of the account {@code control}, which determines the required approvals. */
public final class ControlPolicy {
  private static final String PATH = path(Ops.CONTROL);

  static final String LOST =
      "the approval policy of control is lost, so pay-outs wait and imports are refused. An"
          + " operator sets it again with ./tallystick policy set control --file FILE; then"
          + " repeat the command. See docs/operate/recovery.md#policies-of-guarded-accounts";

  private ControlPolicy() {}

  private static String path(String account) {
    return "/v1/accounts/" + ApiClient.encode(account) + "/policy";
  }

  /**
   * Checks the policy before rows request an approval. Other rows cost no request.
   *
   * @throws TallystickException as {@link ApprovalPolicy#requireEffective}
   */
  static void requireEffective(LedgerClient client, List<Posting> rows) {
    for (Posting row : rows) {
      if (Ops.isApproval(row)) {
        read(client, row.movement().debit()).requireEffective();
        return;
      }
    }
  }

  /** Empty if the account does not exist. */
  private static Optional<JsonNode> show(LedgerClient client, String account) {
    try {
      return Optional.of(client.api().get(path(account)));
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.NOT_FOUND) {
        throw problem;
      }
      return Optional.empty();
    }
  }

  /**
   * @param withoutPolicy the answer if the account exists, but has no policy
   */
  static boolean hasApprovers(LedgerClient client, BooleanSupplier withoutPolicy) {
    return show(client, Ops.CONTROL)
        .map(
            shown ->
                shown.hasNonNull("policy")
                    ? parse(shown).hasApprovers()
                    : withoutPolicy.getAsBoolean())
        .orElse(false);
  }

  static ApprovalPolicy read(LedgerClient client, String account) {
    return show(client, account).map(ControlPolicy::parse).orElse(ApprovalPolicy.NO_APPROVERS);
  }

  private static ApprovalPolicy parse(JsonNode shown) {
    JsonNode policy = shown.path("policy");
    List<String> retired = new ArrayList<>();
    shown.path("retired_approvers").forEach(key -> retired.add(key.asText()));
    return new ApprovalPolicy(
        !policy.path("approvers").isEmpty(),
        policy.path("approvals").asInt(),
        policy.path("approvals_above").asLong(),
        policy.path("change_approvals").asInt(),
        policy.path("key_names").properties().stream()
            .collect(Collectors.toMap(Map.Entry::getKey, name -> name.getValue().asText())),
        retired);
  }

  /** Whether the server reports that the ledger knows of a policy which the server lacks. */
  static boolean isReportedLost(LedgerClient client) {
    return client.api().get(PATH).path("lost").asBoolean();
  }

  /** Sets a policy without approvals, unless there is a policy. For ledgers without real money. */
  public static void askNobody(LedgerClient client) {
    try {
      client.api().post(PATH, JsonNodeFactory.instance.objectNode().put("version", 0));
    } catch (TallystickException problem) {
      if (problem.kind() != ErrorKind.CONFLICT) {
        throw problem;
      }
    }
  }
}
