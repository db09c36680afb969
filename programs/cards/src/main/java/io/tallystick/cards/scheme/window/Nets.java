package io.tallystick.cards.scheme.window;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.event.settlement.NetsRecorded;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Net positions of members in one currency of a window, in minor units: positive to receive. They
 * add up to zero. Members whose net is zero are left out.
 *
 * @param byMember nets by members' short names
 */
public record Nets(SortedMap<String, Long> byMember) {
  public Nets {
    SortedMap<String, Long> all = new TreeMap<>(byMember);
    all.values().removeIf(net -> net == 0);
    long sum = 0;
    for (long net : all.values()) {
      sum = Math.addExact(sum, net);
    }
    Checks.equal(sum, 0, "sum of the nets of all members");
    byMember = Collections.unmodifiableSortedMap(all);
  }

  /** Nets of a map in any order. */
  public static Nets of(Map<String, Long> nets) {
    return new Nets(new TreeMap<>(nets));
  }

  /** A member's net; 0 where nothing is to be settled. */
  public long of(String member) {
    return byMember.getOrDefault(member, 0L);
  }

  /** What a member has to pay; 0 for a creditor. */
  long debit(String member) {
    return Math.max(0, -of(member));
  }

  /** Sum that all debtors pay together. */
  public long toSettle() {
    return byMember.values().stream().filter(net -> net > 0).mapToLong(Long::longValue).sum();
  }

  /**
   * Transfers of 0 whose notes contain the nets of a window, linked to the transfers after them.
   */
  public List<Posting> postings(int window, String currency, Ids ids) {
    return NetsRecorded.parts(window, currency, byMember).stream()
        .map(part -> part.posting(ids).withLink())
        .toList();
  }

  /** Reads the nets of one currency back from the notes of a window. */
  public static Nets read(String currency, List<Settled> notes) {
    Map<String, Long> nets = new TreeMap<>();
    notes.stream()
        .map(NetsRecorded::of)
        .filter(part -> part.currency().equals(currency))
        .forEach(part -> nets.putAll(part.byMember()));
    return of(nets);
  }
}
