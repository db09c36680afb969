package io.tallystick.program.remote;

import io.tallystick.client.LedgerClient;
import io.tallystick.client.Page;
import io.tallystick.client.Pages;
import io.tallystick.client.SettledTransfer;
import io.tallystick.client.TransferId;
import io.tallystick.client.TransferQuery;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.program.projection.Feed;
import io.tallystick.program.projection.KryoFormat;
import io.tallystick.program.projection.Projection;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * The few transfers that searches over the whole history have found to be foreign. The snapshot has
 * only their ids, and spares the next command those searches. Not thread-safe.
 */
final class SuspectTransfers {
  private final LedgerClient client;
  private final Projection<Found> projection;

  /**
   * A search.
   *
   * @param conditions given a period, returns those of each search
   * @param isSuspect selects from their results
   */
  record Search(
      Function<TransferQuery, List<TransferQuery>> conditions,
      Predicate<SettledTransfer> isSuspect) {}

  private record Found(List<PublicId> ids) implements Projection.State {
    @Override
    public void apply(Settled transfer) {
      ids.add(transfer.id());
    }

    static Found empty() {
      return new Found(new ArrayList<>());
    }
  }

  /**
   * @param name of the projection
   * @param search asked after the end of each period has settled
   */
  SuspectTransfers(Ledger ledger, LedgerClient client, String name, Supplier<Search> search) {
    this.client = client;
    Feed feed = (any, fromNs, toNs, each) -> search(search.get(), fromNs, toNs, each);
    this.projection =
        new Projection<>(
            ledger, Projection.Definition.of(name, feed, Found::empty, KryoFormat.of(Found.class)));
  }

  private Feed.Progress search(Search search, long fromNs, long toNs, Consumer<Settled> each) {
    // By time, since two searches may find one transfer.
    SortedMap<Long, Settled> suspects = new TreeMap<>();
    long rows = 0;
    TransferQuery period = TransferQuery.ALL.from(OldestFirst.from(fromNs)).to(toNs);
    for (TransferQuery conditions : search.conditions().apply(period)) {
      String path = conditions.on("/v1/transfers");
      String cursor = "";
      do {
        Page<SettledTransfer> page = Pages.transferPage(client.api(), path, cursor);
        // A page that ends early has cost the server more than a full one.
        rows += page.isLast() ? page.rows().size() : Pages.PAGE_ROWS;
        page.rows().stream()
            .filter(search.isSuspect())
            .map(Translation::settled)
            .forEach(one -> suspects.put(one.timestampNs(), one));
        cursor = page.cursor();
      } while (!cursor.isEmpty());
    }
    suspects.values().forEach(each);
    return new Feed.Progress(toNs, rows - suspects.size());
  }

  /**
   * The suspects in their current state, oldest first.
   *
   * @param toNs a time up to which everything has settled
   * @param known number of the oldest ones to leave out
   */
  List<SettledTransfer> read(long toNs, int known) {
    List<PublicId> ids = projection.catchUp(toNs).ids();
    List<TransferId> unknown = ids.stream().skip(known).map(Translation::id).toList();
    return client.bulk().transfers(unknown).stream().map(Optional::orElseThrow).toList();
  }
}
