package io.tallystick.cli.command.node;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import io.tallystick.base.TallystickException;
import io.tallystick.cli.cluster.MemberChanges;
import io.tallystick.cli.cluster.Members;
import io.tallystick.client.ApiClient;
import io.tallystick.config.NodeAddress;
import io.tallystick.config.NodePeers;
import java.util.Map;
import picocli.CommandLine.Command;
import picocli.CommandLine.Parameters;

/** {@code node add}. */
@Command(
    description = {
      "Add a node to the cluster. Start it first, with --join and a list of peers that includes it"
          + " and the members. It copies the whole history, is verified, and only then gets a"
          + " vote; the command waits for that."
    },
    footer = {
      "",
      "Examples:",
      "  LIST=1=10.0.0.1:25520,2=10.0.0.2:25520,3=10.0.0.3:25520,4=10.0.0.4:25520",
      "  ./tallystick start --node 4 --join --peers $LIST --config node.conf \\",
      "      --cassandra 10.0.0.9:9042",
      "  ./tallystick node add 4=10.0.0.4:25520"
    })
public final class NodeAddCommand extends MembershipCommand {
  @Parameters(paramLabel = "N=HOST:PORT", description = "The node's number and remoting address.")
  String member;

  @Override
  void carryOut(ApiClient api) {
    Map.Entry<Integer, NodeAddress> added = added();
    int node = added.getKey();
    MemberChanges.send(
        api,
        version ->
            api.post(
                "/v1/cluster/members",
                JsonNodeFactory.instance
                    .objectNode()
                    .put("node", node)
                    .put("address", added.getValue().toString())
                    .put("version", version)));
    awaitMembers(api, "node " + node + " is catching up", (Members members) -> members.votes(node));
  }

  private Map.Entry<Integer, NodeAddress> added() {
    try {
      NodePeers one = NodePeers.parse(member);
      if (one.addresses().size() == 1) {
        return one.addresses().entrySet().iterator().next();
      }
    } catch (TallystickException refused) {
      throw usage("N=HOST:PORT " + refused.value() + ": " + refused.getMessage());
    }
    throw usage("N=HOST:PORT " + member + ": add one node at a time");
  }
}
