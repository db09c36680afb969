package io.tallystick.cards.clearing;

import io.tallystick.base.Checks;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.file.Field;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.ledger.Answers;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.ChainOutcome;
import io.tallystick.cards.presentment.Decision;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.client.Attempts;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

/**
 * Sends the accepted records' transfers in full requests, several at once, and passes on the
 * results in order. Memory is limited by the number of requests in flight.
 */
final class ChainSender {
  private final Ledger ledger;
  private final TakenFile file;
  private final Results results;
  private final int bodiesInFlightMax;
  private final Ids ids = new Ids();
  private final Deque<Sent> inFlight = new ArrayDeque<>();
  private List<Decision> decisions = new ArrayList<>();
  private Map<Integer, Done> done = new HashMap<>();
  private Body body = new Body();

  /** Receives the result of each decision. */
  interface Results {
    /** For records that a later pass reports. */
    Results IGNORED =
        new Results() {
          @Override
          public void settledUntil(long timestampNs) {}

          @Override
          public void accepted(RecordTransfers chain, Posting principal, RowResult result) {}

          @Override
          public void matched(RecordTransfers chain, PresentmentNote note) {}

          @Override
          public void rejected(Rejection rejection) {}
        };

    /** The latest settlement time of the results that follow. */
    void settledUntil(long timestampNs);

    void accepted(RecordTransfers chain, Posting principal, RowResult result) throws IOException;

    /** Follows {@link #accepted} for a card whose balance is on the ledger. */
    void matched(RecordTransfers chain, PresentmentNote note) throws IOException;

    void rejected(Rejection rejection) throws IOException;
  }

  /**
   * The result of a chain that has been submitted.
   *
   * @param result of its principal
   * @param note null unless the card's balance is on the ledger
   */
  record Done(ChainOutcome outcome, Posting principal, RowResult result, PresentmentNote note) {}

  private record Sent(
      List<Decision> decisions,
      Map<Integer, Done> done,
      List<Posting> rows,
      CompletableFuture<List<RowResult>> answer) {}

  ChainSender(Ledger ledger, TakenFile file, int bodiesInFlightMax, Results results) {
    this.ledger = ledger;
    this.file = file;
    this.bodiesInFlightMax = bodiesInFlightMax;
    this.results = results;
  }

  /** Adds a decision. May wait for the oldest request. */
  void add(Decision decision) throws IOException {
    if (decision.isAccepted()) {
      List<Posting> chain = decision.chain().postings(file, ids, 0);
      if (!body.add(chain)) {
        send();
        body.add(chain);
      }
    } else if (decisions.size() >= Ledger.ROWS_MAX) {
      // Limits pending rejections, which fill no request.
      send();
    }
    decisions.add(decision);
  }

  /** Adds a record that only has to take its place among the results. */
  void add(Decision decision, Done result) throws IOException {
    if (decisions.size() >= Ledger.ROWS_MAX) {
      send();
    }
    done.put(decision.chain().presentment().line(), result);
    decisions.add(decision);
  }

  /** Sends the rest and waits for all responses. */
  void finish() throws IOException {
    send();
    while (!inFlight.isEmpty()) {
      takeOldest();
    }
  }

  private void send() throws IOException {
    while (inFlight.size() >= bodiesInFlightMax) {
      takeOldest();
    }
    List<Posting> rows = body.rows();
    inFlight.add(
        new Sent(
            decisions,
            done,
            rows,
            rows.isEmpty() ? CompletableFuture.completedFuture(List.of()) : ledger.submit(rows)));
    decisions = new ArrayList<>();
    body = new Body();
    done = new HashMap<>();
  }

  private void takeOldest() throws IOException {
    Sent sent = inFlight.remove();
    List<RowResult> answer = sent.answer().join();
    Checks.equal(answer.size(), sent.rows().size(), "results of a body");
    results.settledUntil(
        Stream.concat(answer.stream(), sent.done().values().stream().map(Done::result))
            .mapToLong(RowResult::timestampNs)
            .max()
            .orElse(0));
    int row = 0;
    for (Decision decision : sent.decisions()) {
      RecordTransfers chain = decision.chain();
      if (!decision.isAccepted()) {
        results.rejected(decision.rejection());
      } else if (sent.done().containsKey(chain.presentment().line())) {
        report(chain, sent.done().get(chain.presentment().line()));
      } else {
        report(chain, take(chain, sent.rows().get(row), answer.get(row), answer.get(row + 1)));
        row += RecordTransfers.LEGS;
      }
    }
  }

  private Done take(RecordTransfers chain, Posting principal, RowResult first, RowResult second) {
    ChainOutcome outcome = ChainOutcome.of(first, second);
    return outcome == ChainOutcome.NEXT_ATTEMPT
        ? Attempts.first(skipped -> sendAgain(chain, skipped + 1))
        : new Done(outcome, principal, first, null);
  }

  /** Empty if the ids of this attempt are used up, too. */
  private Optional<Done> sendAgain(RecordTransfers chain, int attempt) {
    List<Posting> rows = chain.postings(file, ids, attempt);
    List<RowResult> answer = ledger.submit(rows).join();
    return Optional.of(ChainOutcome.of(answer.get(0), answer.get(1)))
        .filter(outcome -> outcome != ChainOutcome.NEXT_ATTEMPT)
        .map(outcome -> new Done(outcome, rows.get(0), answer.get(0), null));
  }

  private void report(RecordTransfers chain, Done one) throws IOException {
    switch (one.outcome()) {
      case CLEARED -> {
        results.accepted(chain, one.principal(), one.result());
        if (one.note() != null) {
          results.matched(chain, one.note());
        }
      }
      case DUPLICATE -> results.rejected(duplicate(chain.presentment()));
      case ACCOUNT_CLOSED -> results.rejected(accountClosed(chain.presentment()));
      case ACCOUNT_FULL -> results.rejected(accountFull(chain.presentment()));
      case ACCOUNT_MISSING -> throw Answers.accountsMissing();
      case NEXT_ATTEMPT -> Checks.that(false, "attempts end with an outcome");
    }
  }

  static Rejection duplicate(Presentment record) {
    String why =
        record.reversal()
            ? "original already reversed"
            : "another record was cleared under this ARN";
    return Rejection.of(record, Field.ARN, "arn_duplicate", why);
  }

  static Rejection accountClosed(Presentment record) {
    return Rejection.of(record, Field.CARD, "account_closed", "an account of a member was closed");
  }

  static Rejection accountFull(Presentment record) {
    return Rejection.of(
        record, Field.CARD, "account_full", "an account of a member can take no more");
  }
}
