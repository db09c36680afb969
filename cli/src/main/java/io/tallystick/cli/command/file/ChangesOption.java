package io.tallystick.cli.command.file;

import io.tallystick.base.TerminalText;
import io.tallystick.cli.command.common.ServerOption;
import io.tallystick.client.ApiClient;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.Retries;
import io.tallystick.options.Console;
import io.tallystick.toolkit.changes.ChangeExport;
import io.tallystick.toolkit.changes.ChangeFile;
import java.io.IOException;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.atomic.AtomicReference;
import java.util.stream.Stream;
import picocli.CommandLine.Option;

/** The options of {@code export} that write JSON lines instead of CSV. */
final class ChangesOption {
  @Option(
      names = "--follow",
      description = "Write transfers as JSON lines, and keep waiting for new ones.")
  boolean follow;

  @Option(
      names = "--after",
      paramLabel = "CURSOR",
      description =
          "Write the transfers after this cursor as JSON lines: the field cursor of a line, now, or start"
              + " (the default of --follow). A --transfers-file that has lines continues after its last one.")
  String after;

  @Option(
      names = "--fallback-url",
      paramLabel = "URL",
      description = "With JSON lines: another node to use when --url fails. May be repeated.")
  List<String> fallbacks = new ArrayList<>();

  boolean isChosen() {
    return follow || after != null;
  }

  /**
   * @param file empty for standard output
   */
  void export(
      ApiClient first, ServerOption server, Retries retries, Optional<Path> file, Console console)
      throws IOException, InterruptedException {
    if (fallbacks.isEmpty()) {
      run(exportFrom(first, retries, console), file, console);
      return;
    }
    Stream<String> own = server.client().urls().stream().map(URI::toString);
    String urls = String.join(",", Stream.concat(own, fallbacks.stream()).toList());
    for (String url : fallbacks) {
      // Refuses a malformed URL, which would pass for a part of the path before it in the list.
      server.clientAt(url);
    }
    try (LedgerClient all = LedgerClient.connect(server.clientAt(urls).retryFor(Duration.ZERO))) {
      run(exportFrom(all.api(), retries, console), file, console);
    }
  }

  private ChangeExport exportFrom(ApiClient api, Retries retries, Console console) {
    AtomicReference<URI> node = new AtomicReference<>(api.base());
    return new ChangeExport(
        List.of(api),
        retries.telling((failure, pauseMs) -> note(console, "retrying: " + failure.getMessage())),
        idleMs -> {
          if (!node.getAndSet(api.base()).equals(node.get())) {
            note(console, "continued at " + node.get() + " after retrying");
          }
          Thread.sleep(idleMs);
        });
  }

  private void run(ChangeExport export, Optional<Path> file, Console console)
      throws IOException, InterruptedException {
    String given = after == null ? ChangeExport.START : after;
    if (file.isEmpty()) {
      export.run(given, follow, lines -> !console.out().append(lines).checkError());
      return;
    }
    try (ChangeFile target = ChangeFile.open(file.get(), given, text -> note(console, text))) {
      // After SIGTERM the file ends with a complete line, and can be moved anywhere.
      Runtime.getRuntime().addShutdownHook(new Thread(target::stopWriting, "export-stop"));
      export.run(target.cursor(), follow, target);
    }
  }

  private static void note(Console console, String text) {
    console.tell(TerminalText.of(text));
  }
}
