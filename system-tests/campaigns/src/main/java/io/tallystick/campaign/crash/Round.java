package io.tallystick.campaign.crash;

/**
 * Measurements of one round. Times that do not apply are -1.
 *
 * @param number from 1
 * @param loadMs duration of the load before the kill
 * @param restartMs from the node's start to its readiness
 * @param orphanMs how long the killed node's Cassandra kept running
 * @param catchUpMs from the end of the load until the journal had caught up
 * @param settledHeight settled height at the end
 * @param records stored records at the end
 * @param unknownOutcomes attempts of this round that ended without a response
 * @param findings total number of findings at the end of this round
 */
record Round(
    int number,
    KillKind kill,
    long loadMs,
    long restartMs,
    long orphanMs,
    long catchUpMs,
    long settledHeight,
    long records,
    long unknownOutcomes,
    long findings) {
  static final long DOES_NOT_APPLY = -1;
}
