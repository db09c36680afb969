package io.tallystick.fx.trades.booking;

import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.fx.trades.event.trade.TradeRows;
import io.tallystick.fx.trades.history.History;
import io.tallystick.fx.trades.ledger.Code;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.protocol.TransferResult;
import java.util.ArrayList;
import java.util.List;

/** Submits independent chains of {@link TradeRows} in as few requests as possible. */
final class Chains {
  private final History history;
  private final TradeRows rows = new TradeRows();

  Chains(History history) {
    this.history = history;
  }

  /**
   * Result of a chain.
   *
   * @param row the decisive row: of a refused chain the one that broke it
   */
  record Answer(Posting row, RowResult result) {
    /** Whether an earlier refusal had burnt the id, so that the chain can be retried at once. */
    boolean wasBurnt() {
      return result.is(TransferResult.ID_ALREADY_FAILED);
    }

    boolean isOfUti() {
      return row.code() == Code.UTI;
    }
  }

  /** Makes rows whose ids are not known to be burnt. */
  TradeRows rows() {
    return rows;
  }

  /** Submits rows as one chain if a request holds them. Returns whether this call created them. */
  boolean create(List<Posting> rows) {
    return new Body().add(rows) && submit(List.of(Ops.chain(rows))).get(0).result().isCreated();
  }

  /** Returns one answer for each chain. If another desk was first, its transfers are read. */
  List<Answer> submit(List<List<Posting>> chains) {
    List<Answer> answers = new ArrayList<>(chains.size());
    for (Body body : Body.of(chains)) {
      List<RowResult> results = history.submit(body.rows());
      for (int from = 0; from < results.size(); ) {
        List<Posting> chain = chains.get(answers.size());
        ChainResult decisive = ChainResult.of(results.subList(from, from + chain.size()));
        answers.add(new Answer(chain.get(decisive.row()), decisive.result()));
        if (decisive.result().isBurnt()) {
          rows.renew(chain.get(decisive.row()));
        }
        from += chain.size();
      }
    }
    if (!answers.stream().allMatch(answer -> answer.result.isCreated())) {
      history.catchUp();
    }
    return answers;
  }
}
