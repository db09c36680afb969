package io.tallystick.cards.scheme.table;

import io.tallystick.cards.scheme.error.CardError;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * Decides whose ARNs have which six digits in places 2 to 7. Disputes name a sale by its ARN alone,
 * so two acquirers that count under the same digits reject each other's sales as duplicates.
 *
 * <p>A member with {@code arn_digits} uses only those. Any other uses the first six digits of its
 * BINs, which BINs of seven or eight digits can share.
 */
public final class ArnDigits {
  private static final int WARNINGS_MAX = 10;

  private final Map<String, Member> members;
  private final Bins bins;

  /** Members by their own digits. */
  private final Map<String, String> owners = new HashMap<>();

  ArnDigits(Map<String, Member> members, Bins bins) {
    this.members = members;
    this.bins = bins;
    members.values().forEach(one -> one.arnDigits().ifPresent(own -> owners.put(own, one.code())));
  }

  /** Whether the ARN of a member's new presentment may have these six digits. */
  public boolean allows(String member, String digits) {
    return members.get(member).arnDigits().isPresent()
        ? member.equals(owners.get(digits))
        : !owners.containsKey(digits) && bins.acquires(member, digits);
  }

  /** Refuses a member's own digits if another member's ARNs have them by its BINs. */
  public void refuseTaken() {
    for (Member member : members.values()) {
      member.arnDigits().ifPresent(digits -> refuseTaken(member, digits));
    }
  }

  private void refuseTaken(Member member, String digits) {
    for (Member other : members.values()) {
      if (usesBins(other) && bins.acquires(other.code(), digits)) {
        throw CardError.ARN_DIGITS_TAKEN.error(
            ("members: the arn_digits %s of %s begin a BIN of %s: choose digits outside the table"
                    + " bins, or give %3$s arn_digits of its own")
                .formatted(digits, member.code(), other.code()));
      }
    }
  }

  private static boolean usesBins(Member member) {
    return member.arnDigits().isEmpty() && !member.left();
  }

  /** One line for each pair of members that share digits. Issuers look the same as acquirers. */
  public List<String> warnings() {
    Map<String, Integer> shared = sharedByPair();
    List<String> lines = new ArrayList<>();
    shared.entrySet().stream()
        .limit(WARNINGS_MAX)
        .forEach(
            pair ->
                lines.add(
                    String.format(
                        Locale.ROOT,
                        "%s share the digits %06d in ARNs, so their sales may be rejected as"
                            + " arn_duplicate. If both acquire, set arn_digits for one of them in"
                            + " the table members",
                        pair.getKey(),
                        pair.getValue())));
    if (shared.size() > WARNINGS_MAX) {
      lines.add(
          "more pairs of members that share digits in ARNs: " + (shared.size() - WARNINGS_MAX));
    }
    return lines;
  }

  /** The lowest digits that two members share, by a text such as {@code A and B}. */
  private Map<String, Integer> sharedByPair() {
    List<BinRange> ranges =
        bins.ranges().stream()
            .filter(range -> usesBins(members.get(range.member())))
            .sorted(Comparator.comparingInt(BinRange::firstPrefix))
            .toList();
    Map<String, Integer> shared = new TreeMap<>();
    // By member, the last prefix of its ranges that include the current one.
    Map<String, Integer> open = new HashMap<>();
    for (BinRange range : ranges) {
      open.values().removeIf(last -> last < range.firstPrefix());
      for (String other : open.keySet()) {
        int order = other.compareTo(range.member());
        if (order != 0) {
          shared.putIfAbsent(
              order < 0 ? other + " and " + range.member() : range.member() + " and " + other,
              range.firstPrefix());
        }
      }
      open.merge(range.member(), range.lastPrefix(), Math::max);
    }
    return shared;
  }
}
