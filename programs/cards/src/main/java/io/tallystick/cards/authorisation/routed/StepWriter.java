package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RouteLogs;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.StepPlan;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.MessageRows;
import io.tallystick.cards.scheme.card.PresentedSales;
import io.tallystick.cards.scheme.error.CardError;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.client.ChainResult;
import io.tallystick.client.RowResult;
import io.tallystick.program.ledger.Ops;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import io.tallystick.protocol.TransferResult;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.function.BooleanSupplier;
import java.util.function.Function;

/** The ledger calls of one attempt to change an authorisation, one after another. */
final class StepWriter {
  /** Each further read means that another writer has taken a step. */
  private static final int READS_MAX = 200;

  private final RouterHost host;
  private final Deliveries deliveries;
  private final Searches searches;
  private final BooleanSupplier isLate;

  /** Those whose holds the ledger has refused to void. */
  private final Set<RouteKey> expired = new HashSet<>();

  private int reads;
  private boolean hasSubmitted;
  private long settledNs;

  StepWriter(RouterHost host, Deliveries deliveries, Searches searches, BooleanSupplier isLate) {
    this.host = host;
    this.deliveries = deliveries;
    this.searches = searches;
    this.isLate = isLate;
  }

  CompletableFuture<RoutedAuthorisation> read(RouteKey key) {
    countRead();
    return host.log(key).thenApply(this::current);
  }

  /** The authorisation in which a key's message is continued; otherwise the same one. */
  CompletableFuture<RoutedAuthorisation> follow(RoutedAuthorisation own) {
    return own.redirection().map(this::read).orElseGet(() -> completedFuture(own));
  }

  /** Unlike a read, a search shares its request with no other message. */
  CompletableFuture<List<RoutedAuthorisation>> search(
      Function<RouteLogs, List<RoutedAuthorisation>> query) {
    countRead();
    return searches
        .run(ledger -> query.apply(new RouteLogs(ledger)), this::isAbandoned)
        .thenApply(found -> found.stream().map(this::current).toList());
  }

  /** Searches for the presentment of an advice. */
  CompletableFuture<Boolean> isPresented(CardRequest advice) {
    countRead();
    long nowNs = nowNs();
    return searches.run(
        ledger -> new PresentedSales(ledger, advice, nowNs).includeRouted(), this::isAbandoned);
  }

  /** The acquirer has got 91, and nothing was begun that has to be finished. */
  private boolean isAbandoned() {
    return !hasSubmitted && isLate.getAsBoolean();
  }

  void cancelIfAbandoned() {
    if (isAbandoned()) {
      throw new CancellationException();
    }
  }

  private void countRead() {
    cancelIfAbandoned();
    if (++reads > READS_MAX) {
      throw CardError.HOLD_BUSY.error(
          "an authorisation was read " + READS_MAX + " times for one message, and kept changing");
    }
  }

  private RoutedAuthorisation current(RoutedAuthorisation found) {
    found.expireBy(nowNs());
    if (expired.contains(found.key())) {
      found.expire();
    }
    return found;
  }

  private long nowNs() {
    return ChronoUnit.NANOS.between(Instant.EPOCH, host.now());
  }

  StepPlan plan(RoutedAuthorisation found, Change change) {
    return StepPlan.of(found, change, nowNs());
  }

  /**
   * Points a request's element 90 to its key, so that its reversal learns without a search that it
   * has no record. The key stays free for a repeat.
   */
  CompletableFuture<Void> noteTurnedAway(CardRequest request) {
    RouteKey alias = Arrival.alias(request, request.key().stan(), request.transmission());
    long networkId = MessageKey.networkId(request.key().id(new Ids()));
    return write(new RoutedAuthorisation(alias), new Change.Redirected(networkId))
        .thenAccept(isFirst -> {});
  }

  /** Returns the log of its key, which another copy may have taken. */
  CompletableFuture<RoutedAuthorisation> turnAway(Arrival arrival) {
    // By another writer, or a failure would block the key against a repeat at another acceptor.
    return new StepWriter(host, deliveries, searches, isLate)
        .noteTurnedAway(arrival.request())
        .thenCombine(read(arrival.key()), (noted, own) -> own);
  }

  /** Times out the undecided request. */
  CompletableFuture<Boolean> timeOut(RoutedAuthorisation found) {
    return write(
        found,
        Change.Decided.failed(found.undecided().orElseThrow().step(), Change.Outcome.TIMED_OUT));
  }

  CompletableFuture<Boolean> write(RoutedAuthorisation found, Change change) {
    return write(List.of(plan(found, change)));
  }

  /**
   * Submits steps as one chain; only the last may change a reservation.
   *
   * @return false if they rest on an outdated read, or have settled before: read and judge again
   */
  CompletableFuture<Boolean> write(List<StepPlan> plans) {
    hasSubmitted = true;
    StepPlan last = plans.get(plans.size() - 1);
    last.owed().ifPresent(deliveries::sendFirst);
    CompletableFuture<List<Posting>> chain =
        last.voids()
            ? host.read(ledger -> chain(plans, ledger::publicId))
            : completedFuture(chain(plans, unused -> PublicId.NONE));
    return chain.thenCompose(
        rows -> host.submit(rows).thenApply(results -> isCreated(last, rows, results)));
  }

  private static List<Posting> chain(List<StepPlan> plans, Function<Id, PublicId> publicId) {
    List<Posting> rows = new ArrayList<>();
    plans.forEach(plan -> rows.addAll(plan.rows(publicId)));
    return Ops.chain(rows);
  }

  private boolean isCreated(StepPlan last, List<Posting> rows, List<RowResult> results) {
    if (results.get(0).isCreated()) {
      settledNs = results.get(0).timestampNs();
      if (last.reservedChange() != 0 && !last.after().isReservedCredit()) {
        host.reserved(last.after().issuer(), last.after().currency(), last.reservedChange());
      }
      return true;
    }
    ChainResult broken = ChainResult.of(results);
    RowResult refusal = broken.result();
    if (rows.get(broken.row()).phase().endsHold()
        && (MessageRows.isOvertaken(refusal) || refusal.is(TransferResult.ID_ALREADY_FAILED))) {
      expired.add(last.after().key());
    } else if (!refusal.is(TransferResult.EXISTS) && !refusal.isTakenOtherwise()) {
      throw MessageRows.unexpected(refusal);
    }
    return false;
  }

  /** When the first row of its last created chain settled, in nanoseconds since 1970. */
  long settledNs() {
    return settledNs;
  }

  /** Whether a chain of this attempt may have settled, or still may. */
  boolean hasSubmitted() {
    return hasSubmitted;
  }
}
