package io.tallystick.query;

import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.AccountFilter;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.AccountsAt;
import io.tallystick.settlement.Views.BalanceRow;
import io.tallystick.settlement.Views.DebitRecords;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferRow;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Queries about accounts: current and past balances, and histories. */
final class AccountQueries {
  private final ReadDesk desk;
  private final LedgerReads ledger;
  private final StoredFiles files;
  private final AccountPages pages;
  private final ShownRecords shown;

  AccountQueries(
      ReadDesk desk,
      LedgerReads ledger,
      StoredFiles files,
      AccountPages pages,
      ShownRecords shown) {
    this.desk = desk;
    this.ledger = ledger;
    this.files = files;
    this.pages = pages;
    this.shown = shown;
  }

  CompletionStage<Optional<AccountRow>> one(long idHigh, long idLow) {
    return desk.onApplyThread(() -> Optional.ofNullable(pages.row(idHigh, idLow)));
  }

  CompletionStage<Page<AccountRow>> page(AccountFilter filter) {
    return desk.applied().thenCompose(ignored -> pages.page(filter));
  }

  CompletionStage<Optional<AccountRow>> oneAt(long idHigh, long idLow, long timestamp) {
    return ofAccount(
        idHigh,
        idLow,
        known -> {
          AccountRow now = known.row();
          if (now.timestamp() > timestamp) {
            return null;
          }
          BalanceRow then = files.history().balancesAt(known.view(), timestamp);
          return AccountPages.asOf(
              now,
              files.batches().heightOfTime(then.timestamp()),
              then,
              files.history().closedAfter(known.view(), then.number()));
        });
  }

  CompletionStage<AccountsAt> manyAt(List<Id> ids, Long timestamp) {
    // A single read between two batches, so the balances are consistent.
    CompletionStage<KnownAt> known =
        desk.onApplyThread(
            () -> new KnownAt(ledger.lastTimestamp(), ids.stream().map(this::known).toList()));
    if (timestamp == null) {
      return known.thenApply(now -> now.rows(one -> one.row()));
    }
    return known.thenCompose(
        now ->
            desk.pipelines()
                .sealedThroughApplied()
                .thenCompose(
                    ignored ->
                        desk.local(
                            () ->
                                new KnownAt(timestamp, now.accounts())
                                    .rows(one -> balancesAt(one, timestamp)))));
  }

  private AccountRow balancesAt(Known known, long timestamp) {
    AccountRow now = known.row();
    return now.timestamp() > timestamp
        ? null
        : AccountPages.withBalances(now, files.history().balancesAt(known.view(), timestamp));
  }

  CompletionStage<Optional<Page<TransferRow>>> transfers(
      long idHigh, long idLow, HistoryFilter filter) {
    CompletionStage<Optional<HistoryWalk.Found>> found =
        ofAccount(idHigh, idLow, known -> files.history().transfers(known.view(), filter));
    return found.thenCompose(
        page ->
            page.isEmpty()
                ? CompletableFuture.completedFuture(Optional.empty())
                : shown
                    .whole(page.get().steps())
                    .thenApply(
                        rows -> Optional.of(new Page<>(rows, HistoryPages.cursor(page.get())))));
  }

  CompletionStage<Optional<DebitRecords>> debits(
      long idHigh, long idLow, long fromTimestamp, int limit) {
    return ofAccount(
        idHigh, idLow, known -> files.history().debits(known.view(), fromTimestamp, limit));
  }

  CompletionStage<Optional<Page<BalanceRow>>> balances(
      long idHigh, long idLow, HistoryFilter filter) {
    return ofAccount(idHigh, idLow, known -> files.history().balances(known.view(), filter));
  }

  /** An account read on the apply thread. */
  private record Known(AccountView view, AccountRow row) {}

  /** Accounts read together; null for those that do not exist. */
  private record KnownAt(long timestamp, List<Known> accounts) {
    AccountsAt rows(OfAccount<AccountRow> read) {
      return new AccountsAt(
          timestamp,
          accounts.stream().map(known -> known == null ? null : read.read(known)).toList());
    }
  }

  /** A query about one account, run on a read thread. */
  private interface OfAccount<T> {
    T read(Known known);
  }

  /**
   * Finds the account after the barrier, waits until all its records are in the files, then reads
   * them.
   */
  private <T> CompletionStage<Optional<T>> ofAccount(long idHigh, long idLow, OfAccount<T> read) {
    CompletionStage<Known> known = desk.onApplyThread(() -> known(new Id(idHigh, idLow)));
    return known.thenCompose(
        account ->
            account == null
                ? CompletableFuture.completedFuture(Optional.empty())
                : desk.pipelines()
                    .sealedThroughApplied()
                    .thenCompose(
                        ignored -> desk.local(() -> Optional.ofNullable(read.read(account)))));
  }

  /** Apply thread: an account, or null. */
  private Known known(Id id) {
    int slot = ledger.accountSlot(id.high(), id.low());
    return slot == LedgerReads.ABSENT ? null : new Known(ledger.account(slot), pages.row(slot));
  }
}
