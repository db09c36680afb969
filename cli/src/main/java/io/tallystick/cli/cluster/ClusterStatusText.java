package io.tallystick.cli.cluster;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.config.CassandraChoice;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import java.io.PrintWriter;
import java.util.Locale;

/** Status of a cluster, as text and JSON. */
public final class ClusterStatusText {
  private static final int HASH_SHOWN = 12;

  private final ClusterFolder folder;
  private final ClusterFile file;
  private final ClusterView view;

  public ClusterStatusText(ClusterFolder folder, ClusterFile file, ClusterView view) {
    this.folder = folder;
    this.file = file;
    this.view = view;
  }

  /** Prints the nodes as a table, followed by any problems. */
  public void print(PrintWriter out) {
    TextTable table =
        TextTable.titled(
            ">node",
            "url",
            ">pid",
            "role",
            ">term",
            ">settled",
            ">applied",
            ">journalled",
            "head",
            ">lag",
            "reachable");
    for (NodeView node : view.nodes()) {
      String pid = node.pid() == 0 ? "-" : Long.toString(node.pid());
      if (node.reachable()) {
        table.row(
            node.node(),
            node.url(),
            pid,
            node.role(),
            node.term(),
            Quantities.count(node.settled()),
            Quantities.count(node.applied()),
            writesJournal(node) ? Quantities.count(node.journalled()) : "-",
            shortHead(node),
            Quantities.count(view.behind(node)),
            node.ready() ? "yes" : "yes, not ready: " + node.status().notReadyBecause().orElse(""));
      } else {
        table.row(
            node.node(),
            node.url(),
            pid,
            "-",
            "-",
            "-",
            "-",
            "-",
            "-",
            "-",
            "no: " + node.trouble());
      }
    }
    table.print(out);
    out.println(cassandra());
    view.differing().ifPresent(both -> out.println("NOT EQUAL: " + both));
    if (view.leader().isEmpty()) {
      out.println(
          view.isLed()
              ? "The leader is not a node of this folder: see ./tallystick node list."
              : "No leader: nothing can settle.");
    }
  }

  private boolean hasJournal() {
    return file.cassandra().choice().mode() != CassandraChoice.Mode.NONE;
  }

  /** Followers do not know the journal's height; showing 0 for them would suggest a loss. */
  private boolean writesJournal(NodeView node) {
    return hasJournal() && node.isLeader();
  }

  private static String shortHead(NodeView node) {
    String hash = node.head();
    return hash.isEmpty()
        ? "-"
        : node.sealed() + ":" + hash.substring(0, Math.min(HASH_SHOWN, hash.length())) + "…";
  }

  private String cassandra() {
    CassandraChoice choice = file.cassandra().choice();
    return switch (choice.mode()) {
      case NONE -> "Cassandra: none; the nodes' local stores are the only copies";
      case EXTERNAL -> "Cassandra: " + choice.host() + ":" + choice.port() + ", external";
      case CHILD ->
          file.cassandra().isKept()
              ? "Cassandra: 127.0.0.1:"
                  + file.cassandra().cqlPort()
                  + ", run by process "
                  + file.cassandra().keeper().orElseThrow().pid()
              : "Cassandra: NOT RUNNING; cluster restart N also starts it";
    };
  }

  public ObjectNode toJson() {
    ObjectNode json = JsonNodeFactory.instance.objectNode();
    json.put("data", folder.root().toString());
    json.put("healthy", view.healthy());
    view.leader()
        .ifPresentOrElse(leader -> json.put("leader", leader.node()), () -> json.putNull("leader"));
    view.differing().ifPresent(both -> json.put("differing", both));
    ArrayNode nodes = json.putArray("nodes");
    view.nodes().forEach(node -> write(nodes.addObject(), node));
    ObjectNode cassandra = json.putObject("cassandra");
    CassandraChoice choice = file.cassandra().choice();
    cassandra.put("mode", choice.mode().name().toLowerCase(Locale.ROOT));
    if (file.cassandra().isOwn()) {
      cassandra.put("running", file.cassandra().isKept());
      cassandra.put("address", "127.0.0.1:" + file.cassandra().cqlPort());
    } else if (hasJournal()) {
      cassandra.put("address", choice.host() + ":" + choice.port());
    }
    return json;
  }

  private void write(ObjectNode json, NodeView node) {
    json.put("node", node.node()).put("url", node.url().toString());
    if (node.pid() == 0) {
      json.putNull("pid");
    } else {
      json.put("pid", node.pid());
    }
    json.put("reachable", node.reachable());
    if (!node.reachable()) {
      json.put("trouble", node.trouble());
      return;
    }
    json.put("ready", node.ready()).put("role", node.role()).put("term", node.term());
    json.put("settled_height", node.settled()).put("applied_height", node.applied());
    json.put("sealed_height", node.sealed()).put("head", node.head());
    json.put("journalled_height", node.journalled());
    json.put("lag_batches", view.behind(node));
    json.put("journal_lag_batches", node.status().journalLagBatches());
  }
}
