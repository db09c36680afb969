package io.tallystick.cards.clearing.booking;

import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardHistory;
import io.tallystick.cards.scheme.card.References;
import io.tallystick.cards.scheme.file.Presentment;
import io.tallystick.cards.scheme.presentment.TakenFile;
import io.tallystick.program.ledger.HistoryRead;
import io.tallystick.program.ledger.Ledger;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * The current histories of the cards in one file. It keeps the long ones, so that each transfer of
 * a busy card is read once however many rounds its sales take. Not thread-safe.
 */
final class CardViews {
  /** A shorter history costs little to read again, and would displace the long ones. */
  private static final int KEPT_ROWS_MIN = 32;

  /** The transfers in all kept histories, apart from those of the current round. */
  private static final int KEPT_ROWS_MAX = 50_000;

  private final Ledger ledger;
  private final TakenFile file;

  /** By token, the least recently used first. */
  private final Map<String, CardView> kept = new LinkedHashMap<>();

  CardViews(Ledger ledger, TakenFile file) {
    this.ledger = ledger;
    this.file = file;
  }

  CardView.Sought sought(Presentment sale, References references) {
    return new CardView.Sought(references.networkId(), reachNs(sale, file));
  }

  /** The earliest time of a sale's authorisation, in nanoseconds since 1970. */
  static long reachNs(Presentment sale, TakenFile file) {
    Instant day = sale.date().atStartOfDay(ZoneOffset.UTC).toInstant();
    return CardHistories.reachNs(day.isBefore(file.taken()) ? day : file.taken());
  }

  /** Reads the histories that some sales require, by token, in a few requests. */
  Map<String, CardHistory> read(Map<String, List<CardView.Sought>> sales) {
    Map<String, CardView> views = new LinkedHashMap<>();
    List<HistoryRead> reads = new ArrayList<>();
    sales.forEach(
        (token, sought) -> {
          CardView view =
              kept.containsKey(token) ? kept.remove(token) : new CardView(token, file.member());
          views.put(token, view);
          reads.add(view.read(sought));
        });
    evict();
    ledger.histories(reads);
    Map<String, CardHistory> histories = new HashMap<>();
    views.forEach(
        (token, view) -> {
          histories.put(token, view.update());
          if (view.rows() >= KEPT_ROWS_MIN) {
            kept.put(token, view);
          }
        });
    return histories;
  }

  private void evict() {
    long rows = kept.values().stream().mapToLong(CardView::rows).sum();
    Iterator<CardView> oldest = kept.values().iterator();
    while (rows > KEPT_ROWS_MAX) {
      rows -= oldest.next().rows();
      oldest.remove();
    }
  }
}
