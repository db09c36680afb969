package io.tallystick.cards.clearing;

import io.tallystick.cards.card.CardHistories;
import io.tallystick.cards.card.CardHistory;
import io.tallystick.cards.card.KeptCards;
import io.tallystick.cards.card.PresentmentNote;
import io.tallystick.cards.card.RecordRows;
import io.tallystick.cards.file.Presentment;
import io.tallystick.cards.file.Rejection;
import io.tallystick.cards.ledger.Answers;
import io.tallystick.cards.ledger.Ids;
import io.tallystick.cards.presentment.ChainOutcome;
import io.tallystick.cards.presentment.Clearing;
import io.tallystick.cards.presentment.Decision;
import io.tallystick.cards.presentment.RecordTransfers;
import io.tallystick.cards.presentment.TakenFile;
import io.tallystick.cards.refund.RefundMarks;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Body;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Lookup;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.HashMap;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Function;
import java.util.stream.Collectors;

/**
 * Clears the records of cards whose balances are on the ledger, and passes all decisions on to a
 * {@link ChainSender} in their order. It works on a few thousand records at a time, in rounds.
 *
 * <p>It also decides the sales that clear only {@linkplain Clearing#unlessApproved with an
 * approval}. Holds change, so either their chain or their rejection takes the id of their line, and
 * every run of the file has the same result.
 */
final class CardClearing {
  private static final int TOGETHER_MAX = 4_096;

  private final Ledger ledger;
  private final TakenFile file;
  private final Clearing clearing;
  private final KeptCards kept;
  private final RefundMarks marks;
  private final ChainSender next;
  private final CardHistories histories;
  private final Ids ids = new Ids();
  private final List<Decision> decisions = new ArrayList<>();

  /** By line. */
  private final Map<Integer, ChainSender.Done> done = new HashMap<>();

  /** By line. */
  private final Map<Integer, Rejection> rejected = new HashMap<>();

  private final ReadAhead<Group> ahead = new ReadAhead<>();

  /** The tokens of the group that cleared last. */
  private Set<String> lastCards = Set.of();

  /** Consecutive records, and the queues of their cards. */
  private record Group(List<Decision> decisions, List<CardQueue> queues) {}

  CardClearing(Ledger ledger, TakenFile file, Clearing clearing, KeptCards kept, ChainSender next) {
    this.ledger = ledger;
    this.file = file;
    this.clearing = clearing;
    this.kept = kept;
    this.marks = new RefundMarks(file);
    this.next = next;
    this.histories = new CardHistories(ledger);
  }

  void add(Decision decision) throws IOException {
    if (decisions.isEmpty() && ahead.isIdle() && !mayNeedCard(decision)) {
      next.add(decision);
      return;
    }
    decisions.add(decision);
    if (decisions.size() == TOGETHER_MAX) {
      List<Decision> full = List.copyOf(decisions);
      decisions.clear();
      Optional<Group> previous = ahead.exchange(() -> read(full));
      if (previous.isPresent()) {
        clear(previous.get());
      }
    }
  }

  /** Clears the rest and waits for all responses. */
  void finish() throws IOException {
    Optional<Group> previous = ahead.take();
    if (previous.isPresent()) {
      clear(previous.get());
    }
    lastCards = Set.of();
    clear(read(List.copyOf(decisions)));
    decisions.clear();
    next.finish();
  }

  private boolean mayNeedCard(Decision decision) {
    return decision.isAccepted()
        && (kept.hasIssuer(decision.chain().issuer())
            || clearing.unlessApproved(decision.chain()).isPresent());
  }

  /** Runs on any thread. */
  private Group read(List<Decision> records) {
    List<CardQueue> queues =
        queues(records.stream().filter(Decision::isAccepted).map(Decision::chain).toList());
    readHistories(queues);
    return new Group(records, queues);
  }

  private void clear(Group group) throws IOException {
    List<CardQueue> queues = new ArrayList<>(group.queues());
    // The previous group changed these cards while their histories were being read.
    queues.stream().filter(queue -> lastCards.contains(queue.token())).forEach(CardQueue::forget);
    lastCards = queues.stream().map(CardQueue::token).collect(Collectors.toSet());
    long nowNs = queues.isEmpty() ? 0 : ledger.newestNs();
    while (!queues.isEmpty()) {
      readHistories(queues);
      submit(queues.stream().flatMap(queue -> queue.plan(nowNs, ids).stream()).toList());
      queues.removeIf(CardQueue::isEmpty);
    }
    for (Decision decision : group.decisions()) {
      int line =
          decision.isAccepted()
              ? decision.chain().presentment().line()
              : decision.rejection().line();
      if (done.containsKey(line)) {
        next.add(decision, done.get(line));
      } else {
        next.add(rejected.containsKey(line) ? Decision.of(rejected.get(line)) : decision);
      }
    }
    done.clear();
    rejected.clear();
  }

  private void readHistories(List<CardQueue> all) {
    List<CardQueue> queues = all.stream().filter(CardQueue::needsHistory).toList();
    Iterator<CardHistory> found =
        histories.read(queues.stream().map(queue -> queue.wanted(file)).toList()).iterator();
    queues.forEach(queue -> queue.use(found.next()));
  }

