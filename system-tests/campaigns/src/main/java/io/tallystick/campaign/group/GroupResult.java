package io.tallystick.campaign.group;

import io.tallystick.campaign.history.Findings;
import java.util.List;
import java.util.Map;

/**
 * The results of a fault campaign.
 *
 * @param answers HTTP statuses by number
 * @param rowsChecked acknowledged rows that were compared with the settled order
 * @param verified output of {@code verify} for the first node's folder and the journal
 */
record GroupResult(
    long seed,
    GroupOptions options,
    List<GroupRound> rounds,
    Findings findings,
    long bodies,
    long rows,
    long unknownOutcomes,
    Map<String, Long> answers,
    long rowsChecked,
    long records,
    long createdTransfers,
    String verified) {
  /** Whether there are no findings. */
  boolean clean() {
    return findings.count() == 0 && rounds.size() == options.rounds;
  }
}
