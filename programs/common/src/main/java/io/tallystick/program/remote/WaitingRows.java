package io.tallystick.program.remote;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.Account;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Pages;
import io.tallystick.client.TransferState;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.RequestState;
import io.tallystick.program.ledger.WaitingRow;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.UnaryOperator;

/** Reads the chains that wait for approval at {@link Ops#CONTROL}. */
final class WaitingRows {
  private static final String PATH = "/v1/accounts/" + ApiClient.encode(Ops.CONTROL) + "/approvals";

  /** An earlier release reads the path of the states as that of a transfer. */
  private static final Set<String> NOT_UPGRADED =
      Set.of("method_not_allowed", LedgerClient.UPGRADE_UNFINISHED);

  private WaitingRows() {}

  static List<WaitingRow> read(LedgerClient client) {
    List<WaitingRow> rows = new ArrayList<>();
    Map<String, String> names = new HashMap<>();
    UnaryOperator<String> name = id -> names.computeIfAbsent(id, any -> name(client, id));
    try {
      Pages.forEach(
          client.api(),
          PATH,
          "waiting",
          request -> request.path("legs").forEach(leg -> rows.add(row(leg, name))));
    } catch (TallystickException e) {
      // The account is missing until tables are loaded.
      if (e.kind() != ErrorKind.NOT_FOUND) {
        throw e;
      }
    }
    return rows;
  }

  private static WaitingRow row(JsonNode leg, UnaryOperator<String> name) {
    return new WaitingRow(
        leg.path("code").asInt(),
        name.apply(Json.text(leg, "credit_account_id")),
        Json.number(leg, "amount"),
        Json.text(leg, "note"));
  }

  /** Only the debit of {@code control} counts: other rows may have settled with a rival step. */
  static RequestState state(LedgerClient client, List<Posting> chain) {
    int approval = chain.stream().map(Ops::isApproval).toList().indexOf(true);
    return switch (states(client, chain).get(approval).state()) {
      case "not_found" -> RequestState.UNKNOWN;
      case "waiting" -> RequestState.WAITING;
      case "declined" -> RequestState.DECLINED;
      case "expired" -> RequestState.EXPIRED;
      default -> RequestState.DECIDED;
    };
  }

  /**
   * The list of waiting requests is no substitute: it shows neither a decline nor an expiry, so a
   * step could be requested again. The refusal is no outage, so a server continues its other work.
   */
  private static List<TransferState> states(LedgerClient client, List<Posting> chain) {
    try {
      return client.states(chain.stream().map(Translation::transfer).toList());
    } catch (TallystickException e) {
      if (!NOT_UPGRADED.contains(e.code())) {
        throw e;
      }
      throw TallystickException.of(
          ErrorKind.UNSUPPORTED,
          "upgrade_unfinished",
          "this step was not requested, because a node or gateway of an earlier release cannot"
              + " report the state of a request for approval. Upgrade all of them, then repeat the"
              + " step",
          e);
    }
  }

  /** Some keys see only the internal ids of a request's accounts. */
  private static String name(LedgerClient client, String id) {
    return id.startsWith("0x") ? client.account(id).map(Account::id).orElse(id) : id;
  }
}
