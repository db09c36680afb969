package io.tallystick.cards.clearing.booking;

import io.tallystick.base.Checks;
import io.tallystick.cards.scheme.file.Judged;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.LedgerWrites;
import io.tallystick.program.ledger.Posting;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Consumer;
import java.util.function.Predicate;

/**
 * Books groups of records, with the requests of several groups in flight. Not thread-safe.
 *
 * <p>The ledger applies requests that are in flight in any order. So a record waits while an
 * earlier group has one with the same key, its card or its sale. Those records, and the refused
 * ones, follow in further rounds once their group is the oldest.
 */
final class Pipeline {
  private final LedgerWrites ledger;
  private final int inFlightMax;
  private final Deque<Round> inFlight = new ArrayDeque<>();

  /** Consecutive records of a file. */
  interface Group {
    /** Whether any of its records has a key. */
    boolean has(String key);

    /** Reads what its open records require, and adds their chains, except those with busy keys. */
    void plan(Round round, Predicate<String> isBusy);

    /** Follows the results of each round. Returns whether every record is booked or rejected. */
    boolean conclude();

    List<Judged> results();
  }

  /** The chains of one request. */
  static final class Round {
    private final Group group;
    private final Body body = new Body();
    private final List<Chain> chains = new ArrayList<>();
    private CompletableFuture<List<RowResult>> response =
        CompletableFuture.completedFuture(List.of());

    private record Chain(int from, int to, Consumer<List<RowResult>> taker) {}

    private Round(Group group) {
      this.group = group;
    }

    /** Returns false if the request is full. Otherwise the chain's results will be passed on. */
    boolean add(List<Posting> chain, Consumer<List<RowResult>> taker) {
      int from = body.rows().size();
      return body.add(chain) && chains.add(new Chain(from, body.rows().size(), taker));
    }

    private void await() {
      List<RowResult> results = response.join();
      Checks.equal(results.size(), body.rows().size(), "results of a body");
      chains.forEach(chain -> chain.taker().accept(results.subList(chain.from(), chain.to())));
    }
  }

  Pipeline(LedgerWrites ledger, int inFlightMax) {
    this.ledger = ledger;
    this.inFlightMax = inFlightMax;
  }

  /** Begins a group. Returns the results of the oldest one if it had to wait for that. */
  List<Judged> add(Group group) {
    List<Judged> results = inFlight.size() < inFlightMax ? List.of() : finishOldest();
    inFlight.add(send(group, key -> inFlight.stream().anyMatch(round -> round.group.has(key))));
    return results;
  }

  /** Waits for all groups, and returns their results. */
  List<Judged> finish() {
    List<Judged> results = new ArrayList<>();
    while (!inFlight.isEmpty()) {
      results.addAll(finishOldest());
    }
    return results;
  }

  private List<Judged> finishOldest() {
    Round first = inFlight.remove();
    first.await();
    while (!first.group.conclude()) {
      send(first.group, key -> false).await();
    }
    return first.group.results();
  }

  private Round send(Group group, Predicate<String> isBusy) {
    Round round = new Round(group);
    group.plan(round, isBusy);
    if (!round.chains.isEmpty()) {
      round.response = ledger.submit(round.body.rows());
    }
    return round;
  }
}
