package io.tallystick.program.remote;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferFlag;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.ChainRow;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Ops;
import java.util.ArrayDeque;
import java.util.Comparator;
import java.util.Deque;
import java.util.Iterator;
import java.util.List;
import java.util.PriorityQueue;
import java.util.function.Consumer;

/**
 * Merges the searches of several ledgers into chains, without a request for any one of them. The
 * rows of a chain have consecutive timestamps, and all but the last are linked.
 */
final class ChainSearch {
  private record Head(SettledTransfer row, Iterator<SettledTransfer> older) {}

  private final LedgerClient client;
  private final Authorship authorship;

  ChainSearch(LedgerClient client, Authorship authorship) {
    this.client = client;
    this.authorship = authorship;
  }

  /** See {@link Ledger#chains}. */
  void forEach(List<String> ledgers, TransferQuery period, Consumer<List<ChainRow>> each) {
    PriorityQueue<Head> heads =
        new PriorityQueue<>(Comparator.comparingLong(head -> -head.row().timestampNs()));
    CompleteSearch.of(client, ledgers, period)
        .forEach(search -> advance(heads, client.transfers(search).iterator()));
    Deque<ChainRow> chain = new ArrayDeque<>();
    long takenNs = Long.MAX_VALUE;
    long completedNs = Long.MAX_VALUE;
    while (!heads.isEmpty()) {
      SettledTransfer row = heads.element().row();
      long atNs = row.timestampNs();
      if (isLinked(row) && atNs + 1 < takenNs && atNs < completedNs) {
        // The chain continues with a row that the searches lack, such as a void.
        completedNs = atNs;
        long toNs = Math.min(takenNs - 1, atNs + Ledger.ROWS_MAX);
        advance(
            heads,
            client
                .transfers(TransferQuery.ALL.ledger(Ops.LEDGER).from(atNs + 1).to(toNs))
                .iterator());
        continue;
      }
      advance(heads, heads.remove().older());
      if (atNs == takenNs) {
        continue;
      }
      takenNs = atNs;
      if (!chain.isEmpty() && !isLinkedTo(row, chain.getFirst())) {
        each.accept(List.copyOf(chain));
        chain.clear();
      }
      if (row.isCreated()) {
        chain.addFirst(
            new ChainRow(Translation.settled(row), row.submitter(), authorship.isOwn(row)));
      }
    }
    if (!chain.isEmpty()) {
      each.accept(List.copyOf(chain));
    }
  }

  private static void advance(PriorityQueue<Head> heads, Iterator<SettledTransfer> search) {
    if (search.hasNext()) {
      heads.add(new Head(search.next(), search));
    }
  }

  private static boolean isLinkedTo(SettledTransfer row, ChainRow next) {
    return isLinked(row) && row.timestampNs() + 1 == next.transfer().timestampNs();
  }

  private static boolean isLinked(SettledTransfer row) {
    return row.isCreated() && row.transfer().flags().contains(TransferFlag.LINKED);
  }
}
