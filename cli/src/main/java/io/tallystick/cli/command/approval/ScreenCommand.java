package io.tallystick.cli.command.approval;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TallystickException;
import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import io.tallystick.options.ReadingOption;
import io.tallystick.toolkit.Toolkit;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.toolkit.screen.Screener;
import io.tallystick.toolkit.screen.Verdict;
import io.tallystick.toolkit.screen.WatchList;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.concurrent.locks.LockSupport;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** {@code approval screen}. */
@Command(
    description = {
      "Approve waiting transfers of guarded accounts, unless a payer or payee is listed or near a listed account. Those wait for a person, as do policy changes.",
      "Requires the roles auditor and approve. Runs until it is stopped."
    },
    footer = {
      "",
      "Example:",
      "  ./tallystick approval screen --list listed.csv --hops 2 \\",
      "      --account @bank-a/vault --key screen.pem"
    })
public final class ScreenCommand extends ClientCommand {
  private static final Duration BETWEEN_ROUNDS = Duration.ofSeconds(1);

  @Mixin final ReadingOption reading = new ReadingOption();

  @Option(
      names = "--list",
      required = true,
      paramLabel = "FILE",
      description = "CSV or .xlsx with the column account; read again when it changes.")
  Path file;

  @Option(
      names = "--account",
      required = true,
      paramLabel = "NAME",
      description = "A guarded account whose policy lists the key; repeat it for several.")
  List<String> accounts;

  @Mixin final ApproverOption approver = new ApproverOption();

  @Option(
      names = "--hops",
      paramLabel = "N",
      defaultValue = "2",
      description =
          "Accounts within this many payments of a listed one, in the last 30 days, are near it (default: ${DEFAULT-VALUE}).")
  int hops;

  @Option(
      names = "--transfers-max",
      paramLabel = "N",
      defaultValue = "1000000",
      description =
          "A search that would read more transfers leaves the request to a person (default: ${DEFAULT-VALUE}).")
  long transfersMax;

  @Option(
      names = "--once",
      description =
          "Screen the requests that wait now and exit; with 1 if one of them was not approved.")
  boolean once;

  private boolean anyLeft;

  @Override
  protected int run(LedgerClient client) throws IOException {
    if (hops < 0 || transfersMax < 1) {
      throw usage("--hops takes 0 or more, and --transfers-max 1 or more");
    }
    List<String> guarded =
        accounts.stream().map(account -> id("--account", account)).distinct().toList();
    WatchList list = new WatchList(file, reading.get(), this::note);
    Screener screener =
        Toolkit.on(client)
            .screener(
                approver.key(this, server), guarded, new Screener.Search(list, hops, transfersMax));

    guarded.forEach(
        account -> screener.warnings(account).forEach(warning -> note("warning: " + warning)));
    note("Screens against " + Quantities.count(list.accounts(client).size()) + " listed accounts.");
    if (once) {
      screener.round(this::log);
      return anyLeft ? ExitCode.REFUSED : ExitCode.DONE;
    }
    // Without its log, nobody would learn why a request waits.
    while (!Thread.currentThread().isInterrupted() && !out().checkError()) {
      roundOrWait(screener);
      LockSupport.parkNanos(BETWEEN_ROUNDS.toNanos());
    }
    return ExitCode.DONE;
  }

  private void roundOrWait(Screener screener) throws IOException {
    try {
      screener.round(this::log);
    } catch (TallystickException problem) {
      if (!Screener.isTemporary(problem)) {
        throw problem;
      }
      note("will retry: " + problem.getMessage());
    }
  }

  private void log(Screener.Decision decision) {
    anyLeft |= !decision.isApproved();
    out().println(output.json ? json(decision).toString() : TerminalText.of(text(decision)));
    out().flush();
  }

  private static String text(Screener.Decision decision) {
    String request = decision.account() + " " + decision.request();
    if (decision.isApproved()) {
      return "approved: " + request;
    }
    if (!decision.refusal().isEmpty()) {
      return "not approved: " + request + ": the server refused with " + decision.refusal();
    }
    return "waits for a person: "
        + request
        + ": "
        + decision.verdict().map(Verdict::text).orElse("a change of the policy");
  }

  private static ObjectNode json(Screener.Decision decision) {
    Optional<Verdict> verdict = decision.verdict();
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("account", decision.account())
        .put("id", decision.request())
        .put("approved", decision.isApproved());
    json.put(
        "finding",
        verdict.map(found -> found.finding().name().toLowerCase(Locale.ROOT)).orElse("policy"));
    ArrayNode path = json.putArray("path");
    verdict.ifPresent(found -> found.path().forEach(path::add));
    return decision.refusal().isEmpty() ? json : json.put("refusal", decision.refusal());
  }
}
