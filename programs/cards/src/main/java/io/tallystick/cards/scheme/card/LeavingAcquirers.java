package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/**
 * Keeps a member from leaving while it has open authorisations as an acquirer. It could no longer
 * present them, so its merchants, or the issuers of its credits, would not be paid.
 */
public final class LeavingAcquirers {
  private static final int NAMED_MAX = 5;

  private final Ledger ledger;

  public LeavingAcquirers(Ledger ledger) {
    this.ledger = ledger;
  }

  /** Throws {@code member_has_holds}. Reads nothing unless a member leaves with this change. */
  public void check(Tables before, Tables after) {
    for (Member member : before.members().values()) {
      if (!member.left() && after.members().get(member.code()).left()) {
        refuseCredits(member);
        refuseHolds(member.code());
      }
    }
  }

  /** A credit stays reserved for longer than {@link CardHistories} reach back. */
  private void refuseCredits(Member member) {
    List<Long> open = new ArrayList<>();
    new TreeMap<>(ledger.cardholderBalances(Member.accounts(List.of(member), CreditAccounts::of)))
        .forEach(
            (account, balances) -> {
              if (balances.debitsPending() > 0) {
                open.addAll(openHolds(Feed.ofAccount(account), 0, any -> true));
              }
            });
    if (!open.isEmpty()) {
      throw CardError.MEMBER_HAS_HOLDS.error(
          "%s cannot leave yet, since it has not presented its original credits: %s. Suspend it, and have it present them. Otherwise each gets a task when its term ends"
              .formatted(member.code(), named(open)));
    }
  }

  private void refuseHolds(String member) {
    int tag = AcquirerTag.of(member);
    long fromNs = CardHistories.reachNs(Instant.ofEpochSecond(0, ledger.newestNs()));
    Collection<Long> open =
        openHolds(Feed.ofCodes(Code.HOLD), fromNs, row -> AcquirerTag.of(row) == tag);
    if (!open.isEmpty()) {
      throw CardError.MEMBER_HAS_HOLDS.error(
          "%s cannot leave yet, since it could not present its open authorisations: %s. Suspend it until they are presented, reversed or expired, or end them with cards authorisation release"
              .formatted(member, named(open)));
    }
  }

  private static String named(Collection<Long> networkIds) {
    return networkIds.size()
        + " in all, such as "
        + networkIds.stream()
            .limit(NAMED_MAX)
            .map(String::valueOf)
            .collect(Collectors.joining(", "));
  }

  /** The network ids of a feed's open holds, oldest first. */
  private Collection<Long> openHolds(Feed feed, long fromNs, Predicate<Settled> isWanted) {
    long nowNs = ledger.newestNs();
    Instant now = Instant.ofEpochSecond(0, nowNs);
    Map<PublicId, Long> open = new LinkedHashMap<>();
    feed.read(
        ledger,
        fromNs,
        nowNs,
        row -> {
          Phase phase = row.phase();
          if (phase.endsHold()) {
            open.remove(phase.hold());
          } else if (row.time().plusSeconds(phase.timeoutSeconds()).isAfter(now)
              && isWanted.test(row)) {
            open.put(row.id(), row.data().data64());
          }
        });
    return open.values();
  }
}
