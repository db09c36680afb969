package io.tallystick.cli.command.log;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.base.TerminalText;
import io.tallystick.batch.BatchHead;
import io.tallystick.cli.command.common.ClientCommand;
import io.tallystick.cli.command.common.DefaultFolder;
import io.tallystick.cli.console.ProgressLine;
import io.tallystick.cli.monitor.LogMonitor;
import io.tallystick.cli.monitor.LogMonitor.Fault;
import io.tallystick.cli.monitor.LogMonitor.Findings;
import io.tallystick.cli.monitor.MonitorFolder;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.options.ExitCode;
import io.tallystick.options.JsonText;
import io.tallystick.persistence.error.PersistenceError;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import io.tallystick.transparency.note.VerifierKey;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code log monitor}. */
@Command(
    description = {
      "Read a server's sealed batches as an auditor, verify them as verify does, and compare them"
          + " with the newest signed checkpoint.",
      "Continues where the last run ended, and so detects later changes to that history. Exits with"
          + " 1 if something is wrong, and with 3 if the server does not respond."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick log monitor --url https://ledger.example.com --key auditor.pem",
      "  ./tallystick log monitor --url http://127.0.0.1:8080 --follow"
    })
public final class MonitorCommand extends ClientCommand {
  private static final int PAUSE_MS = 1_000;

  @Option(
      names = "--log-key",
      paramLabel = "VKEY",
      description =
          "A key that must sign the log, as stated in your contract. Repeatable (default: those of"
              + " the last run; at the first run, the server's own).")
  List<String> logKeys = List.of();

  @Option(
      names = "--data",
      paramLabel = "DIR",
      description = "Folder for the verified state; use one per log (default: data/monitor).")
  Path folder;

  @Option(names = "--follow", description = "Continue with each new checkpoint until Ctrl-C.")
  boolean follow;

  @Override
  protected int run(LedgerClient client) {
    Path state = folder == null ? DefaultFolder.forCommand(spec).of("data/monitor") : folder;
    try {
      return monitor(client.api(), state);
    } catch (IOException e) {
      throw PersistenceError.WRITE_FAILED.error(
          "The folder " + state + " cannot be used (" + e + "). Choose another with --data.", e);
    }
  }

  private int monitor(ApiClient api, Path state) throws IOException {
    List<VerifierKey> named = logKeys.stream().map(VerifierKey::parse).toList();
    try (MonitorFolder kept =
            new MonitorFolder(
                state,
                named,
                () -> new String(api.getBytes("/log/keys", "text/plain"), StandardCharsets.UTF_8));
        ProgressLine progress = progress()) {
      kept.newKeys()
          .ifPresent(
              file ->
                  progress.note(
                      "The log's keys are those that the server shows. Compare "
                          + file
                          + " with your contract."));
      LogMonitor monitor =
          new LogMonitor(
              api,
              kept,
              MonitorCommand::pause,
              (height, records) ->
                  progress.update(
                      () ->
                          "height "
                              + Quantities.count(height)
                              + ", "
                              + Quantities.count(records)
                              + " records"));
      Findings found = monitor.run();
      show(found);
      while (follow && found.fault().isEmpty() && pause()) {
        found = monitor.run();
        if (found.batches() > 0 || found.fault().isPresent()) {
          show(found);
        }
      }
      return found.fault().isEmpty() ? ExitCode.DONE : ExitCode.REFUSED;
    }
  }

  private static boolean pause() {
    try {
      Thread.sleep(PAUSE_MS);
      return true;
    } catch (InterruptedException stopped) {
      Thread.currentThread().interrupt();
      return false;
    }
  }

  private void show(Findings found) {
    output.print(toJson(found), () -> print(found));
    out().flush();
  }

  private void print(Findings found) {
    TextTable table = TextTable.facts();
    table.fact("log", found.signed().origin());
    table.fact("signed", Quantities.count(found.signed().size()) + " records");
    table.fact("root", found.signed().root().toString());
    table.fact(
        "verified",
        Quantities.count(found.batches())
            + " new batches, "
            + Quantities.count(found.records())
            + " new records");
    table.fact("head", found.head().map(head -> head.height() + ":" + head.hash()).orElse(""));
    table.print(out());
    out()
        .println(
            found
                .fault()
                .map(MonitorCommand::text)
                .orElse(
                    "Intact: every hash link, balance and conservation holds, and the signed root"
                        + " is that of the records."));
  }

  private static String text(Fault fault) {
    String place = fault.height() == 0 ? "" : "height " + fault.height() + ": ";
    return "NOT INTACT: " + place + TerminalText.of(fault.message()) + " (" + fault.code() + ")";
  }

  private static ObjectNode toJson(Findings found) {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("intact", found.fault().isEmpty());
    json.put("log", found.signed().origin());
    json.put("signed_records", found.signed().size());
    json.put("signed_root", found.signed().root().toString());
    json.put("height", found.head().map(BatchHead::height).orElse(0L));
    json.put("hash", found.head().map(head -> head.hash().toString()).orElse(""));
    json.put("new_batches", found.batches()).put("new_records", found.records());
    found.fault().ifPresent(fault -> json.set("fault", JsonText.tree(fault)));
    return json;
  }
}
