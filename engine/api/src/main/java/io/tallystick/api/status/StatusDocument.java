package io.tallystick.api.status;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.JsonNode;
import java.util.List;
import java.util.Optional;

/**
 * The response to {@code GET /v1/status}. Heights are 0 before the first batch, and on a gateway.
 * The schema {@code Status} in {@code openapi.yaml} describes the fields.
 *
 * @param members missing on a single node
 * @param upgradeWaitsFor missing once all nodes run this release
 * @param pendingTransfersLimit this and the fields up to {@code votersExpected} are missing on a
 *     gateway
 * @param archive this and the fields up to {@code policiesLostAccounts} are only for operators and
 *     auditors of a ledger node
 * @param timestamp of the newest batch, ns since 1970; a string, since JSON numbers are not exact
 *     in that range
 * @param time the same in RFC 3339
 */
public record StatusDocument(
    boolean ready,
    Optional<String> notReadyBecause,
    String node,
    String role,
    String version,
    Optional<String> commit,
    Optional<List<MemberBuild>> members,
    Optional<List<Integer>> upgradeWaitsFor,
    String group,
    long epoch,
    long term,
    long settledHeight,
    long appliedHeight,
    long sealedHeight,
    String sealedHash,
    long journalledHeight,
    String journal,
    long journalLagBatches,
    long journalLagBytes,
    Optional<String> publicLog,
    Optional<Long> publicLogSize,
    Optional<List<Witness>> witnesses,
    long records,
    long accounts,
    long openPendingTransfers,
    Optional<Integer> pendingTransfersLimit,
    Optional<List<PendingShare>> pendingShares,
    Optional<Boolean> payOutsHeld,
    Optional<Boolean> drill,
    Optional<Integer> voters,
    Optional<Integer> votersExpected,
    Optional<Archive> archive,
    Optional<Archive> archiveCopy,
    Optional<Integer> policiesLost,
    Optional<List<String>> policiesLostAccounts,
    @JsonFormat(shape = JsonFormat.Shape.STRING) long timestamp,
    String time,
    long clockBehindNs,
    long heapUsedBytes,
    long indexOffHeapBytes,
    Optional<Long> diskFreeBytes) {

  /**
   * @throws io.tallystick.base.TallystickException {@code answer_not_understood}
   */
  public static StatusDocument of(JsonNode response) {
    return StatusMapper.read(response, StatusDocument.class);
  }

  public boolean leads() {
    return role.equals("leader");
  }

  public boolean follows() {
    return role.equals("follower");
  }

  /** Whether the node runs without a journal. */
  public boolean journalOff() {
    return journal.equals("off");
  }

  /**
   * @param commit from which the member was built; missing until it has reported one
   */
  public record MemberBuild(int node, Optional<String> commit) {}

  /**
   * @param signedSize records under its last signature; 0 if none is known
   * @param signedAt time of that signature in RFC 3339
   * @param problem why it did not sign when the leader last asked
   * @param disputes whether it claims to have signed another history
   */
  public record Witness(
      String name,
      long signedSize,
      Optional<String> signedAt,
      Optional<String> problem,
      boolean disputes) {}

  /**
   * The open pending transfers that debit a participant's accounts.
   *
   * @param limit how many it can have open while the others keep theirs
   */
  public record PendingShare(String participant, int number, int open, int limit) {}

  /**
   * An archive's folder, or its copy.
   *
   * @param state {@code ok}, {@code failing}, or {@code off} without any further field
   * @param height of its last batch; missing while it cannot be read
   * @param ageMs age of the oldest batch that it lacks; 0 if it lacks none
   * @param verifiedAt when it had last been reread completely, in RFC 3339; missing if never
   */
  public record Archive(
      String state,
      Optional<String> address,
      Optional<Long> height,
      Optional<Long> ageMs,
      Optional<String> verifiedAt,
      Optional<String> problem) {
    public static final Archive OFF =
        new Archive(
            "off",
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty(),
            Optional.empty());
  }
}
