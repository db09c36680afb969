package io.tallystick.queue.settle;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.Query;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import io.tallystick.queue.settle.chain.ChainAnswer;
import io.tallystick.queue.settle.chain.QueueAccounts;
import io.tallystick.queue.settle.chain.QueueCode;
import io.tallystick.queue.settle.chain.QueueIds;
import io.tallystick.queue.settle.choice.Choice;
import io.tallystick.queue.settle.choice.Parts;
import io.tallystick.queue.settle.event.RunCompleted;
import io.tallystick.queue.settle.payment.Entry;
import io.tallystick.queue.settle.payment.RunFigures;
import io.tallystick.queue.settle.payment.Step;
import java.time.Instant;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;

/** Settles payments of the whole queue together, including those that no bank could pay alone. */
public final class QueueRuns {
  /** Retries after concurrent changes of the queue. */
  private static final int LOOKS_MAX = 20;

  /**
   * Number of ended payments before the first open one from which a run without settlement is
   * recorded as well.
   */
  private static final int ENDED_MAX = 1_000;

  /** Most numbers tried for the record of a run. */
  private static final int NOTES_MAX = 1_000;

  private final Ledger ledger;
  private final Choice choice;
  private final Parts parts;
  private final InstantSource clock;
  private final QueueReads reads;
  private final Settler settler;
  private final QueueGate gate;
  private final QueueIds ids = new QueueIds();

  public QueueRuns(Ledger ledger, Choice choice, InstantSource clock) {
    this.ledger = ledger;
    this.choice = choice;
    this.parts = new Parts(choice, SettlementChain::fits);
    this.clock = clock;
    this.reads = new QueueReads(ledger);
    this.settler = new Settler(ledger);
    this.gate = new QueueGate(ledger);
  }

  /** Currencies with waiting payments. */
  public List<String> currencies() {
    return reads.book().currencies();
  }

  /**
   * Runs several currencies. A refusal in one does not stop the others; the first one is thrown at
   * the end.
   *
   * @param each receives the figures of each run
   */
  public void run(Collection<String> currencies, Consumer<RunFigures> each) {
    Optional<TallystickException> refusal = Optional.empty();
    for (String currency : currencies) {
      try {
        each.accept(run(currency));
      } catch (TallystickException e) {
        if (e.kind() != ErrorKind.UNPROCESSABLE) {
          throw e;
        }
        refusal = refusal.or(() -> Optional.of(e));
      }
    }
    if (refusal.isPresent()) {
      throw refusal.get();
    }
  }

  /** Settles as much as possible in one currency. */
  public RunFigures run(String currency) {
    List<Entry> settled = new ArrayList<>();
    Set<Id> closed = new HashSet<>();
    Book first = reads.book();
    List<Entry> due = due(first, currency);
    int looks = 1;
    while (settle(gate.passing(payable(due, closed)), currency, settled, closed)
        && looks++ < LOOKS_MAX) {
      due = due(reads.book(), currency);
    }
    List<Entry> waiting = Choice.without(due, settled);
    RunFigures figures = RunTotals.of(currency, settled, waiting, clock.instant());
    if (!settled.isEmpty() || first.endedFirst() > ENDED_MAX) {
      note(figures, first.firstOpenNs());
    }
    return figures;
  }

  /** Payments that may settle now. Expires those past their latest time. */
  private List<Entry> due(Book book, String currency) {
    Instant now = clock.instant();
    book.over(currency, now).forEach(entry -> settler.change(entry, Step.EXPIRE, "the queue"));
    return book.due(currency, now);
  }

  private static List<Entry> payable(List<Entry> due, Set<Id> closed) {
    return due.stream().filter(entry -> !closed.contains(entry.id())).toList();
  }

  /**
   * Settles in as many chains as required; returns whether concurrent changes call for another
   * round.
   */
  private boolean settle(List<Entry> due, String currency, List<Entry> settled, Set<Id> closed) {
    Map<String, Long> balances = reads.balances(due, currency);
    List<Entry> rest = choice.choose(due, balances);
    while (!rest.isEmpty()) {
      List<Entry> part = parts.next(rest, balances);
      if (part.isEmpty()) {
        return false;
      }
      ChainAnswer answer = settler.settle(part);
      if (answer.outcome() != ChainAnswer.Outcome.SETTLED) {
        if (answer.outcome() == ChainAnswer.Outcome.ACCOUNT_CLOSED) {
          Posting broken = answer.broken().orElseThrow();
          List<Id> touched = touched(broken, part);
          if (touched.isEmpty()) {
            throw Refusals.accountClosed(broken);
          }
          closed.addAll(touched);
        } else if (answer.outcome() == ChainAnswer.Outcome.ACCOUNT_FULL) {
          closed.addAll(using(answer.broken().orElseThrow().movement().credit(), due));
        }
        return true;
      }
      settled.addAll(part);
      rest = Choice.without(rest, part);
      balances = reads.balances(due, currency);
    }
    return false;
  }

  /** Payments blocked by a closed account of the refused row. */
  private static List<Id> touched(Posting broken, List<Entry> part) {
    Predicate<Entry> isTouched =
        broken.code() == QueueCode.PAID
            ? entry -> entry.id().equals(broken.data().data128())
            : entry -> isOf(broken.movement().credit(), entry.payer(), entry);
    return part.stream().filter(isTouched).map(Entry::id).toList();
  }

  /** Payments from or to an account. Both credit it, since a payer starts with an advance. */
  private static List<Id> using(String account, List<Entry> due) {
    return due.stream()
        .filter(one -> isOf(account, one.payer(), one) || isOf(account, one.payment().payee(), one))
        .map(Entry::id)
        .toList();
  }

  private static boolean isOf(String account, String bank, Entry entry) {
    return account.equals(QueueAccounts.paying(bank, entry.payment().currency()));
  }

  /** Records the figures and the entry time of the oldest waiting payment. */
  private void note(RunFigures figures, long firstOpenNs) {
    Id currency = ids.digest(figures.currency());
    int number =
        ledger
            .latest(Query.of(QueueCode.RUN).with(currency))
            .map(run -> run.data().data32())
            .orElse(0);
    RowResult result;
    int tries = 0;
    // If the number is taken or burnt, the next one is tried.
    do {
      number++;
      Posting posting = new RunCompleted(figures, number, firstOpenNs).posting(ids);
      result = ledger.submit(List.of(posting)).join().get(0);
    } while ((result.isTakenOtherwise() || result.is(TransferResult.ID_ALREADY_FAILED))
        && ++tries < NOTES_MAX);
    if (!result.isSettled()) {
      throw Refusals.of(result);
    }
  }
}
