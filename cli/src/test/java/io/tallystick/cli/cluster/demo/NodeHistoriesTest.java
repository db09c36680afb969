package io.tallystick.cli.cluster.demo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.tallystick.api.status.ReleasedResponses;
import io.tallystick.api.status.StatusDocument;
import io.tallystick.cli.cluster.ClusterView;
import io.tallystick.cli.cluster.NodeView;
import io.tallystick.recovery.verify.VerifyReport;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** Heads are written HEIGHT:HASH, one per node; {@code !} marks a verification that failed. */
final class NodeHistoriesTest {
  @ParameterizedTest(name = "{0}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          # case                    | reported    | verified       | equal | intact | summary
          idle cluster              | 9:a 9:a 9:a | 9:a 9:a 9:a    | true  | true   | All nodes have
          a batch after node 1      | 9:a 9:a 9:a | 9:a 10:b 10:b  | true  | true   | All nodes have
          a batch after each node   | 9:a 9:a 9:a | 9:a 10:b 11:c  | true  | true   | All nodes have
          fork after the head       | 9:a 9:a 9:a | 9:a 10:b 10:x  | false | true   | DIFFERENT
          different heads reported  | 9:a 9:a 9:x | 9:a 10:b 11:y  | false | true   | DIFFERENT
          a folder lacks the head   | 9:a 9:a 9:a | 9:a 9:a 8:z!   | false | false  | NOT INTACT
          damage after the head     | 9:a 9:a 9:a | 9:a! 10:b 10:b | true  | false  | NOT INTACT
          a node does not catch up  | 9:a 9:a 7:y | 9:a 9:a 7:y    | false | true   | DID NOT REACH
          """)
  void comparesAtTheCommonHead(
      String name, String reported, String verified, boolean equal, boolean intact, String text) {
    NodeHistories histories = histories(reported, verified);
    assertThat(histories.equal()).as(name).isEqualTo(equal);
    assertThat(histories.intact()).as(name).isEqualTo(intact);
    assertThat(histories.summary().get(0)).contains(text);
  }

  @Test
  void namesTheComparedHeightOnlyIfTheHeadsDiffer() {
    assertThat(histories("9:a 9:a 9:a", "10:b 10:b 10:b").summary())
        .containsExactly("All nodes have the same, intact history.");
    assertThat(histories("2199:a 2199:a 2199:a", "2199:a 2200:b 2200:b").summary())
        .containsExactly(
            "All nodes have the same, intact history.",
            "They were compared at height 2,199; later batches settled during the verification.");
  }

  private static NodeHistories histories(String reported, String verified) {
    List<NodeView> nodes = new ArrayList<>();
    for (String head : reported.split(" ", -1)) {
      nodes.add(node(nodes.size() + 1, head));
    }
    return new NodeHistories(
        new ClusterView(nodes),
        Stream.of(verified.split(" ", -1)).map(NodeHistoriesTest::report).toList());
  }

  private static NodeView node(int node, String head) {
    ObjectNode status = ReleasedResponses.status();
    status.put("role", node == 1 ? "leader" : "follower");
    status.put("settled_height", height(head)).put("sealed_height", height(head));
    status.put("sealed_hash", hash(head));
    return new NodeView(
        node, URI.create("http://127.0.0.1:" + node), 1, StatusDocument.of(status), "");
  }

  private static VerifyReport report(String head) {
    List<VerifyReport.Damage> damages =
        head.endsWith("!")
            ? List.of(new VerifyReport.Damage(height(head) + 1, "file", -1, -1, "hash_link", ""))
            : List.of();
    return new VerifyReport(
        height(head),
        hash(head),
        0,
        0,
        0,
        VerifyReport.JOURNAL_LEFT_OUT,
        0,
        List.of(),
        damages,
        List.of());
  }

  private static long height(String head) {
    return Long.parseLong(head.substring(0, head.indexOf(':')));
  }

  private static String hash(String head) {
    return head.substring(head.indexOf(':') + 1).replace("!", "");
  }
}
