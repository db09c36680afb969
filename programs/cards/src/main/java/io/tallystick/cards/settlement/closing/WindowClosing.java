package io.tallystick.cards.settlement.closing;

import io.tallystick.cards.scheme.event.settlement.ScheduledClose;
import io.tallystick.cards.scheme.event.settlement.StateCause;
import io.tallystick.cards.scheme.event.settlement.StateChange;
import io.tallystick.cards.scheme.event.settlement.WindowClosed;
import io.tallystick.cards.scheme.ledger.Answers;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.cards.scheme.table.Catalogue;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.window.WindowReads;
import io.tallystick.cards.settlement.closing.Netting.Ended;
import io.tallystick.client.Balances;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedSet;
import java.util.TreeSet;

/**
 * Closes windows. A transfer of 0 marks the end of a window. Nets are computed from positions at
 * that time, so they are the same for every operator and at any later time.
 */
public final class WindowClosing {
  private final Ledger ledger;
  private final WindowReads reads;
  private final Catalogue catalogue;
  private final Ids ids = new Ids();

  /**
   * A window whose close was started but not finished, so that a retry does not close another one.
   */
  private int unfinished;

  /** The latest window known to be netted, like all before it. */
  private int netted;

  public WindowClosing(Ledger ledger) {
    this.ledger = ledger;
    this.reads = new WindowReads(ledger);
    this.catalogue = new Catalogue(ledger);
  }

  /**
   * Closes the open window and nets it.
   *
   * @param who closes it
   * @return its number
   */
  public int close(String who) {
    netEarlier();
    int window = reads.latestClosed() + 1;
    if (unfinished == window - 1 && unfinished > 0) {
      // The mark exists, but its response was lost or netting failed, so net it now.
      unfinished = 0;
      return window - 1;
    }
    if (window == 1) {
      // Without members there are no accounts, and a refusal would use up the mark's id.
      catalogue.members();
    }

    unfinished = window;
    // If two programs close at the same time, the second gets "exists" for the same window.
    Answers.allSettled(ledger.submit(List.of(mark(window, who))).join());
    net(window);
    netted = window;
    unfinished = 0;
    return window;
  }

  /**
   * Closes the open window for a moment of the schedule, unless any program has done so since that
   * moment.
   *
   * @return its number, if this call closed it
   */
  public Optional<Integer> closeAt(Instant moment, String who) {
    Posting once = new ScheduledClose(moment).posting(ids);
    Query since =
        Query.of(Code.SCHEDULED_CLOSE)
            .between(Instant.EPOCH.until(moment, ChronoUnit.NANOS), Long.MAX_VALUE);
    catalogue.members();
    while (true) {
      // Before the search, so that a close which it misses has taken this window's mark.
      netEarlier();
      int window = netted + 1;
      if (ledger.latest(since).isPresent()) {
        return Optional.empty();
      }
      List<RowResult> results = ledger.submit(Ops.chain(List.of(once, mark(window, who)))).join();
      if (results.get(0).isSettled()) {
        netEarlier();
        return results.get(0).isCreated() ? Optional.of(window) : Optional.empty();
      }
      if (reads.mark(window).isEmpty()) {
        throw Answers.refused(results);
      }
    }
  }

  private Posting mark(int window, String who) {
    return new WindowClosed(window, who).posting(ids);
  }

  /** Nets the latest windows if the program that closed them crashed before. */
  public void netEarlier() {
    int window = reads.latestClosed();
    int first = window;
    while (first > netted && !isNetted(first)) {
      first--;
    }
    for (int next = first + 1; next <= window; next++) {
      net(next);
    }
    netted = window;
  }

  /**
   * Whether a closed window has all its nets. Currencies are netted in order, so checking the last
   * one is enough.
   */
  public boolean isNetted(int window) {
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    return reads.isNetted(window, currencies(catalogue.membersAsOf(closedNs)).last());
  }

  /** Computes and records the nets of a closed window in every currency. */
  public void net(int window) {
    long closedNs = reads.mark(window).orElseThrow().timestampNs();
    long beforeNs = reads.beganNs(window);
    Collection<Member> members = catalogue.membersAsOf(closedNs);
    List<StateChange> ended =
        reads.changes(beforeNs, closedNs).stream()
            .filter(change -> change.state().isLast())
            .toList();
    Map<String, Map<String, Balances>> before = reads.positions(members, beforeNs);
    Map<String, Map<String, Balances>> now = reads.positions(members, closedNs);
    List<List<Posting>> chains = new ArrayList<>();
    for (String currency : now.keySet()) {
      // A crashed program may have netted some currencies, with another release's wording.
      if (!reads.isNetted(window, currency)) {
        List<Ended> windows =
            ended.stream()
                .filter(change -> change.currency().equals(currency))
                .map(change -> new Ended(reads.nets(change.window(), currency), change.state()))
                .toList();
        Netting netting = Netting.of(before.get(currency), now.get(currency), windows);
        chains.add(chain(window, currency, netting));
      }
    }
    Body.of(chains).forEach(this::submit);
  }

  private void submit(Body body) {
    List<RowResult> results = ledger.submit(body.rows()).join();
    int first = 0;
    for (int row = 0; row < results.size(); row++) {
      if (!body.rows().get(row).linked()) {
        Answers.allSettled(results.subList(first, row + 1));
        first = row + 1;
      }
    }
  }

  private List<Posting> chain(int window, String currency, Netting netting) {
    StateCause.Netted totals = new StateCause.Netted(netting.gross(), netting.nets().toSettle());
    List<Posting> chain = new ArrayList<>(netting.nets().postings(window, currency, ids));
    chain.add(StateChange.netted(window, currency, totals).posting(ids));
    return chain;
  }

  private static SortedSet<String> currencies(Collection<Member> members) {
    SortedSet<String> currencies = new TreeSet<>();
    members.forEach(member -> currencies.addAll(member.currencies()));
    return currencies;
  }
}
