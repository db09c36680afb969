package io.tallystick.toolkit.bulk;

import io.tallystick.base.TallystickException;
import io.tallystick.client.ApiClient;
import io.tallystick.client.KeyOwner;
import io.tallystick.client.LedgerClient;
import io.tallystick.client.RowResult;
import io.tallystick.client.Transfer;
import io.tallystick.client.TransferId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferFlags;
import io.tallystick.protocol.TransferResult;
import io.tallystick.tables.Column;
import io.tallystick.tables.Row;
import io.tallystick.tables.TableReader;
import io.tallystick.toolkit.bulk.HeldRows.Reason;
import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;

final class TransferRows implements RowKind<Transfer> {
  private static final String PENDING = TransferFlags.names(TransferFlags.PENDING).get(0);
  private static final Reason NOT_ENTERED =
      new Reason(
          "not_sent",
          "the row of this hold was rejected; its post or void was not sent and its id is still"
              + " free: correct the row of the hold and import again");

  private final LedgerClient ledger;
  private final Optional<String> scope;
  private final TransferColumns columns;
  private final Held held;
  private final NewAttempts attempts;

  /**
   * @param retryRefused whether to resend transfers that were refused for lack of funds
   */
  TransferRows(LedgerClient ledger, LedgerSource ledgers, Held held, boolean retryRefused) {
    boolean participant = ledger.api().asksForParticipant();
    this.scope = ledger.scope().or(new KeyOwner(ledger.api(), ledger.options())::ifNotNamed);
    this.ledger = ledger;
    this.columns = new TransferColumns(ledgers, held, participant, scope, this::isUsed);
    this.held = held;
    this.attempts = new NewAttempts(ledger.knownTransfers(), this::send, retryRefused);
  }

  /** A refusal counts, since a new attempt may have settled its row. */
  private boolean isUsed(TransferId id) {
    return ledger.knownTransfers().areUsed(List.of(id.text())).get(0);
  }

  @Override
  public List<Column> columns() {
    return columns.read();
  }

  @Override
  public Optional<TallystickException> skippedTerms(TableReader table) {
    return ApiColumns.refusal(table.summary(), ApiColumns.OF_TRANSFERS);
  }

  @Override
  public boolean linked(Row row) {
    return (columns.flags(row) & TransferFlags.LINKED) != 0;
  }

  @Override
  public Transfer read(Row row) {
    return columns.read(row);
  }

  @Override
  public String idColumn() {
    return TransferColumns.ID;
  }

  @Override
  public int textBytes(Transfer row) {
    return row.textBytes();
  }

  @Override
  public void survey(TableReader table) throws IOException {
    TransferSurvey.of(table, ledger, held);
  }

  @Override
  public void notEntered(SourceRow row) {
    if (row.text().contains(PENDING) && Id.isWellFormed(row.id())) {
      held.holds().hold(Id.parse(row.id(), Id.OPERATOR), NOT_ENTERED);
    }
  }

  @Override
  public List<Remark> remarks() {
    return columns.remarks();
  }

  @Override
  public List<RowResult> send(List<Transfer> rows) {
    MovedIds moved = new MovedIds(ledger);
    List<Transfer> here =
        scope
            .filter(own -> columns.hasUsedNames() && !own.equals(Id.OPERATOR))
            .map(own -> moved.underUsedNumbers(rows, own))
            .orElse(rows);
    List<RowResult> results = ledger.submitList(moved.ofTransfers(here, scope));
    if (results.get(0).isWaiting()) {
      throw ApiClient.waits();
    }
    return results;
  }

  @Override
  public List<RowResult> sendAgain(
      PendingRows<Transfer> list, List<RowResult> results, Map<Integer, String> sentAs) {
    return attempts.judge(list, new CutChains(this::send).judge(list, results), sentAs);
  }

  /** An export writes an expired hold as a void, which also matches a hold that expired here. */
  @Override
  public boolean isThere(Transfer row, RowResult result) {
    return RowKind.super.isThere(row, result)
        || (row.id().text().startsWith(ExportJob.EXPIRED)
            && result.result().equals(TransferResult.PENDING_TRANSFER_EXPIRED.wireName()));
  }
}
