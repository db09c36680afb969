package io.tallystick.cli.cluster;

import com.fasterxml.jackson.databind.JsonNode;
import io.tallystick.api.status.ClusterDocument;
import io.tallystick.api.status.ClusterDocument.Member;
import io.tallystick.client.ApiClient;
import io.tallystick.client.Retries;
import io.tallystick.tables.TextTable;
import io.tallystick.toolkit.format.Quantities;
import java.io.PrintWriter;
import java.util.Optional;
import java.util.stream.Collectors;

/**
 * The members of a running cluster, as reported by one node.
 *
 * @param json response to {@code GET /v1/cluster}, with any fields that a newer release adds
 */
public record Members(JsonNode json, ClusterDocument cluster) {
  private static final String LEARNER = "learner";

  public static Members of(JsonNode response) {
    return new Members(response, ClusterDocument.of(response));
  }

  public static Members read(ApiClient api, Retries retries) {
    return of(retries.run(() -> api.get("/v1/cluster")));
  }

  /** Number of the leader; 0 if unknown. */
  public int leader() {
    return cluster.leader();
  }

  /** Identifies the current members and leader; a change names the version that it is based on. */
  public String version() {
    return cluster.version();
  }

  /** Whether a node is a member, with or without a vote. */
  public boolean has(int node) {
    return find(node).isPresent();
  }

  public boolean votes(int node) {
    return find(node).map(Member::voter).orElse(false);
  }

  private Optional<Member> find(int node) {
    return cluster.nodes().stream().filter(member -> member.node() == node).findFirst();
  }

  /** A summary for a progress line. */
  public String words() {
    return cluster.nodes().stream().map(this::words).collect(Collectors.joining(", "));
  }

  private String words(Member member) {
    String words = "node " + member.node() + " " + member.role();
    if (!member.role().equals(LEARNER) || member.matchIndex().isEmpty()) {
      return words;
    }
    return words
        + " at "
        + Quantities.count(member.matchIndex().get())
        + " of "
        + Quantities.count(cluster.commitIndex());
  }

  public void print(PrintWriter out) {
    TextTable table =
        TextTable.titled(
            ">node", "role", "vote", "address", "url", ">log up to", "answers", "commit");
    for (Member member : cluster.nodes()) {
      table.row(
          member.node(),
          member.role(),
          member.voter() ? "yes" : "no",
          member.address(),
          member.url(),
          member.matchIndex().map(Quantities::count).orElse("-"),
          member.active() ? "yes" : "no",
          member.commit().orElse("unknown"));
    }
    table.print(out);
    out.println(
        leader() == 0
            ? "This node knows no leader."
            : "Node "
                + leader()
                + " leads, term "
                + cluster.term()
                + ", settled up to entry "
                + Quantities.count(cluster.commitIndex())
                + ".");
  }
}
