package io.tallystick.cards.authorisation.routed;

import io.tallystick.cards.authorisation.Decider;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.iso8583.Elements;
import io.tallystick.iso8583.Management;
import io.tallystick.iso8583.ReceivedMessage;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.time.Instant;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * The routing of one acceptor. Its driver has four duties:
 *
 * <ol>
 *   <li>Sign issuers' links on and off at {@link #issuers}.
 *   <li>Run a {@link #decider} for each acquirer's message.
 *   <li>Pass issuers' responses to {@link #answered}.
 *   <li>Call {@link #poll} a few times a second, on one thread. All else is thread-safe.
 * </ol>
 */
@SuppressWarnings("FutureReturnValueIgnored") // A lost mark is written again, or only informs.
public final class Router {
  /** How long a card number is kept for a late approval. */
  private static final Duration NUMBERS_KEPT = Duration.ofMinutes(10);

  private static final Duration TIDY_EVERY = Duration.ofMinutes(1);

  private final Ledger ledger;
  private final RouterHost host;
  private final RouterSettings settings;
  private final Issuers issuers;
  private final FolderWatch folder;
  private final NumberMemory numbers;
  private final Deliveries deliveries;
  private final Searches searches;
  private final LateApprovals lateApprovals;
  private final UndecidedRequests undecided;
  private Instant tidied = Instant.EPOCH;
  private Instant polled = Instant.EPOCH;
  private CompletableFuture<Void> folderWork = CompletableFuture.completedFuture(null);

  /**
   * @param ledger used only by {@link #poll}
   */
  public Router(Ledger ledger, RouterHost host, RouterSettings settings) {
    this.ledger = ledger;
    this.host = host;
    this.settings = settings;
    this.issuers = new Issuers(host, settings);
    this.folder = new FolderWatch(ledger, host, settings);
    this.numbers = new NumberMemory(host, settings);
    this.deliveries = new Deliveries(ledger, host, settings, issuers, numbers, this::mark);
    this.searches = new Searches(host);
    this.lateApprovals = new LateApprovals(host, this::newWriter);
    this.undecided =
        new UndecidedRequests(ledger, host, settings.abandonedAfter(), this::newWriter);
  }

  public Issuers issuers() {
    return issuers;
  }

  /**
   * @param unrouted takes over if the range is no longer routed, and the message continues nothing
   */
  public Decider decider(Payload payload, Decider unrouted) {
    return new RoutedDecider(this, payload, unrouted);
  }

  /**
   * Takes a response, and keeps no reference to it.
   *
   * @param senders the issuers for which its link speaks
   */
  public void answered(Set<String> senders, ReceivedMessage response) {
    if (response.number(Elements.NETWORK_ID) <= 0) {
      return;
    }
    // Some hosts answer a repeat with a type that ends in 1.
    int type = response.type() / 10 * 10 - Management.TO_RESPONSE;
    List<Trace> traces = senders.stream().map(issuer -> Trace.of(issuer, response)).toList();
    List<Trace> candidates = traces.stream().flatMap(one -> one.candidates().stream()).toList();
    if (type != IssuerMessages.REQUEST) {
      candidates.forEach(
          trace -> deliveries.answered(trace, type, response.text(Elements.RESPONSE_CODE)));
      return;
    }
    IssuerAnswer answer = new IssuerAnswer(response);
    for (Trace trace : candidates) {
      if (issuers.answered(trace, answer)) {
        return;
      }
    }
    if (!answer.isDecline()) {
      traces.forEach(lateApprovals::add);
    }
  }

  /**
   * Times out, delivers, reports and erases what is due. Blocks; after a failure, call it again.
   *
   * @param folderThread runs all that can block on the shared folder, one task at a time
   */
  public void poll(Executor folderThread) {
    Instant now = host.now();
    numbers.flush();
    // In this order, a request that times out in between is on one of the two lists.
    undecided.poll();
    issuers.dueReports(now).forEach(report -> mark(report.posting(now)));
    deliveries.poll();
    if (now.isAfter(polled.plus(TIDY_EVERY)) || now.isBefore(tidied)) {
      // After an outage, withdrawals and late approvals have yet to record what they owe.
      tidied = now;
    }
    polled = now;
    if (folderWork.isDone()) {
      Optional<Runnable> tidying = dueTidying(now);
      folderWork =
          CompletableFuture.runAsync(
                  () -> {
                    folder.poll(now);
                    deliveries.fetchNumbers(folder);
                    tidying.ifPresent(Runnable::run);
                  },
                  folderThread)
              .whenComplete(
                  (done, thrown) -> {
                    if (thrown != null) {
                      host.failure(thrown);
                    }
                  });
    }
  }

  private Optional<Runnable> dueTidying(Instant now) {
    if (now.isBefore(tidied.plus(TIDY_EVERY))) {
      return Optional.empty();
    }
    tidied = now;
    undecided.nextCheckpoint().ifPresent(checkpoint -> mark(checkpoint.posting()));
    Set<String> needed =
        Stream.concat(undecided.tokens(), deliveries.tokens()).collect(Collectors.toSet());
    return Optional.of(
        () -> {
          settings.numbers().erase(now.minus(NUMBERS_KEPT), needed);
          if (ledger.snapshotFolder().isPresent()) {
            // Snapshots may be on the same file server, so a second reader renews this one.
            OwedMessages.of(ledger).catchUp();
          }
        });
  }

  /** False while the folder of card numbers has vanished, as of the last poll. */
  public boolean isFolderAvailable() {
    return folder.isAvailable();
  }

  /** By issuer, as of the last poll. */
  public Map<String, OwedMessages.Backlog> backlogs() {
    return deliveries.backlogs();
  }

  private void mark(Posting row) {
    host.submit(List.of(row))
        .whenComplete(
            (results, thrown) -> {
              if (thrown != null) {
                host.failure(thrown);
              }
            });
  }

  StepWriter newWriter() {
    return newWriter(() -> false);
  }

  StepWriter newWriter(BooleanSupplier isLate) {
    return new StepWriter(host, deliveries, searches, isLate);
  }

  RouterHost host() {
    return host;
  }

  RouterSettings settings() {
    return settings;
  }

  NumberMemory numbers() {
    return numbers;
  }

  Deliveries deliveries() {
    return deliveries;
  }

  LateApprovals lateApprovals() {
    return lateApprovals;
  }
}
