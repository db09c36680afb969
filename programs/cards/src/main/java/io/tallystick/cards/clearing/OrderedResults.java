package io.tallystick.cards.clearing;

import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;

/** Restores the order of the file for records that clear out of turn. Not thread-safe. */
final class OrderedResults implements ChainSender.Results {
  private final ChainSender.Results next;
  private final List<Held> held = new ArrayList<>();
  private boolean isHolding;

  private interface Report {
    void run() throws IOException;
  }

  private record Held(int line, Report report) {}

  OrderedResults(ChainSender.Results next) {
    this.next = next;
  }

  /** Keeps all further results until {@link #release}. */
  void hold() {
    isHolding = true;
  }

  void release() throws IOException {
    // The sort is stable, so a record's mark still follows its result.
    held.sort(Comparator.comparingInt(Held::line));
    for (Held one : held) {
      one.report().run();
    }
    held.clear();
    isHolding = false;
  }

  private void pass(int line, Report report) throws IOException {
    if (isHolding) {
      held.add(new Held(line, report));
    } else {
      report.run();
    }
  }

  @Override
  public void settledUntil(long timestampNs) {
    next.settledUntil(timestampNs);
  }

  @Override
  public void accepted(RecordTransfers chain, Posting principal, RowResult result)
      throws IOException {
    pass(chain.presentment().line(), () -> next.accepted(chain, principal, result));
  }

  @Override
  public void matched(RecordTransfers chain, PresentmentNote note) throws IOException {
    pass(chain.presentment().line(), () -> next.matched(chain, note));
  }

  @Override
  public void rejected(Rejection rejection) throws IOException {
    pass(rejection.line(), () -> next.rejected(rejection));
  }
}
