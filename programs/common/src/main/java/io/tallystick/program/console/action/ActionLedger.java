package io.tallystick.program.console.action;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.AccountDraft;
import io.tallystick.program.ledger.Codes;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;

/** The ledger of a console's action, whose transfers the tab signs. */
final class ActionLedger extends ForwardingLedger {
  private final Consumer<List<AccountDraft>> opening;
  private volatile boolean isWaiting;
  private volatile boolean hasChanged;

  /**
   * @param opening opens accounts with the server's own key. That moves nothing, and the tab signs
   *     only transfers
   */
  ActionLedger(Ledger ledger, Consumer<List<AccountDraft>> opening) {
    super(ledger);
    this.opening = opening;
  }

  @Override
  public void open(List<AccountDraft> accounts) {
    opening.accept(accounts);
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    // The tab signs one request at a time, so the action waits here.
    return CompletableFuture.supplyAsync(() -> take(rows), Runnable::run);
  }

  private List<RowResult> take(List<Posting> rows) {
    List<RowResult> results = super.submit(rows).join();
    if (results.stream().anyMatch(RowResult::isWaiting)) {
      isWaiting = true;
    }
    if (results.stream().anyMatch(RowResult::isCreated)
        && rows.get(0).code() != Codes.SNAPSHOT_ANCHOR) {
      hasChanged = true;
    }
    return results;
  }

  /** Whether a chain waits for a second person. */
  boolean isWaiting() {
    return isWaiting;
  }

  /** Whether it has booked more than the digest of a snapshot. */
  boolean hasChanged() {
    return hasChanged;
  }
}
