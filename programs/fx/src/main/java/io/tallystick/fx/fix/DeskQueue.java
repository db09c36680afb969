package io.tallystick.fx.fix;

import io.tallystick.base.ErrorKind;
import io.tallystick.base.TallystickException;
import io.tallystick.fx.desk.Desk;
import io.tallystick.fx.desk.DeskRules;
import io.tallystick.fx.ledger.TableVersions;
import io.tallystick.fx.trade.Action;
import io.tallystick.fx.trade.TradeMessage;
import io.tallystick.fx.trade.TradeView;
import io.tallystick.fx.trade.booking.Capture;
import io.tallystick.program.cli.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;

/**
 * Hands the work of all sessions to one thread, which owns a desk. Reports that are waiting are
 * captured together. A session blocks until its work is done, so the queue holds at most one job of
 * each.
 */
final class DeskQueue implements SharedDesk, AutoCloseable {
  /**
   * An idle desk reads other desks' transfers this often, so that the next report does not have to.
   */
  private static final Duration IDLE = Duration.ofMillis(200);

  private final Function<DeskRules, Desk> open;
  private final BlockingQueue<Job> jobs = new LinkedBlockingQueue<>();
  private volatile DeskRules rules;
  private volatile boolean isClosed;
  private TableVersions openedWith;
  private Desk desk;

  /** Messages to apply, or with none, criteria of trades to list. */
  private record Job(
      List<TradeMessage> messages,
      Predicate<TradeView> criteria,
      CompletableFuture<List<Capture>> captures,
      CompletableFuture<List<TradeView>> trades) {
    Job(List<TradeMessage> messages, Predicate<TradeView> criteria) {
      this(messages, criteria, new CompletableFuture<>(), new CompletableFuture<>());
    }

    /** Has no effect on a job that is done. */
    void fail(Throwable cause) {
      captures.completeExceptionally(cause);
      trades.completeExceptionally(cause);
    }
  }

  DeskQueue(DeskRules rules, Function<DeskRules, Desk> open) {
    this.rules = rules;
    this.open = open;
  }

  @Override
  public DeskRules rules() {
    return rules;
  }

  void use(DeskRules inForce) {
    rules = inForce;
  }

  @Override
  public List<Capture> apply(List<TradeMessage> messages) {
    return submit(messages).join();
  }

  /** Queues messages for the next {@link #serve}. */
  CompletableFuture<List<Capture>> submit(List<TradeMessage> messages) {
    return add(new Job(messages, null)).captures;
  }

  @Override
  public List<TradeView> trades(Predicate<TradeView> criteria) {
    return add(new Job(List.of(), criteria)).trades.join();
  }

  private Job add(Job job) {
    jobs.add(job);
    if (isClosed) {
      close();
    }
    return job;
  }

  /**
   * Does the jobs that are waiting, after waiting briefly for one. Called by one thread at a time.
   */
  void serve() throws InterruptedException {
    List<Job> taken = new ArrayList<>();
    Optional.ofNullable(jobs.poll(IDLE.toMillis(), TimeUnit.MILLISECONDS)).ifPresent(taken::add);
    jobs.drainTo(taken);
    try {
      DeskRules inForce = rules;
      if (!inForce.versions().equals(openedWith)) {
        desk = open.apply(inForce);
        openedWith = inForce.versions();
      }
      // Sessions are independent, and consecutive messages of one kind share their requests to the
      // ledger.
      applyTogether(
          taken.stream()
              .filter(job -> !job.messages.isEmpty())
              .sorted(Comparator.comparing(job -> job.messages.get(0).action() != Action.NEW))
              .toList());
      List<Job> queries = taken.stream().filter(job -> job.messages.isEmpty()).toList();
      if (taken.isEmpty() || !queries.isEmpty()) {
        desk.refresh();
      }
      queries.forEach(
          job -> job.trades.complete(desk.book().trades().filter(job.criteria).toList()));
    } catch (RuntimeException | Error e) {
      taken.forEach(job -> job.fail(e));
      throw e;
    }
  }

  private void applyTogether(List<Job> together) {
    try {
      List<Capture> captures =
          desk.apply(together.stream().flatMap(job -> job.messages.stream()).toList());
      int from = 0;
      for (Job job : together) {
        job.captures.complete(captures.subList(from, from + job.messages.size()));
        from += job.messages.size();
      }
    } catch (RuntimeException e) {
      if (Failures.isOutage(e)) {
        throw e;
      }
      if (together.size() == 1) {
        together.get(0).fail(e);
      } else {
        // One bank's report must not fail those of others. What was applied is now a repeat.
        together.forEach(job -> applyTogether(List.of(job)));
      }
    }
  }

  /** Fails waiting and later jobs, so that their sessions can end. */
  @Override
  public void close() {
    isClosed = true;
    for (Job job = jobs.poll(); job != null; job = jobs.poll()) {
      job.fail(TallystickException.of(ErrorKind.UNAVAILABLE, "stopping", "the desk is stopping"));
    }
  }
}
