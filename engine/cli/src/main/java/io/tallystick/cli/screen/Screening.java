package io.tallystick.cli.screen;

import java.util.Collection;
import java.util.List;
import java.util.Optional;

/**
 * Decides whether payers and payees are near listed accounts. It searches half the way from each
 * end, so two hops read only the histories of the listed accounts and of the parties themselves.
 */
final class Screening {
  private final Neighbourhood listed;
  private final int partyRadius;

  /**
   * @param hops the most payments between a party and a listed account that make it wait
   */
  Screening(Collection<String> listedAccounts, int hops, Neighbourhood.Payments payments) {
    // Without listed accounts there is nothing to find, and no search that could be truncated.
    this.partyRadius = listedAccounts.isEmpty() ? 0 : hops / 2;
    this.listed = new Neighbourhood(listedAccounts, hops - hops / 2, payments);
  }

  Verdict judge(Collection<String> parties, Neighbourhood.Payments payments) {
    Neighbourhood around = new Neighbourhood(parties, 0, payments);
    Optional<String> onList = parties.stream().filter(listed::isCentre).findFirst();
    if (onList.isPresent()) {
      return new Verdict(Verdict.Finding.LISTED, List.of(onList.get()));
    }
    if (listed.pathTo(around).isEmpty()) {
      around = new Neighbourhood(parties, partyRadius, payments);
    }
    List<String> path = listed.pathTo(around);
    if (!path.isEmpty()) {
      return new Verdict(Verdict.Finding.NEAR_LISTED, path);
    }
    return new Verdict(
        listed.isTruncated() || around.isTruncated()
            ? Verdict.Finding.TRUNCATED
            : Verdict.Finding.CLEAR,
        List.of());
  }
}
