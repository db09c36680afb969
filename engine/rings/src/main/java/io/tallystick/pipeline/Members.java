package io.tallystick.pipeline;

import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.CompletionStage;

/**
 * The members of the group, and changes to them. Available on every node; the leader carries out
 * changes.
 */
public interface Members {
  /** The membership known to this node, from memory. */
  View view();

  /** The commit of each member of a cluster by node, as in {@link Row}; empty on a single node. */
  default SortedMap<Integer, String> commits() {
    SortedMap<Integer, String> commits = new TreeMap<>();
    view().nodes().stream()
        .filter(row -> !row.address().isEmpty())
        .forEach(row -> commits.put(row.node(), row.commit()));
    return commits;
  }

  /**
   * Like {@link #view}, but includes every change settled before the call.
   *
   * @return fails with UNAVAILABLE if no leader confirms it, or UNPROCESSABLE ({@code
   *     not_a_cluster})
   */
  CompletionStage<View> settledView();

  /**
   * Allows a node started for this purpose to join. It gets a vote once its history is complete.
   * For an unavailable member, changes its address.
   *
   * @param address {@code host:port} of its remoting
   * @return completes when the leader has received it; fails with UNPROCESSABLE ({@code
   *     not_a_cluster}, {@code address_in_use}, {@code node_address_differs}) or UNAVAILABLE
   *     ({@code no_leader})
   */
  CompletionStage<Void> add(int node, String address);

  /**
   * Removes a member, one at a time, unless the others require it for a majority.
   *
   * @return completes when the removal is settled; fails with UNPROCESSABLE ({@code not_a_cluster},
   *     {@code membership_not_possible}), UNAVAILABLE ({@code no_leader}), NOT_FOUND ({@code
   *     node_not_found}) or OUTCOME_UNKNOWN
   */
  CompletionStage<Void> remove(int node);

  CompletionStage<Void> lead(int node);

  /**
   * The group.
   *
   * @param self the node that responded
   * @param leader the leader's node; 0 if unknown
   * @param membersIndex increases with every membership change
   * @param commitIndex last settled log entry
   */
  record View(
      int self, int leader, long term, long membersIndex, long commitIndex, List<Row> nodes) {
    /** Identifies the current members and leader; never reused after either has changed. */
    public String version() {
      return term + "." + membersIndex;
    }
  }

  /**
   * A member.
   *
   * @param role {@code leader}, {@code follower}, {@code learner}
   * @param address {@code host:port} of its remoting; empty if there is none
   * @param url of its HTTP server; empty if unknown
   * @param matchIndex its log equals the leader's up to this index; {@link #UNKNOWN} unless the
   *     responding node leads
   * @param active whether it was heard from recently
   * @param commit from which it was built; empty if unknown
   */
  record Row(
      int node,
      String role,
      boolean voter,
      String address,
      String url,
      long matchIndex,
      boolean active,
      String commit) {
    /** Known only to the leader. */
    public static final long UNKNOWN = -1;
  }
}
