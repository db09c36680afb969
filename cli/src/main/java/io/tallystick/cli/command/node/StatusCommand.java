package io.tallystick.cli.command.node;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.VoterShortage;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Json;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RestoreState;
import io.tallystick.options.ExitCode;
import io.tallystick.options.Invocation;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.format.Times;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import picocli.CommandLine.Command;

/** {@code status}. */
@Command(
    description =
        "Show a server's state: its heights, journal and archive, and whether pay-outs are held.",
    footer = {"", "Example:", "  ./tallystick status"})
public final class StatusCommand extends ClientCommand {
  private static final int LOST_POLICIES_SHOWN = 5;

  @Override
  protected int run(LedgerClient client) {
    ApiClient api = client.api();
    ObjectNode status = (ObjectNode) api.get("/v1/status");
    ActiveServers.addTo(status, api, Invocation.of(spec).clock().instant());
    output.print(status, () -> table(api, status).print(out()));
    return ExitCode.DONE;
  }

  private static TextTable table(ApiClient api, JsonNode status) {
    TextTable table = TextTable.facts();
    table.fact("server", api.base());
    table.fact(
        "ready",
        Json.text(status, "ready").equals("false")
            ? "no: " + Json.text(status, "not_ready_because")
            : "yes");
    table.fact("node", Json.text(status, "node"));
    table.fact("role", Json.text(status, "role") + ", term " + Json.text(status, "term"));
    table.fact("group", Json.text(status, "group") + ", epoch " + Json.text(status, "epoch"));
    table.fact(
        "drill", status.path("drill").asBoolean() ? "YES: transfers here are only tests" : "");
    table.fact("voters", VoterShortage.in(status).orElse(""));
    table.fact("settled", "height " + Quantities.count(Json.number(status, "settled_height")));
    table.fact("sealed", "height " + Quantities.count(Json.number(status, "sealed_height")));
    table.fact("head", Json.text(status, "sealed_hash"));
    table.fact("journalled", journalled(status));
    table.fact("archive", archive(status.path("archive")));
    table.fact("archive copy", archive(status.path("archive_copy")));
    table.fact("lost policies", lostPolicies(status));
    table.fact("pay-outs", payOuts(api, status));
    ActiveServers.addFacts(table, status);
    table.fact("public log", Json.text(status, "public_log"));
    for (JsonNode witness : status.path("witnesses")) {
      table.fact("witness", witness(witness));
    }
    table.fact("records", Quantities.count(Json.number(status, "records")));
    table.fact("accounts", Quantities.count(Json.number(status, "accounts")));
    pendings(table, status);
    long last = Json.number(status, "timestamp");
    table.fact("last stamp", last == 0 ? "" : Times.formatNanos(last));
    long behind = Json.number(status, "clock_behind_ns");
    table.fact("clock behind", behind == 0 ? "" : Quantities.duration(behind));
    table.fact("heap used", Quantities.bytes(Json.number(status, "heap_used_bytes")));
    table.fact("index off heap", Quantities.bytes(Json.number(status, "index_off_heap_bytes")));
    table.fact("version", Json.text(status, "version"));
    table.fact("commit", Json.text(status, "commit"));
    table.fact("members", members(status.path("members")));
    table.fact("upgrade", upgrade(Json.texts(status, "upgrade_waits_for")));
    return table;
  }

  /** Empty for a gateway, an earlier release, and a participant. */
  private static String archive(JsonNode place) {
    if (place.isMissingNode()) {
      return "";
    }
    if (Json.text(place, "state").equals("off")) {
      return "none";
    }
    long ageMs = Json.number(place, "age_ms");
    return (place.has("problem") ? "FAILING: " : "")
        + Json.text(place, "address")
        + (place.has("height")
            ? ", height " + Quantities.count(Json.number(place, "height"))
            : ", height unknown")
        + (ageMs == 0
            ? ", no lag"
            : ", " + Quantities.duration(TimeUnit.MILLISECONDS.toNanos(ageMs)) + " behind")
        + (place.has("verified_at")
            ? ", verified at " + Json.text(place, "verified_at")
            : ", not yet verified")
        + (place.has("problem") ? "; " + Json.text(place, "problem") : "");
  }

