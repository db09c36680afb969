package io.tallystick.program.ledger;

import io.tallystick.client.RowResult;
import io.tallystick.protocol.Id;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;

/**
 * The ledger of a warm-up. Nothing that is written reaches the real one: every row counts as
 * created, and shows only under its id and in the history of the account that it debits.
 * Thread-safe.
 */
public final class DryLedger extends ForwardingLedger {
  /** By account, newest first. */
  private final Map<String, Deque<Settled>> debits = new HashMap<>();

  private final Map<PublicId, Settled> byId = new HashMap<>();
  private long newestNs;

  /** All reads other than those of histories and of stored ids go to the real ledger. */
  public DryLedger(Ledger real) {
    super(real);
    this.newestNs = real.newestNs();
  }

  @Override
  public Map<String, Integer> scales(Set<String> ledgers) {
    throw new UnsupportedOperationException("a warm-up creates no ledgers");
  }

  @Override
  public PublicId publicId(Id id) {
    return new PublicId(id);
  }

  @Override
  public void open(List<AccountDraft> accounts) {}

  @Override
  public synchronized CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    List<RowResult> results = new ArrayList<>(rows.size());
    for (Posting row : rows) {
      Settled settled = Settled.of(row, publicId(row.id()), ++newestNs);
      byId.put(settled.id(), settled);
      debits.computeIfAbsent(row.movement().debit(), account -> new ArrayDeque<>()).push(settled);
      results.add(new RowResult(RowResult.CREATED, newestNs, row.movement().amount(), ""));
    }
    return CompletableFuture.completedFuture(results);
  }

  @Override
  public synchronized void history(String account, long fromNs, Predicate<Settled> wantsMore) {
    for (Settled row : debits.getOrDefault(account, new ArrayDeque<>())) {
      if (!wantsMore.test(row)) {
        return;
      }
    }
  }

  @Override
  public synchronized List<Optional<Settled>> findAllStored(List<PublicId> ids) {
    return ids.stream().map(id -> Optional.ofNullable(byId.get(id))).toList();
  }

  @Override
  public void histories(List<HistoryRead> reads) {
    reads.forEach(read -> history(read.account(), read.fromNs(), read.wantsMore()));
  }
}
