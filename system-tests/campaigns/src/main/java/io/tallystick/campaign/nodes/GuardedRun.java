package io.tallystick.campaign.nodes;

import java.util.List;

/**
 * One kill of a node that hosts guarded accounts.
 *
 * @param number from 1
 * @param node the killed node
 * @param led whether it was the leader
 * @param lost accounts on that node
 * @param others all other accounts
 */
record GuardedRun(int number, int node, boolean led, List<Outage> lost, List<Outage> others) {
  /**
   * Outage of an account after the kill.
   *
   * @param newSettledMs from the kill until the response to a debit that was due after it
   * @param longestMs longest time without such a response while the account was observed
   */
  record Outage(long newSettledMs, long longestMs) {}
}
