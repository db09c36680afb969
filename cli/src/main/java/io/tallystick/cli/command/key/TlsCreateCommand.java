package io.tallystick.cli.command.key;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.cli.command.common.ResultCommand;
import io.tallystick.config.tls.DevCertificates;
import io.tallystick.options.ExitCode;
import java.nio.file.Path;
import java.util.List;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** {@code tls create}. */
@Command(
    description = {
      "Create certificates for development: a CA, one certificate per node, and one for clients,"
          + " valid for localhost, 127.0.0.1, ::1 and the given names. Only their owner can read"
          + " the keys.",
      "Not for production: anyone with this CA's key can act as any node."
    },
    footer = {
      "",
      "Examples:",
      "  ./tallystick tls create",
      "  ./tallystick tls create --out /etc/tallystick/tls --nodes 5 \\",
      "      --host-name db1.example.org --host-name 10.0.0.1"
    })
public final class TlsCreateCommand extends ResultCommand {
  private static final int NODES_MAX = 99;

  @Option(
      names = "--out",
      paramLabel = "DIR",
      defaultValue = "data/tls",
      description = "Target folder (default: ./${DEFAULT-VALUE}).")
  public Path out;

  @Option(
      names = "--nodes",
      paramLabel = "N",
      defaultValue = "3",
      description = "Number of nodes (default: ${DEFAULT-VALUE}).")
  int nodes;

  @Option(
      names = "--host-name",
      paramLabel = "NAME",
      description = "Further host name or IP address of the nodes; repeatable.")
  List<String> names;

  @Override
  public Integer call() {
    if (nodes < 1 || nodes > NODES_MAX) {
      throw usage("--nodes " + nodes + ": must be 1 to " + NODES_MAX);
    }
    List<String> more = names == null ? List.of() : names;
    for (String name : more) {
      if (!name.matches("[A-Za-z0-9*]([A-Za-z0-9.-]{0,252})|[0-9A-Fa-f:]{2,39}")) {
        throw usage("--host-name " + name + ": must be a host name or an IP address");
      }
    }
    Path folder = out.toAbsolutePath().normalize();
    List<Path> made = new DevCertificates().make(folder, nodes, more);
    if (output.json) {
      ObjectNode json = JsonNodeFactory.instance.objectNode();
      json.put("ca", folder.resolve("ca.crt").toString());
      ArrayNode folders = json.putArray("folders");
      made.forEach(path -> folders.add(path.toString()));
      output.print(json);
    } else {
      out().println("CA       " + folder.resolve("ca.crt"));
      for (Path path : made) {
        out()
            .println(
                String.format("%-8s %s", path.getFileName(), path.resolve("tls.crt and tls.key")));
      }
      out()
          .println(
              "They are valid for "
                  + DevCertificates.VALID.toDays()
                  + " days. To use them, see docs/operate/security/tls.md.");
    }
    return ExitCode.DONE;
  }
}