  private static String lostPolicies(JsonNode status) {
    long count = Json.number(status, "policies_lost");
    if (count == 0) {
      return "";
    }
    return Json.texts(status, "policies_lost_accounts").stream()
        .limit(LOST_POLICIES_SHOWN)
        .collect(
            Collectors.joining(
                ", ",
                Quantities.count(count) + " (",
                (count > LOST_POLICIES_SHOWN ? ", ..." : "")
                    + "); set each again with ./tallystick policy set NAME --file FILE"));
  }

  /** Gateways and earlier releases do not report the hold, but their list of ledgers shows it. */
  private static String payOuts(ApiClient api, JsonNode status) {
    if (status.path("drill").asBoolean()) {
      return "held, as in every drill";
    }
    boolean isHeld = status.path("pay_outs_held").asBoolean();
    if (!status.has("pay_outs_held")) {
      if (!status.path("ready").asBoolean()) {
        return "unknown";
      }
      try {
        isHeld = RestoreState.read(api).holdsPayOuts();
      } catch (TallystickException refused) {
        return "unknown: " + refused.code();
      }
    }
    return isHeld
        ? "HELD since a recovery: reconcile with the banks, then ./tallystick pay-out resume"
        : "not held";
  }

  /** Gateways and earlier releases report no limit. */
  private static void pendings(TextTable table, JsonNode status) {
    table.fact("open pendings", Quantities.count(Json.number(status, "open_pending_transfers")));
    long limit = Json.number(status, "pending_transfers_limit");
    table.fact("pendings limit", limit == 0 ? "" : Quantities.count(limit));
    for (JsonNode share : status.path("pending_shares")) {
      if (Json.number(share, "open") > 0) {
        table.fact(
            "share",
            Json.text(share, "participant")
                + " (participant "
                + Json.text(share, "number")
                + "): "
                + Quantities.count(Json.number(share, "open"))
                + " of "
                + Quantities.count(Json.number(share, "limit")));
      }
    }
  }

  private static String witness(JsonNode witness) {
    long size = Json.number(witness, "signed_size");
    String problem = Json.text(witness, "problem", "");
    return Json.text(witness, "name")
        + (size > 0 ? ": signed " + Quantities.count(size) + " records" : ": no signature known")
        + (witness.has("signed_at") ? " at " + Json.text(witness, "signed_at") : "")
        + (problem.isEmpty() ? "" : "; " + problem);
  }

  /** Each member's commit; empty on a single node. */
  private static String members(JsonNode members) {
    List<String> each = new ArrayList<>();
    Set<String> commits = new HashSet<>();
    for (JsonNode member : members) {
      String commit = Json.text(member, "commit", "unknown");
      each.add("node " + Json.text(member, "node") + " " + commit);
      commits.add(commit);
    }
    return String.join(", ", each) + (commits.size() > 1 ? ": not all on the same commit" : "");
  }

  /** Empty, and so not shown, once all nodes run this release. */
  private static String upgrade(List<String> waitsFor) {
    return waitsFor.isEmpty()
        ? ""
        : "unfinished; on an earlier release or down: node " + String.join(", ", waitsFor);
  }

  private static String journalled(JsonNode status) {
    String state = Json.text(status, "journal");
    if (!Json.text(status, "role").equals("leader")) {
      return state;
    }
    long height = Json.number(status, "journalled_height");
    long batches = Json.number(status, "journal_lag_batches");
    if (height == 0 && batches == 0 && Json.number(status, "sealed_height") > 0) {
      // The journal is off, or its writer has not started yet.
      return state;
    }
    String lag =
        batches == 0
            ? "no lag"
            : Quantities.count(batches)
                + " batches ("
                + Quantities.bytes(Json.number(status, "journal_lag_bytes"))
                + ") behind";
    return "height " + Quantities.count(height) + ", " + lag + ", " + state;
  }
}
