package io.tallystick.campaign.crash;

import io.tallystick.campaign.history.Counts;
import io.tallystick.campaign.history.Findings;
import io.tallystick.campaign.history.HistoryCheck;
import java.util.List;

/**
 * The results of a campaign.
 *
 * @param firstStartMs the first start, on an empty folder
 * @param cleanRestartMs the last start, after a clean stop
 * @param verifyOutput output of {@code verify}
 */
record CampaignResult(
    long seed,
    CampaignOptions options,
    List<Round> rounds,
    Counts counts,
    Findings findings,
    HistoryCheck history,
    long firstStartMs,
    long cleanRestartMs,
    String verifyOutput) {
  /** Whether there are no findings. */
  boolean clean() {
    return findings.count() == 0 && rounds.size() == options.rounds;
  }
}
