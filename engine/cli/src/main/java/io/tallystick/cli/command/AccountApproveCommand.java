package io.tallystick.cli.command;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.console.Console;
import io.tallystick.cli.console.ExitCode;
import io.tallystick.cli.view.ApprovalView;
import io.tallystick.cli.view.ProposedPolicy;
import io.tallystick.client.ApiClient;
import io.tallystick.client.ApprovalStatement;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.key.KeyFile;
import io.tallystick.protocol.key.SigningKey;
import io.tallystick.protocol.member.KeyIds;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Base64;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code account approve}. */
@Command(
    name = "approve",
    description = {
      "Approve a waiting transfer, chain or policy change; see account approvals.",
      "Shows what is signed: the transfers, or the whole proposed policy beside the current one."
          + " The signature approves nothing else. A chain settles once all its accounts have"
          + " their approvals. Exits with 1 if a rule refuses the approved request."
    },
    footer = {"", "Example:", "  ./tallystick account approve treasury:main 7001 --with alice.pem"})
class AccountApproveCommand extends ClientCommand {
  @Parameters(index = "0", paramLabel = "NAME", description = "The account.")
  String name;

  @Parameters(index = "1", paramLabel = "ID", description = "The id of the waiting request.")
  String what;

  @Option(
      names = "--with",
      required = true,
      paramLabel = "FILE",
      description = "The approver's private key.")
  Path keyFile;

  AccountApproveCommand(Console console) {
    super(console);
  }

  /**
   * @param path the segment after the account
   * @param signed the bytes that the approver signs
   */
  record Vote(String path, byte[] signed) {}

  Vote vote(byte[] statement) {
    return new Vote("approvals", statement);
  }

  /** An approver may name the participant whose request it is. */
  @Override
  final boolean participantOwnsKey() {
    return false;
  }

  @Override
  int run(LedgerClient client) throws IOException {
    ApiClient api = client.api();
    SigningKey key = KeyFile.read(keyFile);
    String account = "/v1/accounts/" + ApiClient.encode(id("account", name));
    JsonNode waiting = waiting(api, account);
    ApprovalStatement statement = ApprovalStatement.of(waiting);
    ApprovalView view = output.json ? null : new ApprovalView(api);
    if (view != null) {
      view.request(waiting, console().out());
      console().out().println();
    }
    Vote vote = vote(statement.bytes());
    ObjectNode body = JsonNodeFactory.instance.objectNode();
    body.put("key", KeyIds.text(key.id()));
    body.put("signature", Base64.getEncoder().encodeToString(key.sign(vote.signed())));
    JsonNode answer = api.post(account + "/" + vote.path() + "/" + statement.id().toHex(), body);
    boolean refused = answer.has("result") && !RowAnswer.isDone(answer);
    if (view == null) {
      output.print(console(), ProposedPolicy.addTo(answer, statement));
    } else if (refused) {
      RowAnswer.tellRefusal(
          console(), Json.text(answer, "kind", "transfer") + " " + what + ", approved,", answer);
    } else {
      view.answer(answer, console().out());
    }
    return refused ? ExitCode.REFUSED : ExitCode.DONE;
  }

  /** The waiting request with this id, in the caller's scope. */
  private JsonNode waiting(ApiClient api, String account) {
    String participant = server.participant().orElse(Id.OPERATOR);
    return waiting(api, account, Id.parse(what, participant))
        .or(
            () ->
                isOperator(api, participant)
                    ? waiting(api, account, Id.parse(what, Id.OPERATOR))
                    : Optional.empty())
        .orElseThrow(
            () ->
                TallystickException.of(
                    ErrorKind.NOT_FOUND,
                    "approval_not_found",
                    "No request with this id is waiting on the account. Ids belong to"
                        + " --participant; write another participant's id as @CODE/ID, and an"
                        + " operator's as @/ID."));
  }

  /**
   * The waiting request with this id, which its signed statement must contain too, whatever the
   * server claims.
   */
  private static Optional<JsonNode> waiting(ApiClient api, String account, Id id) {
    List<JsonNode> found = new ArrayList<>(1);
    Pages.forEach(
        api,
        account + "/approvals",
        "waiting",
        waiting -> {
          if (ApprovalStatement.of(waiting).isOf(id)) {
            found.add(waiting);
          }
        });
    return found.stream().findFirst();
  }

  /** Operators are participants with a code, but their ids have no participant's scope. */
  private static boolean isOperator(ApiClient api, String participant) {
    if (participant.equals(Id.OPERATOR)) {
      return false;
    }
    try {
      JsonNode shown = api.get("/v1/participants/" + ApiClient.encode(participant));
      return Json.texts(shown, "roles").contains("operator");
    } catch (TallystickException notSeen) {
      return false;
    }
  }
}
