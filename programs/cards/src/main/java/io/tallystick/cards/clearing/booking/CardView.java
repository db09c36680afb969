package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Settled;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Predicate;

/** A card's history from some time on, which later reads extend by what is new. Not thread-safe. */
final class CardView {
  private final String token;
  private final String acquirer;
  private final List<Settled> newestFirst = new ArrayList<>();
  private CardHistory history = new CardHistory(List.of());

  /** It has all transfers between these times, in nanoseconds since 1970. */
  private long fromNs;

  private long toNs;
  private int rows;

  /** A sale that names an authorisation, and the time from which a history is sure to have that. */
  record Sought(long networkId, long fromNs) {}

  CardView(String token, String acquirer) {
    this.token = token;
    this.acquirer = acquirer;
  }

  /**
   * The read that brings it up to date for some sales. The first one stops at their oldest request,
   * if network ids name them all. If later sales reach further back, it starts again without that
   * stop, so that a file in reverse order does not repeat this for every group.
   */
  HistoryRead read(List<Sought> sales) {
    boolean isFirst = rows == 0;
    if (!isFirst && sales.stream().allMatch(this::reaches)) {
      return new HistoryRead(token, toNs + 1, newestFirst::add);
    }
    history = new CardHistory(List.of());
    rows = 0;
    fromNs = sales.stream().mapToLong(Sought::fromNs).min().orElseThrow();
    return new HistoryRead(token, fromNs, isFirst ? backToRequests(sales) : newestFirst::add);
  }

  private boolean reaches(Sought sale) {
    return sale.fromNs() >= fromNs || history.find(acquirer, sale.networkId()).isPresent();
  }

  private Predicate<Settled> backToRequests(List<Sought> sales) {
    Set<Long> missing = new HashSet<>();
    sales.forEach(sale -> missing.add(sale.networkId()));
    return row -> {
      newestFirst.add(row);
      if (missing.contains(row.data().data64()) && isOwnRequest(row)) {
        missing.remove(row.data().data64());
      }
      if (missing.isEmpty()) {
        fromNs = row.timestampNs();
      }
      return !missing.isEmpty();
    };
  }

  private boolean isOwnRequest(Settled row) {
    return row.data().data64() != 0
        && CardHistory.isOrigin(row)
        && MessageAnswered.read(row)
            .filter(request -> request.acquirer().equals(acquirer))
            .isPresent();
  }

  /** Applies what the last {@link #read} has returned. */
  CardHistory update() {
    for (int at = newestFirst.size() - 1; at >= 0; at--) {
      Settled row = newestFirst.get(at);
      toNs = row.timestampNs();
      if (row.data().data64() != 0) {
        history.apply(row);
      }
    }
    rows += newestFirst.size();
    newestFirst.clear();
    return history;
  }

  /** The number of transfers that it has applied. */
  int rows() {
    return rows;
  }
}
