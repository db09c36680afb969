package io.tallystick.api.status;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * The response to {@code GET /v1/cluster}, and to a change of the members or the leader.
 *
 * @param self the node that responded
 * @param leader the leader's node; 0 if unknown
 * @param version identifies the current members and leader; a change names the version that it is
 *     based on
 * @param commitIndex last settled log entry
 */
public record ClusterDocument(
    int self, int leader, long term, String version, long commitIndex, List<Member> nodes) {

  /**
   * @throws io.tallystick.base.TallystickException {@code answer_not_understood}
   */
  public static ClusterDocument of(JsonNode response) {
    return StatusMapper.read(response, ClusterDocument.class);
  }

  /**
   * @param role {@code leader}, {@code follower} or {@code learner}
   * @param address {@code host:port} of its remoting; empty if there is none
   * @param url of its HTTP server; empty if unknown
   * @param matchIndex its log equals the leader's up to this index; only the leader knows it
   * @param active whether it was heard from recently
   * @param commit from which it was built; missing if unknown
   */
  public record Member(
      int node,
      String role,
      boolean voter,
      String address,
      String url,
      Optional<Long> matchIndex,
      boolean active,
      Optional<String> commit) {}
}
