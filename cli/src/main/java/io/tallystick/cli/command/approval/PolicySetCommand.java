package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadFeature;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.error.ApiError;
import io.tallystick.api.format.Json;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.PolicyView;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Ledgers;
import io.tallystick.options.WaitingOption;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code policy set}. */
@Command(
    description = {
      "Set a guarded account's policy.",
      "Policies are JSON; docs/operate/security/approvals.md describes the fields. --approvers, --names"
          + " and --no-approvals change the current policy, and require no file."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick policy set treasury:main --file policy.json",
      "  ./tallystick policy set control --approvers Anna=anna.pub,Ben=ben.pub",
      "  ./tallystick policy set control --no-approvals"
    })
public final class PolicySetCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The account.")
  String name;

  @Option(
      names = "--file",
      paramLabel = "FILE",
      description =
          "Set the policy in this file. Its field version names the policy that it replaces.")
  Path file;

  @Option(
      names = "--no-approvals",
      description =
          "Require no approvals, neither for debits nor for policy changes. The limits stay."
              + " Whether this change needs approvals depends on the current policy.")
  boolean noApprovals;

  @Mixin final PeopleOption people = new PeopleOption();

  @Mixin final WaitingOption waiting = new WaitingOption();

  @Override
  protected int run(LedgerClient client) throws IOException {
    if (Stream.of(file != null, people.isGiven(), noApprovals).filter(given -> given).count()
        != 1) {
      throw usage("give either --file, --no-approvals, or --approvers and --names");
    }
    ApiClient api = client.api();
    String path = "/v1/accounts/" + ApiClient.encode(id("account", name)) + "/policy";
    JsonNode answer = file == null ? api.get(path) : api.post(path, policy());
    if (noApprovals && requiresApprovals(answer)) {
      answer = api.post(path, withoutApprovals(answer));
    } else if (people.isGiven()) {
      ObjectNode changed = people.addTo(current(answer));
      answer = changed.equals(current(answer)) ? answer : api.post(path, changed);
    }
    if (output.json) {
      output.print(answer);
      return waiting.exitCode(answer.has("state"));
    }
    PolicyView view = new PolicyView(Ledgers.readIfSeen(api));
    if (answer.has("state")) {
      out().println("The policy change is waiting for approvals:");
      view.waiting(answer).print(out());
    } else {
      view.print(answer, out());
    }
    return waiting.exitCode(answer.has("state"));
  }

  /** Also true without a policy, since such an account cannot be debited. */
  private static boolean requiresApprovals(JsonNode document) {
    JsonNode policy = document.path("policy");
    return policy.isMissingNode()
        || policy.path("approvals").asInt() > 0
        || policy.path("change_approvals").asInt() > 0;
  }

  /** A copy of the current policy, as the body that replaces it. */
  private static ObjectNode current(JsonNode document) {
    ObjectNode policy = JsonNodeFactory.instance.objectNode();
    policy.set("version", document.path("version"));
    if (document.path("policy") instanceof ObjectNode present) {
      policy.setAll(present.deepCopy());
    }
    return policy;
  }

  /** The current policy's limits, without approvals. */
  private static JsonNode withoutApprovals(JsonNode document) {
    return current(document)
        .remove(
            List.of(
                "approvers",
                "approvals",
                "approvals_above",
                "approval_seconds",
                "change_approvals",
                "distinct_participants"));
  }

  /** A lenient parser would drop the limits after a stray brace, or one of two equal fields. */
  private JsonNode policy() throws IOException {
    try {
      return Json.mapper()
          .reader()
          .with(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
          .with(StreamReadFeature.STRICT_DUPLICATE_DETECTION)
          .readTree(Files.readAllBytes(file));
    } catch (JsonProcessingException e) {
      throw ApiError.JSON_MALFORMED.error(file + " is not valid JSON: " + e.getOriginalMessage());
    }
  }
}
