package io.tallystick.query;

import io.tallystick.ledger.AccountView;
import io.tallystick.ledger.LedgerReads;
import io.tallystick.ledger.StoredRecord;
import io.tallystick.protocol.Id;
import io.tallystick.settlement.HistoryFilter;
import io.tallystick.settlement.Views.AccountRow;
import io.tallystick.settlement.Views.Page;
import io.tallystick.settlement.Views.TransferAndEnd;
import io.tallystick.settlement.Views.TransferRow;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletionStage;
import java.util.function.Predicate;

/**
 * Reads thousands of transfers or accounts for one request. All of it runs on the scan thread, so
 * it neither delays single reads nor takes more than one core. The apply thread lends short slices,
 * except for accounts: batches between them would show half a chain.
 */
final class BulkQueries {
  private final ReadDesk desk;
  private final LedgerReads ledger;
  private final StoredFiles files;
  private final AccountPages pages;
  private final ShownRecords shown;

  /** The records of one id: none, the transfer, or a hold and its end. */
  private record Found(boolean exists, boolean hasEnded) {}

  BulkQueries(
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

  CompletionStage<List<Optional<AccountRow>>> accounts(List<Id> ids) {
    return desk.onScanThread(() -> ReadDesk.await(desk.pipelines().read(() -> rows(ids))));
  }

  /** Apply thread. */
  private List<Optional<AccountRow>> rows(List<Id> ids) {
    return ids.stream().map(id -> Optional.ofNullable(pages.row(id.high(), id.low()))).toList();
  }

  CompletionStage<List<Optional<TransferAndEnd>>> transfers(List<Id> ids) {
    return desk.onScanThread(
        () -> {
          // Batches are sealed during the search, so records from this number on are ignored.
          long end = ReadDesk.await(desk.pipelines().read(ledger::nextNumber));
          ReadDesk.await(desk.pipelines().sealedThroughApplied());
          List<HistoryWalk.Step> steps = new ArrayList<>();
          List<Found> found = ids.stream().map(id -> find(id, end, steps)).toList();
          Iterator<TransferRow> rows = shown.wholeNow(steps).iterator();
          return found.stream().map(one -> take(one, rows)).toList();
        });
  }

  private Found find(Id id, long end, List<HistoryWalk.Step> steps) {
    boolean exists = add(files.transfers().find(id.high(), id.low()), end, steps);
    boolean isHold = exists && StoredRecord.isHold(steps.get(steps.size() - 1).record(), 0);
    return new Found(
        exists, isHold && add(files.transfers().resolution(id.high(), id.low()), end, steps));
  }

  private boolean add(long number, long end, List<HistoryWalk.Step> steps) {
    return number != StoredRecord.NONE
        && number < end
        && steps.add(new HistoryWalk.Step(number, files.records().effective(number)));
  }

  private static Optional<TransferAndEnd> take(Found found, Iterator<TransferRow> rows) {
    return found.exists()
        ? Optional.of(new TransferAndEnd(rows.next(), found.hasEnded() ? rows.next() : null))
        : Optional.empty();
  }

  CompletionStage<List<Optional<Page<TransferRow>>>> latestTransfers(
      List<Id> ids, Predicate<AccountRow> visible, HistoryFilter filter, int rowsMax) {
    return desk.onScanThread(
        () -> {
          List<Optional<AccountView>> accounts = desk.inSlices(ids, id -> view(id, visible));
          ReadDesk.await(desk.pipelines().sealedThroughApplied());
          List<HistoryWalk.Step> steps = new ArrayList<>();
          List<Optional<HistoryWalk.Found>> found = new ArrayList<>();
          for (int at = 0; at < accounts.size() && steps.size() < rowsMax; at++) {
            found.add(accounts.get(at).map(account -> files.history().transfers(account, filter)));
            found.get(at).ifPresent(history -> steps.addAll(history.steps()));
          }
          Iterator<TransferRow> rows = shown.wholeNow(steps).iterator();
          return found.stream().map(one -> one.map(history -> page(history, rows))).toList();
        });
  }

  /** Apply thread. */
  private Optional<AccountView> view(Id id, Predicate<AccountRow> visible) {
    int slot = ledger.accountSlot(id.high(), id.low());
    return slot != LedgerReads.ABSENT && visible.test(pages.row(slot))
        ? Optional.of(ledger.account(slot))
        : Optional.empty();
  }

  private static Page<TransferRow> page(HistoryWalk.Found history, Iterator<TransferRow> rows) {
    return new Page<>(
        history.steps().stream().map(step -> rows.next()).toList(), HistoryPages.cursor(history));
  }
}
