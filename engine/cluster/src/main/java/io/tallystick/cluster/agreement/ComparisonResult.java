package io.tallystick.cluster.agreement;

import java.util.List;

/**
 * The result of all comparisons.
 *
 * @param kind the action to take
 * @param differences the voters that differ from this replica
 */
public record ComparisonResult(Kind kind, List<Difference> differences) {
  /** The action to take. */
  public enum Kind {
    /** Continue: no replica differs, or this one belongs to a majority of equal ones. */
    OK,
    /** Continue for now: a replica differs, and it is not known yet which is right. */
    WAIT,
    /** Stop: the replicas equal to this one cannot be a majority. */
    STOP_OUTVOTED,
    /** Stop: a replica differs, and no majority was found in time. */
    STOP_NO_MAJORITY
  }

  public boolean stops() {
    return kind == Kind.STOP_OUTVOTED || kind == Kind.STOP_NO_MAJORITY;
  }
}
