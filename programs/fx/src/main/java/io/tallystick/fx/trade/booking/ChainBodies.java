package io.tallystick.fx.trade.booking;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.history.History;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;

/** Submits independent chains in as few requests as possible. */
final class ChainBodies {
  private final History history;

  ChainBodies(History history) {
    this.history = history;
  }

  /**
   * Result of a chain.
   *
   * @param row the decisive row: of a refused chain the one that broke it
   */
  record Answer(Posting row, RowResult result) {}

  /** Submits the chains and returns one answer for each. */
  List<Answer> submit(List<List<Posting>> chains) {
    List<Answer> answers = new ArrayList<>(chains.size());
    Iterator<List<Posting>> next = chains.iterator();
    for (Body body : Body.of(chains)) {
      List<RowResult> results = history.submit(body.rows());
      int from = 0;
      while (from < results.size()) {
        List<Posting> chain = next.next();
        List<RowResult> ofChain = results.subList(from, from + chain.size());
        RowResult result = ChainResult.of(ofChain).result();
        answers.add(new Answer(chain.get(ofChain.indexOf(result)), result));
        from += chain.size();
      }
    }
    return answers;
  }
}
