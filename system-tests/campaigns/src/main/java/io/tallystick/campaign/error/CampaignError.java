package io.tallystick.campaign.error;

import static io.tallystick.base.ErrorKind.DAMAGED;
import static io.tallystick.base.ErrorKind.INTERNAL;
import static io.tallystick.base.ErrorKind.INVALID;
import static io.tallystick.base.ErrorKind.UNAVAILABLE;

import io.tallystick.base.ErrorCode;
import io.tallystick.base.ErrorKind;

/** The errors that end a campaign. */
public enum CampaignError implements ErrorCode {
  ACCEPTOR_NOT_READY(UNAVAILABLE, "The campaign's card acceptor did not start."),
  ACCOUNTS_NOT_BACK(
      UNAVAILABLE,
      "Guarded accounts did not respond in time after the campaign killed their node."),
  ANSWER_MALFORMED(INVALID, "A campaign received a successful response that is not valid JSON."),
  COMMAND_FAILED(UNAVAILABLE, "A command that the campaign ran exited with an error."),
  COMMAND_HANGS(UNAVAILABLE, "A command that the campaign ran did not exit in time."),
  CPU_TIME_UNKNOWN(UNAVAILABLE, "The measurement cannot read a process's CPU time from `/proc`."),
  DECLINED(UNAVAILABLE, "The card acceptor declined a valid request during a campaign."),
  DRILL_REFUSED(UNAVAILABLE, "A recovery drill that the campaign expected to succeed was refused."),
  DRILL_REFUSES(
      UNAVAILABLE, "The node of a campaign's recovery drill did not settle a test payment."),
  GATEWAY_NOT_READY(
      UNAVAILABLE, "A gateway that was started for a measurement did not become ready."),
  LEADER_CHANGED(
      UNAVAILABLE, "The leader changed during a measurement, which invalidates the result."),
  NETWORK_NOT_ISOLATED(
      UNAVAILABLE,
      "The campaign requires its own network namespace. Start it with `load-tests/campaign`."),
  NO_CONNECTION(UNAVAILABLE, "The campaign found no suitable connection for its router to drop."),
  NO_SHARE(UNAVAILABLE, "The node that the campaign is to kill hosts no guarded account."),
  NO_SMALL_DISK(
      UNAVAILABLE, "The campaign's full-disk fault requires permission to mount a file system."),
  NODE_NOT_BACK(
      UNAVAILABLE, "A node that the campaign killed did not become ready after its restart."),
  NODE_NOT_LEVEL(
      UNAVAILABLE, "A node that the campaign restarted did not catch up with the leader."),
  NOT_FROZEN(UNAVAILABLE, "The campaign could not freeze a node's file system."),
  NOT_LEVEL(UNAVAILABLE, "The followers did not catch up with the leader in a rate measurement."),
  NOT_REVERSED(UNAVAILABLE, "The card acceptor did not process a reversal during a campaign."),
  NOT_SERVED(
      UNAVAILABLE, "Some of the campaign's callers were not served in time by a healthy cluster."),
  NOT_WHOLE(
      UNAVAILABLE, "The cluster did not return to full health after a failover in a campaign."),
  NOTHING_SETTLED(UNAVAILABLE, "No transfer settled within the failover measurement's time limit."),
  RECORD_FILE_DAMAGED(DAMAGED, "A campaign's record of requests and responses cannot be decoded."),
  RECORD_FILE_FAILED(INTERNAL, "A campaign cannot write its record of requests and responses."),
  RECOVERY_REFUSED(UNAVAILABLE, "A recovery that the campaign expected to succeed was refused."),
  REFUSED(UNAVAILABLE, "The ledger refused a valid transfer during a campaign.");

  private final ErrorKind kind;
  private final String meaning;

  CampaignError(ErrorKind kind, String meaning) {
    this.kind = kind;
    this.meaning = meaning;
  }

  @Override
  public ErrorKind kind() {
    return kind;
  }

  @Override
  public String meaning() {
    return meaning;
  }
}
