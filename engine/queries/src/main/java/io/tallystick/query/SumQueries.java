package io.tallystick.query;

import io.tallystick.base.Checks;
import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.SumFilter;
import io.tallystick.settlement.SumGrouping;
import io.tallystick.settlement.SumRow;
import io.tallystick.settlement.TransferFilter;
import io.tallystick.settlement.Views.Page;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/** Sums of posted transfers: of one account along its history, otherwise by a scan. */
final class SumQueries {
  private final ReadDesk desk;
  private final LedgerReads ledger;
  private final StoredFiles files;
  private final AccountPages accounts;
  private final ShownRecords shown;

  SumQueries(
      ReadDesk desk,
      LedgerReads ledger,
      StoredFiles files,
      AccountPages accounts,
      ShownRecords shown) {
    this.desk = desk;
    this.ledger = ledger;
    this.files = files;
    this.accounts = accounts;
    this.shown = shown;
  }

  CompletionStage<Page<SumRow>> page(SumFilter filter) {
    SumTable table = new SumTable(filter.grouping(), filter.zone());
    CompletionStage<String> cursor =
        filter.account() == null
            ? desk.onScanThread(
                () -> files.transferPages().scan(filter.transfers(), shown::owned, table))
            : desk.onApplyThread(() -> view(filter.account()))
                .thenCompose(account -> desk.onScanThread(() -> walk(account, filter, table)));
    return cursor.thenCompose(
        next -> rows(filter.grouping(), table).thenApply(rows -> new Page<>(rows, next)));
  }

  /** Apply thread. */
  private AccountView view(Id account) {
    int slot = ledger.accountSlot(account.high(), account.low());
    Checks.that(slot != LedgerReads.ABSENT, "the caller has seen the account");
    return ledger.account(slot);
  }

  private String walk(AccountView account, SumFilter filter, SumTable table) {
    TransferFilter transfers = filter.transfers();
    TransferMatch match = new TransferMatch(transfers, new RecordKeys(files.store()));
    HistoryFilter history =
        new HistoryFilter(
            transfers.fromTimestamp(),
            transfers.toTimestamp(),
            filter.debits(),
            filter.credits(),
            transfers.cursor(),
            transfers.limit());
    return files
        .history()
        .scan(
            account,
            history,
            (number, bytes, at) ->
                !match.inColumns(bytes, at)
                    || !match.beyondColumns(number, bytes, at)
                    || table.take(number, bytes, at));
  }

  private CompletionStage<List<SumRow>> rows(SumGrouping grouping, SumTable table) {
    List<SumTable.Group> groups = table.groups();
    if (!grouping.isByAccount()) {
      return CompletableFuture.completedStage(
          groups.stream().map(group -> table.row(group, null)).toList());
    }
    return desk.pipelines()
        .read(
            () ->
                groups.stream()
                    .map(group -> table.row(group, accounts.row(group.high(), group.low())))
                    .toList());
  }
}
