package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.scheme.event.route.IssuerReported;
import io.tallystick.iso8583.MessageDraft;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

/**
 * The issuers' links to one acceptor, and the requests that wait for their answers. Thread-safe.
 */
public final class Issuers {
  /** An issuer may have as many waiting requests as remain free, so a slow one leaves room. */
  static final int WAITING_MAX = 8_192;

  private final RouterHost host;
  private final RouterSettings settings;
  private final Map<String, Issuer> byName = new ConcurrentSkipListMap<>();
  private final Map<Trace, CompletableFuture<Optional<IssuerAnswer>>> waiting =
      new ConcurrentHashMap<>();
  private final AtomicLong timeOuts = new AtomicLong();

  private static final class Issuer {
    final Map<IssuerFailure.Cause, Long> failures = new ConcurrentHashMap<>();
    final List<WatchedSession> sessions = new CopyOnWriteArrayList<>();
    final AtomicInteger turn = new AtomicInteger();
    final AtomicInteger waiting = new AtomicInteger();
    final IssuerFigures figures = new IssuerFigures();
    final IssuerHealth health = new IssuerHealth();

    List<WatchedSession> admitted() {
      return sessions.stream().filter(one -> one.session().isAdmitted()).toList();
    }

    /** The links that answer, beginning with another in each turn, and then the silent ones. */
    List<WatchedSession> preferred(int turn, Instant now) {
      List<WatchedSession> links = new ArrayList<>();
      List<WatchedSession> silent = new ArrayList<>();
      admitted().forEach(one -> (one.isAvoided(now) ? silent : links).add(one));
      Collections.rotate(links, turn);
      Collections.rotate(silent, turn);
      links.addAll(silent);
      return links;
    }
  }

  Issuers(RouterHost host, RouterSettings settings) {
    this.host = host;
    this.settings = settings;
  }

  private Issuer named(String issuer) {
    return byName.computeIfAbsent(issuer, any -> new Issuer());
  }

  public void signOn(String issuer, IssuerSession session) {
    signOff(issuer, session);
    named(issuer).sessions.add(new WatchedSession(session));
    health(issuer).alive();
  }

  public void signOff(String issuer, IssuerSession session) {
    named(issuer).sessions.removeIf(one -> one.session().equals(session));
  }

  public boolean isLinked(String issuer) {
    return !named(issuer).admitted().isEmpty();
  }

  /** Requests that no issuer has answered in time, since the start. */
  public long timeOuts() {
    return timeOuts.get();
  }

  IssuerHealth health(String issuer) {
    return named(issuer).health;
  }

  int waitingRequests(String issuer) {
    return named(issuer).waiting.get();
  }

  /** Why an issuer cannot take a further request. Call it once for each, since it admits probes. */
  Optional<IssuerFailure.Cause> obstacle(String issuer) {
    if (!host.hasSwitched(issuer)) {
      return Optional.of(IssuerFailure.Cause.NOT_SWITCHED);
    }
    if (!isLinked(issuer)) {
      return Optional.of(IssuerFailure.Cause.NO_LINK);
    }
    if (!health(issuer).admit(host.now())) {
      return Optional.of(IssuerFailure.Cause.SILENT);
    }
    return named(issuer).waiting.get() < WAITING_MAX - waiting.size()
        ? Optional.empty()
        : Optional.of(IssuerFailure.Cause.TOO_MANY_WAITING);
  }

  void failed(String issuer, IssuerFailure.Cause cause) {
    named(issuer).failures.merge(cause, 1L, Long::sum);
  }

  /** The totals since the last call. */
  public List<IssuerFailure> newFailures() {
    List<IssuerFailure> totals = new ArrayList<>();
    byName.forEach(
        (name, issuer) -> {
          for (IssuerFailure.Cause cause : IssuerFailure.Cause.values()) {
            Long count = issuer.failures.remove(cause);
            if (count != null) {
              totals.add(new IssuerFailure(name, cause, count));
            }
          }
        });
    return totals;
  }

  /**
   * Sends an owed message, and erases it. Turn 0 prefers a link that answers; later turns try all.
   */
  boolean send(String issuer, MessageDraft message, int turn) {
    List<WatchedSession> links = named(issuer).preferred(0, host.now());
    Collections.rotate(links, turn);
    return offer(links, message).isPresent();
  }

  /** Returns the first link that takes a message, which is then erased. */
  private static Optional<WatchedSession> offer(List<WatchedSession> links, MessageDraft message) {
    try {
      for (WatchedSession link : links) {
        if (link.session().send(message)) {
          return Optional.of(link);
        }
      }
      return Optional.empty();
    } finally {
      message.erase();
    }
  }

  /**
   * Sends a request. The result is empty after the time-out, and no sooner even if no link took the
   * request, since another acceptor may be getting the answer.
   */
  CompletableFuture<Optional<IssuerAnswer>> ask(Trace trace, MessageDraft request) {
    Issuer issuer = named(trace.issuer());
    CompletableFuture<Optional<IssuerAnswer>> answer = new CompletableFuture<>();
    Instant sent = host.now();
    long signsOfLife = issuer.health.signsOfLife();
    issuer.waiting.incrementAndGet();
    waiting.put(trace, answer);
    Runnable cancelTimer =
        host.after(settings.issuerTimeOut(), () -> answer.complete(Optional.empty()));
    CompletableFuture<Optional<IssuerAnswer>> counted =
        answer.thenApply(
            result -> {
              cancelTimer.run();
              waiting.remove(trace, answer);
              issuer.waiting.decrementAndGet();
              if (result.isPresent()) {
                Duration took = Duration.between(sent, host.now());
                issuer.health.answered(took, settings.issuerTimeOut());
                issuer.figures.answered(took, result.get().isDecline());
              } else {
                issuer.health.timedOut(signsOfLife);
                issuer.figures.timedOut();
                timeOuts.incrementAndGet();
                failed(trace.issuer(), IssuerFailure.Cause.TIME_OUT);
              }
              return result;
            });
    Optional<WatchedSession> link =
        offer(issuer.preferred(issuer.turn.getAndIncrement(), sent), request);
    link.ifPresent(one -> one.asked(sent, settings.issuerTimeOut()));
    return counted.thenApply(
        result -> {
          if (result.isPresent()) {
            link.ifPresent(WatchedSession::answered);
          }
          return result;
        });
  }

  /** Returns whether a request was waiting for the answer. */
  boolean answered(Trace trace, IssuerAnswer answer) {
    CompletableFuture<Optional<IssuerAnswer>> request = waiting.get(trace);
    return request != null && request.complete(Optional.of(answer));
  }

  List<IssuerReported> dueReports(Instant now) {
    Set<String> routed = host.routedIssuers();
    routed.forEach(this::named);
    List<IssuerReported> reports = new ArrayList<>();
    byName.forEach(
        (name, issuer) ->
            issuer
                .figures
                .reportIfDue(name, settings, issuer.admitted().size(), now)
                .filter(
                    report ->
                        routed.contains(name)
                            || report.links() + report.answers() + report.timeOuts() > 0)
                .ifPresent(reports::add));
    return reports;
  }
}
