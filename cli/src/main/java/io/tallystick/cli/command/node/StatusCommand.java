package io.tallystick.cli.command.node;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.api.status.StatusDocument.Archive;
import io.tallystick.api.status.StatusDocument.MemberBuild;
import io.tallystick.api.status.StatusDocument.PendingShare;
import io.tallystick.api.status.StatusDocument.Witness;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.view.VoterShortage;
import io.tallystick.client.ApiClient;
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
    // --json prints the response itself, so that it includes the fields of a newer release.
    ObjectNode response = (ObjectNode) api.get("/v1/status");
    StatusDocument status = StatusDocument.of(response);
    ActiveServers servers = ActiveServers.read(api, status, Invocation.of(spec).clock().instant());
    servers.addTo(response);
    output.print(response, () -> table(api, status, servers).print(out()));
    return ExitCode.DONE;
  }

  private static TextTable table(ApiClient api, StatusDocument status, ActiveServers servers) {
    TextTable table = TextTable.facts();
    table.fact("server", api.base());
    table.fact("ready", status.ready() ? "yes" : "no: " + status.notReadyBecause().orElse(""));
    table.fact("node", status.node());
    table.fact("role", status.role() + ", term " + status.term());
    table.fact("group", status.group() + ", epoch " + status.epoch());
    table.fact("drill", isDrill(status) ? "YES: transfers here are only tests" : "");
    table.fact("voters", VoterShortage.in(status).orElse(""));
    table.fact("settled", "height " + Quantities.count(status.settledHeight()));
    table.fact("sealed", "height " + Quantities.count(status.sealedHeight()));
    table.fact("head", status.sealedHash());
    table.fact("journalled", journalled(status));
    status.archive().ifPresent(archive -> table.fact("archive", archive(archive)));
    status.archiveCopy().ifPresent(copy -> table.fact("archive copy", archive(copy)));
    table.fact("lost policies", lostPolicies(status));
    table.fact("pay-outs", payOuts(api, status));
    servers.addFacts(table);
    status.publicLog().ifPresent(log -> table.fact("public log", log));
    for (Witness witness : status.witnesses().orElse(List.of())) {
      table.fact("witness", witness(witness));
    }
    table.fact("records", Quantities.count(status.records()));
    table.fact("accounts", Quantities.count(status.accounts()));
    pendings(table, status);
    long last = status.timestamp();
    table.fact("last stamp", last == 0 ? "" : Times.formatNanos(last));
    long behind = status.clockBehindNs();
    table.fact("clock behind", behind == 0 ? "" : Quantities.duration(behind));
    table.fact("heap used", Quantities.bytes(status.heapUsedBytes()));
    table.fact("index off heap", Quantities.bytes(status.indexOffHeapBytes()));
    table.fact("version", status.version());
    status.commit().ifPresent(commit -> table.fact("commit", commit));
    status.members().ifPresent(members -> table.fact("members", members(members)));
    status.upgradeWaitsFor().ifPresent(nodes -> table.fact("upgrade", upgrade(nodes)));
    return table;
  }

  /** Gateways do not report a drill. */
  private static boolean isDrill(StatusDocument status) {
    return status.drill().orElse(false);
  }

  private static String archive(Archive archive) {
    if (archive.state().equals(Archive.OFF.state())) {
      return "none";
    }
    return (archive.problem().isPresent() ? "FAILING: " : "")
        + archive.address().orElse("")
        + ", height "
        + archive.height().map(Quantities::count).orElse("unknown")
        + ", "
        + archive.ageMs().map(StatusCommand::archiveLag).orElse("lag unknown")
        + archive.verifiedAt().map(time -> ", verified at " + time).orElse(", not yet verified")
        + archive.problem().map(problem -> "; " + problem).orElse("");
  }

  private static String archiveLag(long ageMs) {
    return ageMs == 0
        ? "no lag"
        : Quantities.duration(TimeUnit.MILLISECONDS.toNanos(ageMs)) + " behind";
  }

  /** Empty if none is lost, or if the node does not report them to this caller. */
  private static String lostPolicies(StatusDocument status) {
    int count = status.policiesLost().orElse(0);
    if (count == 0) {
      return "";
    }
    return status.policiesLostAccounts().orElse(List.of()).stream()
        .limit(LOST_POLICIES_SHOWN)
        .collect(
            Collectors.joining(
                ", ",
                Quantities.count(count) + " (",
                (count > LOST_POLICIES_SHOWN ? ", ..." : "")
                    + "); set each again with ./tallystick policy set NAME --file FILE"));
  }

  /** Gateways do not report the hold, but their list of ledgers shows it. */
  private static String payOuts(ApiClient api, StatusDocument status) {
    if (isDrill(status)) {
      return "held, as in every drill";
    }
    if (status.payOutsHeld().isPresent()) {
      return payOuts(status.payOutsHeld().get());
    }
    if (!status.ready()) {
      return "unknown";
    }
    try {
      return payOuts(RestoreState.read(api).holdsPayOuts());
    } catch (TallystickException refused) {
      return "unknown: " + refused.code();
    }
  }

  private static String payOuts(boolean isHeld) {
    return isHeld
        ? "HELD since a recovery: reconcile with the banks, then ./tallystick pay-out resume"
        : "not held";
  }

  private static void pendings(TextTable table, StatusDocument status) {
    table.fact("open pendings", Quantities.count(status.openPendingTransfers()));
    status
        .pendingTransfersLimit()
        .ifPresent(limit -> table.fact("pendings limit", Quantities.count(limit)));
    for (PendingShare share : status.pendingShares().orElse(List.of())) {
      if (share.open() > 0) {
        table.fact(
            "share",
            "%s (participant %s): %s of %s"
                .formatted(
                    share.participant(),
                    share.number(),
                    Quantities.count(share.open()),
                    Quantities.count(share.limit())));
      }
    }
  }

  private static String witness(Witness witness) {
    long size = witness.signedSize();
    return witness.name()
        + (size > 0 ? ": signed " + Quantities.count(size) + " records" : ": no signature known")
        + witness.signedAt().map(time -> " at " + time).orElse("")
        + witness.problem().map(problem -> "; " + problem).orElse("");
  }

  private static String members(List<MemberBuild> members) {
    List<String> each = new ArrayList<>();
    Set<String> commits = new HashSet<>();
    for (MemberBuild member : members) {
      String commit = member.commit().orElse("unknown");
      each.add("node " + member.node() + " " + commit);
      commits.add(commit);
    }
    return String.join(", ", each) + (commits.size() > 1 ? ": not all on the same commit" : "");
  }

  private static String upgrade(List<Integer> waitsFor) {
    return "unfinished; on an earlier release or down: node "
        + waitsFor.stream().map(String::valueOf).collect(Collectors.joining(", "));
  }

  private static String journalled(StatusDocument status) {
    String state = status.journal();
    if (!status.leads()) {
      return state;
    }
    long height = status.journalledHeight();
    long batches = status.journalLagBatches();
    if (height == 0 && batches == 0 && status.sealedHeight() > 0) {
      // The journal is off, or its writer has not started yet.
      return state;
    }
    String lag =
        batches == 0
            ? "no lag"
            : Quantities.count(batches)
                + " batches ("
                + Quantities.bytes(status.journalLagBytes())
                + ") behind";
    return "height " + Quantities.count(height) + ", " + lag + ", " + state;
  }
}
