package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.projection.Feed;
import java.time.Instant;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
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

  /** A credit stays reserved for longer than {@link #openHolds} reads back. */
  private void refuseCredits(Member member) {
    List<String> accounts = Member.accounts(List.of(member), CreditAccounts::of);
    if (ledger.cardholderBalances(accounts).values().stream()
        .anyMatch(balances -> balances.debitsPending() > 0)) {
      throw CardError.MEMBER_HAS_HOLDS.error(
          "%s cannot leave yet: it has not presented all its original credits. Suspend it, and have it present them. Otherwise each gets a task when its term ends"
              .formatted(member.code()));
    }
  }

  private void refuseHolds(String member) {
    Collection<Long> open = openHolds(AcquirerTag.of(member));
    if (!open.isEmpty()) {
      throw CardError.MEMBER_HAS_HOLDS.error(
          "%s cannot leave yet, since it could not present its open authorisations: %d in all, such as %s. Suspend it until they are presented, reversed or expired, or end them with cards authorisation release"
              .formatted(
                  member,
                  open.size(),
                  open.stream()
                      .limit(NAMED_MAX)
                      .map(String::valueOf)
                      .collect(Collectors.joining(", "))));
    }
  }

  /** The network ids of an acquirer's holds on kept and routed cards, oldest first. */
  private Collection<Long> openHolds(int acquirerTag) {
    long nowNs = ledger.newestNs();
    Instant now = Instant.ofEpochSecond(0, nowNs);
    Map<PublicId, Long> open = new LinkedHashMap<>();
    Feed.ofCodes(Code.HOLD)
        .read(
            ledger,
            CardHistories.reachNs(now),
            nowNs,
            row -> {
              Phase phase = row.phase();
              if (phase.endsHold()) {
                open.remove(phase.hold());
              } else if (row.time().plusSeconds(phase.timeoutSeconds()).isAfter(now)
                  && AcquirerTag.of(row) == acquirerTag) {
                open.put(row.id(), row.data().data64());
              }
            });
    return open.values();
  }
}