  private List<CardQueue> queues(List<RecordTransfers> records) {
    Map<String, CardQueue> queues = new LinkedHashMap<>();
    Map<Integer, CardQueue.Waiting> byLine = new TreeMap<>();
    kept.waiting(records)
        .forEach(
            one ->
                byLine.put(
                    one.transfers().presentment().line(),
                    new CardQueue.Waiting(one.transfers(), one.accounts())));
    for (RecordTransfers record : records) {
      Optional<Rejection> rejection = clearing.unlessApproved(record);
      if (rejection.isPresent()) {
        byLine.computeIfAbsent(
                    record.presentment().line(), any -> new CardQueue.Waiting(record, null))
                .unlessApproved =
            rejection;
      }
    }
    for (CardQueue.Waiting one : byLine.values()) {
      String token = one.accounts == null ? one.record().card().token() : one.accounts.token();
      queues.computeIfAbsent(token, CardQueue::new).add(one);
    }
    return new ArrayList<>(queues.values());
  }

  private void submit(List<CardQueue.Planned> round) {
    List<List<Posting>> chains = round.stream().map(this::chain).toList();
    List<RowResult> results = new ArrayList<>();
    Body.of(chains).forEach(body -> results.addAll(ledger.submit(body.rows()).join()));
    Deque<CardQueue.Planned> refused = new ArrayDeque<>();
    List<Presentment> repeated = new ArrayList<>();
    List<CardQueue.Waiting> decidedBefore = new ArrayList<>();
    int from = 0;
    for (int at = 0; at < round.size(); at++) {
      List<RowResult> own = results.subList(from, from + chains.get(at).size());
      from += own.size();
      CardQueue.Planned planned = round.get(at);
      Presentment record = planned.waiting().record();
      RowResult last = own.get(own.size() - 1);
      if (planned.waiting().unlessApproved.isPresent() && last.is(TransferResult.EXISTS)) {
        decidedBefore.add(planned.waiting());
        refused.push(planned);
      } else if (planned.rejection().isPresent()) {
        Answers.allSettled(own);
        rejected.put(record.line(), planned.rejection().get());
      } else if (!take(planned, chains.get(at), own)) {
        refused.push(planned);
      } else if (own.get(0).is(TransferResult.EXISTS)) {
        repeated.add(record);
      }
    }
    readDecisions(decidedBefore);
    refused.removeIf(planned -> rejected.containsKey(planned.waiting().record().line()));
    refused.forEach(planned -> planned.queue().retry(planned.waiting()));
    readNotes(repeated);
  }

  /** Takes the results that another run of the file has stored under the ids of these lines. */
  private void readDecisions(List<CardQueue.Waiting> records) {
    Iterator<Lookup> found =
        ledger
            .findAll(records.stream().map(one -> marks.lineId(one.record().line())).toList())
            .iterator();
    for (CardQueue.Waiting one : records) {
      Settled line = found.next().transfer().orElseThrow();
      if (line.note().isEmpty()) {
        one.unlessApproved = Optional.empty();
      } else {
        rejected.put(one.record().line(), RefundMarks.rejection(one.record(), line));
      }
    }
  }

  private List<Posting> chain(CardQueue.Planned planned) {
    if (planned.rejection().isPresent()) {
      return List.of(marks.of(planned.rejection().get()));
    }
    CardQueue.Waiting record = planned.waiting();
    List<Posting> rows = new ArrayList<>(record.transfers.postings(file, ids, record.attempt));
    rows.addAll(planned.onCard().rows());
    if (record.unlessApproved.isPresent()) {
      rows.add(RefundMarks.mark(marks.lineId(record.record().line())));
    }
    return Ops.chain(rows);
  }

  /** Returns false if the record needs another chain. */
  private boolean take(CardQueue.Planned planned, List<Posting> chain, List<RowResult> results) {
    RowResult decisive = ChainResult.of(results).result();
    int row = results.indexOf(decisive);
    if (row >= RecordTransfers.LEGS) {
      planned.queue().refused(planned, chain.get(row), decisive);
      return false;
    }
    ChainOutcome outcome = ChainOutcome.of(results.get(0), results.get(1));
    if (outcome == ChainOutcome.NEXT_ATTEMPT) {
      planned.waiting().attempt++;
      return false;
    }
    if (decisive.isCreated()) {
      planned.queue().settled(planned.onCard());
    }
    done.put(
        planned.waiting().record().line(),
        new ChainSender.Done(outcome, chain.get(0), results.get(0), planned.onCard().note()));
    return true;
  }

  /** A record that cleared before keeps the mark that it got then. */
  private void readNotes(List<Presentment> repeated) {
    List<Presentment> withoutRows = readNotes(repeated, record -> RecordRows.id(record, ids));
    readNotes(withoutRows, record -> RecordRows.unbookedId(record, ids))
        .forEach(record -> setNote(record, PresentmentNote.unmatched(record)));
  }

  /** Returns the records that have no note under the id. */
  private List<Presentment> readNotes(List<Presentment> records, Function<Presentment, Id> id) {
    Iterator<Lookup> stored = ledger.findAll(records.stream().map(id).toList()).iterator();
    List<Presentment> missing = new ArrayList<>();
    for (Presentment record : records) {
      stored
          .next()
          .transfer()
          .flatMap(PresentmentNote::of)
          .ifPresentOrElse(note -> setNote(record, note), () -> missing.add(record));
    }
    return missing;
  }

  private void setNote(Presentment record, PresentmentNote note) {
    ChainSender.Done before = done.get(record.line());
    done.put(
        record.line(),
        new ChainSender.Done(before.outcome(), before.principal(), before.result(), note));
  }
}
