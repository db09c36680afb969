package io.tallystick.cli.command.node;

import io.tallystick.cli.command.common.CommandOptions;
import io.tallystick.config.NodeOptions;
import io.tallystick.config.NodeRole;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import picocli.CommandLine.Option;

/** The ledger nodes behind a gateway that is not part of the cluster. */
final class LedgerNodesOption extends CommandOptions {
  private static final String SETTING = "gateway.ledger-urls.";

  @Option(
      names = "--ledger-url",
      paramLabel = "URL,…",
      split = ",",
      description =
          "HTTP addresses of ledger nodes. The gateway forwards each request unchanged, with its"
              + " signature, and is not part of the cluster. Replaces --peers; required if the"
              + " nodes accept only signed requests.")
  List<String> urls = new ArrayList<>();

  /** Applies these options to the settings; a gateway must have nodes to forward to. */
  NodeOptions over(NodeOptions options) {
    NodeOptions.Place place = options.place();
    if (place.role() != NodeRole.GATEWAY && !urls.isEmpty()) {
      throw usage(
          "--ledger-url requires --role gateway; without it a new ledger node would start here, with"
              + " none of their accounts");
    }
    boolean lost = place.role() == NodeRole.GATEWAY && place.peers().isEmpty() && urls.isEmpty();
    // The configuration file may set it.
    if (lost && options.config().isEmpty()) {
      throw usage(
          "--role gateway requires --peers N=HOST:PORT,… to join a cluster, or --ledger-url URL,… to"
              + " forward requests over HTTP");
    }
    Map<String, String> settings = new HashMap<>(options.settings());
    for (int i = 0; i < urls.size(); i++) {
      settings.put(SETTING + i, urls.get(i).strip());
    }
    return options.with(settings);
  }
}
