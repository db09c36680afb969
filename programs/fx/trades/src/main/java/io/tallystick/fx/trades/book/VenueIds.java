package io.tallystick.fx.trades.book;

import java.util.List;

/**
 * The ids that a venue gives a trade, which stay the same when it reports the trade again. Each is
 * empty if the report does not state it.
 *
 * @param execId ExecID (17), then the ids of the allocation if there is one, separated by spaces
 * @param dealId the venue's TradeID (1003), which the legs and allocations of a deal may share
 * @param allocation the ids and accounts that tell the allocations of {@code dealId} apart
 */
public record VenueIds(String execId, String dealId, String allocation) {
  /** No ids. */
  public static final VenueIds NONE = new VenueIds("", "", "");

  private static final int CHARS_MAX = 64;
  private static final int HASH_DIGITS = 32;

  public VenueIds {
    execId = fitting(execId);
    dealId = fitting(dealId);
    allocation = fitting(allocation);
  }

  /** Any id has to fit into a note. */
  private static String fitting(String id) {
    return id.length() > CHARS_MAX || id.chars().anyMatch(c -> c < ' ' || c > '~')
        ? TradeId.hash(id, HASH_DIGITS)
        : id;
  }

  /** Whether the ids prove two trades. A copy may lack ids that its original has, or add some. */
  boolean contradict(VenueIds other) {
    return differ(execId, other.execId)
        || References.differ(dealId, other.dealId)
        || isOtherAllocation(other);
  }

  /**
   * Whether one names an allocation that the other lacks, as a part does and its block does not.
   */
  boolean isPartOrBlockOf(VenueIds other) {
    return (References.differ(execId, other.execId) && !differ(execId, other.execId))
        || (!allocation.equals(other.allocation) && !contradict(other));
  }

  boolean isOtherAllocation(VenueIds other) {
    return differ(allocation, other.allocation);
  }

  /** Whether each list of ids has one that the other lacks. */
  static boolean differ(String one, String other) {
    List<String> ones = List.of(one.split(" "));
    List<String> others = List.of(other.split(" "));
    return !one.isEmpty()
        && !other.isEmpty()
        && !ones.containsAll(others)
        && !others.containsAll(ones);
  }
}
