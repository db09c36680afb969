package io.tallystick.fx.formats.fix;

import io.tallystick.fx.trades.book.TradeMessage;
import io.tallystick.fx.trades.book.TradeView;
import io.tallystick.fx.trades.booking.Capture;
import io.tallystick.fx.trades.booking.RefusedReports;
import io.tallystick.fx.trades.desk.Desk;
import io.tallystick.fx.trades.error.TradeError;
import io.tallystick.fx.trades.event.SessionEvent;
import io.tallystick.fx.trades.history.SessionStatus;
import io.tallystick.fx.trades.load.DeskRules;
import io.tallystick.program.cli.Failures;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import quickfix.SessionID;

/**
 * Hands the work of all sessions to one thread, which owns a desk. The reports that are waiting are
 * captured and answered together, in one turn. Each session limits its own.
 */
final class DeskQueue implements AutoCloseable {
  private final Function<DeskRules, Desk> desks;
  private final BlockingQueue<Job> jobs = new LinkedBlockingQueue<>();
  private volatile DeskRules rules;
  private volatile boolean isClosed;
  private volatile Optional<Map<String, SessionStatus>> sessions = Optional.empty();

  interface Job {
    /** Has no effect on a job that is done. */
    void fail(RuntimeException cause);
  }

  /** A report that its session has received. After a failure its outcome is unknown. */
  interface Report extends Job {
    SessionID session();

    /** Empty for a drop copy that was refused as it was read. */
    Optional<TradeMessage> message();

    boolean isDropCopy();

    /** A report without a message changes no trade, so it can share a request with new trades. */
    default boolean isNew() {
      return message().map(TradeMessage::isNew).orElse(true);
    }

    /** Raises the tasks of a refused drop copy, or ends those that this report makes up for. */
    void updateTasks(Optional<Capture> capture, RefusedReports tasks);

    /** False once it is answered, or an earlier report of its session has failed. */
    boolean isAwaited();

    /** Called once the ledger has the report, in the order of its session. */
    void answer(Optional<Capture> capture);
  }

  private record Query(Predicate<TradeView> criteria, CompletableFuture<List<TradeView>> trades)
      implements Job {
    @Override
    public void fail(RuntimeException cause) {
      trades.completeExceptionally(cause);
    }
  }

  private record Recording(SessionEvent event, CompletableFuture<Void> done) implements Job {
    @Override
    public void fail(RuntimeException cause) {
      done.completeExceptionally(cause);
    }
  }

  /**
   * @param desks supplies the desk that works by some rules, at each turn
   */
  DeskQueue(DeskRules rules, Function<DeskRules, Desk> desks) {
    this.rules = rules;
    this.desks = desks;
  }

  /** The tables in force. */
  DeskRules rules() {
    return rules;
  }

  void use(DeskRules inForce) {
    rules = inForce;
  }

  /** Waits for the open trades and those of the latest closed value dates, in order of capture. */
  List<TradeView> trades(Predicate<TradeView> criteria) {
    Query query = new Query(criteria, new CompletableFuture<>());
    add(query);
    return query.trades.join();
  }

  /** Each session's status at the last turn, by label; empty before the first turn. */
  Optional<Map<String, SessionStatus>> sessions() {
    return sessions;
  }

  /** Completes once the ledger has the event. */
  CompletableFuture<Void> record(SessionEvent event) {
    Recording job = new Recording(event, new CompletableFuture<>());
    add(job);
    return job.done;
  }

  void add(Job job) {
    jobs.add(job);
    if (isClosed) {
      close();
    }
  }

  /**
   * Takes a turn. Called by one thread at a time.
   *
   * @param idle how long it waits for a job. Without one, it reads other desks' transfers, so that
   *     the next report does not have to
   * @return the number of reports of new trades
   */
  long serve(Duration idle) throws InterruptedException {
    List<Job> taken = new ArrayList<>();
    Optional.ofNullable(jobs.poll(idle.toMillis(), TimeUnit.MILLISECONDS)).ifPresent(taken::add);
    jobs.drainTo(taken);
    try {
      Desk desk = desks.apply(rules);
      List<Report> reports = only(Report.class, taken);
      capture(desk, byKind(reports));
      List<Query> queries = only(Query.class, taken);
      if (taken.isEmpty() || !queries.isEmpty()) {
        desk.refresh();
      }
      queries.forEach(
          one -> one.trades.complete(desk.book().trades().filter(one.criteria).toList()));
      for (Recording job : only(Recording.class, taken)) {
        desk.sessionTasks().write(job.event);
        job.done.complete(null);
      }
      sessions = Optional.of(desk.sessionTasks().open());
      return reports.stream().filter(Report::isNew).count();
    } catch (RuntimeException | Error e) {
      RuntimeException cause =
          e instanceof RuntimeException usual ? usual : new CompletionException(e);
      taken.forEach(job -> job.fail(cause));
      throw e;
    }
  }

  private static <T> List<T> only(Class<T> kind, List<Job> jobs) {
    return jobs.stream().filter(kind::isInstance).map(kind::cast).toList();
  }

  /**
   * Consecutive messages of one kind share their requests to the ledger. So all sessions' new
   * trades come first, then their changes, and so on. Each session keeps its own order.
   */
  private static List<Report> byKind(List<Report> reports) {
    Map<SessionID, Integer> runOf = new HashMap<>();
    SortedMap<Integer, List<Report>> runs = new TreeMap<>();
    for (Report report : reports) {
      int run = runOf.getOrDefault(report.session(), 0);
      // Runs with even numbers have the new trades.
      run += report.isNew() == (run % 2 == 0) ? 0 : 1;
      runOf.put(report.session(), run);
      runs.computeIfAbsent(run, any -> new ArrayList<>()).add(report);
    }
    return runs.values().stream().flatMap(List::stream).toList();
  }

  private static void capture(Desk desk, List<Report> reports) {
    List<Report> awaited = reports.stream().filter(Report::isAwaited).toList();
    try {
      Iterator<Capture> captures =
          desk.apply(awaited.stream().flatMap(report -> report.message().stream()).toList())
              .iterator();
      RefusedReports tasks = desk.refusedReports();
      for (Report report : awaited) {
        Optional<Capture> capture = report.message().map(any -> captures.next());
        report.updateTasks(capture, tasks);
        report.answer(capture);
      }
    } catch (RuntimeException e) {
      if (Failures.isOutage(e)) {
        throw e;
      }
      Map<SessionID, List<Report>> bySession =
          awaited.stream().collect(Collectors.groupingBy(Report::session));
      if (bySession.size() == 1) {
        awaited.forEach(report -> report.fail(e));
      } else {
        // One bank's report must not fail those of others. What was applied is now a repeat.
        bySession.values().forEach(own -> capture(desk, own));
      }
    }
  }

  /** Fails waiting and later jobs, so that their sessions can end. */
  @Override
  public void close() {
    isClosed = true;
    for (Job job = jobs.poll(); job != null; job = jobs.poll()) {
      job.fail(TradeError.STOPPING.error("the desk is stopping"));
    }
  }
}
