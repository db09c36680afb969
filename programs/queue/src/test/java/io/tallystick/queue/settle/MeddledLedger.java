package io.tallystick.queue.settle;

import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.ForwardingLedger;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** A ledger on which another process acts just before one of this program's bodies arrives. */
final class MeddledLedger extends ForwardingLedger {
  private final Runnable meddling;
  private int bodiesBefore;

  MeddledLedger(Ledger ledger, int bodiesBefore, Runnable meddling) {
    super(ledger);
    this.bodiesBefore = bodiesBefore;
    this.meddling = meddling;
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> rows) {
    if (bodiesBefore-- == 0) {
      meddling.run();
    }
    return super.submit(rows);
  }
}
