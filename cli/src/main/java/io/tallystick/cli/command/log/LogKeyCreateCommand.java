package io.tallystick.cli.command.log;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.options.ExitCode;
import io.tallystick.storage.publiclog.LogKeyFolder;
import io.tallystick.transparency.note.VerifierKey;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.List;
import java.util.Optional;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code log key create}. */
@Command(
    description = {
      "Create an Ed25519 and an ML-DSA-44 key for the public log, and list them in DIR/log.conf,"
          + " which the nodes' settings include. Prints the public keys.",
      "Without --origin the keys are added to the folder's present origin, to rotate keys. Another"
          + " origin begins a new log, as after a fork or a restore. No key is overwritten."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick log key create log-keys --origin ledger.example.com/main",
      "  ./tallystick log key create log-keys"
    })
public final class LogKeyCreateCommand extends ResultCommand {

  @Parameters(index = "0", paramLabel = "DIR", description = "Folder for the keys and log.conf.")
  Path root;

  @Option(
      names = "--origin",
      paramLabel = "NAME",
      description = "The log's name, such as ledger.example.com/main.")
  String origin;

  @Override
  public Integer call() {
    LogKeyFolder folder = new LogKeyFolder(root.toAbsolutePath().normalize());
    Optional<String> before = folder.origin();
    if (origin == null && before.isEmpty()) {
      throw usage(root + " has no log yet: name one, such as --origin ledger.example.com/main");
    }
    String name = origin == null ? before.get() : origin;
    List<VerifierKey> keys = folder.add(name, new SecureRandom());
    if (output.json) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("origin", name).put("settings", folder.settings().toString());
      ArrayNode listed = json.putArray("keys");
      keys.forEach(key -> listed.add(key.toString()));
      output.print(json);
    } else {
      keys.forEach(out()::println);
      out().flush();
      err().println(next(folder, before, name));
    }
    return ExitCode.DONE;
  }

  private static String next(LogKeyFolder folder, Optional<String> before, String name) {
    if (before.isEmpty()) {
      return "Next: add this line to the settings of every ledger node, and restart them:\n"
          + "include required(file(\"%s\"))".formatted(folder.settings());
    }
    return before.get().equals(name)
        ? "Added keys to %s. Next: restart every ledger node with this folder. Once witnesses and"
                .formatted(name)
            + " members trust the new keys, delete the old ones from "
            + folder.settings()
        : "%s replaces %s. Next: restart every ledger node with this folder, and give the new keys"
                .formatted(name, before.get())
            + " to witnesses and members.";
  }
}
