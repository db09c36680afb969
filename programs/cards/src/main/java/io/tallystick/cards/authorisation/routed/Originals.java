package io.tallystick.cards.authorisation.routed;

import static java.util.concurrent.CompletableFuture.completedFuture;

import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.authorisation.routed.log.RoutedRequest;
import io.tallystick.cards.scheme.card.CardHistories;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.card.CompletionRule;
import io.tallystick.cards.scheme.event.cardholder.MessageKey;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.ledger.Ids;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.function.Supplier;

/** Finds the message that a reversal or a completion names, by the same rules as on a kept card. */
final class Originals {
  private static final String NO_STAN = "000000";

  private final StepWriter steps;
  private final Arrival arrival;
  private final CardRequest message;
  private final CardRequest.Original named;
  private final long reachNs;
  private final Set<RouteKey> unused = new LinkedHashSet<>();

  /**
   * A message, and the authorisation that it belongs to.
   *
   * @param repeatsIncrement see {@link CompletionRule.Match}
   */
  record Found(RoutedAuthorisation authorisation, RoutedRequest request, boolean repeatsIncrement) {
    Found(RoutedAuthorisation authorisation, RoutedRequest request) {
      this(authorisation, request, /* repeatsIncrement= */ false);
    }
  }

  Originals(StepWriter steps, Arrival arrival, Instant now) {
    this.steps = steps;
    this.arrival = arrival;
    this.message = arrival.request();
    this.named = message.original();
    this.reachNs = CardHistories.reachNs(now);
  }

  CompletableFuture<Optional<Found>> find() {
    boolean isReversal = message.type().isReversal();
    if (isReversal && named.stan().isEmpty() && named.networkId() != 0) {
      return byNetworkId();
    }
    if (isReversal) {
      return byElement90();
    }
    return or(
        byNetworkId().thenApply(found -> found.filter(one -> !isOnlyQuoted(one.authorisation()))),
        () -> {
          if (!named.stan().isEmpty()) {
            return byElement90();
          }
          return named.networkId() != 0 || new CompletionRule(message).mayMatch()
              ? search()
              : completedFuture(Optional.empty());
        });
  }

  /** The advice of a subscription's next payment must not complete its first. */
  private boolean isOnlyQuoted(RoutedAuthorisation log) {
    return arrival.isPaymentAfter(log);
  }

  /** After a search in vain: the keys under which the original could still arrive. */
  Set<RouteKey> unused() {
    return unused;
  }

  private CompletableFuture<Optional<Found>> byElement90() {
    MessageKey own = message.key().withStan(named.stan().isEmpty() ? NO_STAN : named.stan());
    return byKey(own)
        .thenCompose(
            first -> {
              if (first.isPresent()
                  && (named.transmission().isEmpty() || isSentAsNamed(first.get()))) {
                return completedFuture(first);
              }
              return or(
                      underOtherKey(),
                      () ->
                          named
                              .key()
                              .filter(other -> !other.equals(own))
                              .map(this::byKey)
                              .orElseGet(() -> completedFuture(Optional.empty())))
                  .thenApply(better -> better.or(() -> first));
            });
  }

  private static CompletableFuture<Optional<Found>> or(
      CompletableFuture<Optional<Found>> first, Supplier<CompletableFuture<Optional<Found>>> next) {
    return first.thenCompose(found -> found.isPresent() ? completedFuture(found) : next.get());
  }

  private CompletableFuture<RoutedAuthorisation> read(RouteKey key) {
    return steps
        .read(key)
        .thenApply(
            log -> {
              if (log.isEmpty()) {
                unused.add(key);
              }
              return log;
            });
  }

  private CompletableFuture<Optional<Found>> byNetworkId() {
    return named.networkId() == 0
        ? completedFuture(Optional.empty())
        : read(arrival.key().with(named.networkId()))
            .thenApply(log -> log.request(0).map(first -> new Found(log, first)));
  }

  private CompletableFuture<Optional<Found>> byKey(MessageKey key) {
    Id id = key.id(new Ids());
    return read(Arrival.key(message, id))
        .thenCompose(own -> hasRecorded(own) ? completedFuture(own) : steps.follow(own))
        .thenApply(log -> log.request(id).or(() -> log.request(0)).map(one -> new Found(log, one)));
  }

  /** The repeat of a request's reversal must not hit the advice that has taken the key since. */
  private boolean hasRecorded(RoutedAuthorisation own) {
    return message.type().isReversal()
        && own.changes(Change.Reversed.class)
            .anyMatch(one -> one.stan().equals(message.key().stan()));
  }

  /** Searches only if no lookup by id decides. */
  private CompletableFuture<Optional<Found>> underOtherKey() {
    return or(
        byNetworkIdAndStan(),
        () ->
            wasTurnedAway()
                .thenCompose(isAbsent -> isAbsent ? completedFuture(Optional.empty()) : search()));
  }

  private CompletableFuture<Optional<Found>> byNetworkIdAndStan() {
    return named.networkId() == 0
        ? completedFuture(Optional.empty())
        : steps
            .read(arrival.key().with(named.networkId()))
            .thenApply(log -> only(candidates(List.of(log)), this::hasStan));
  }

  /** Whether element 90 names a request of which no copy was recorded. */
  private CompletableFuture<Boolean> wasTurnedAway() {
    return steps
        .read(Arrival.alias(message, named.stan(), named.transmission()))
        .thenCompose(
            alias ->
                alias
                    .redirection()
                    .map(
                        key ->
                            read(key)
                                .thenApply(log -> !log.hasMessage() && log.redirection().isEmpty()))
                    .orElseGet(() -> completedFuture(false)));
  }

  private CompletableFuture<Optional<Found>> search() {
    return steps
        .search(logs -> logs.ofCard(message.key().token(), reachNs))
        .thenApply(logs -> byElements(candidates(logs)).or(() -> Completions.find(message, logs)));
  }

  private Optional<Found> byElements(List<Found> all) {
    if (!message.type().isReversal() && named.stan().isEmpty() && named.networkId() == 0) {
      return Optional.empty();
    }
    return only(all, one -> hasStan(one) && isSentAsNamed(one))
        .or(() -> only(all, this::isNamedByCode));
  }

  private List<Found> candidates(List<RoutedAuthorisation> logs) {
    return logs.stream()
        .filter(log -> log.hasMessage() && log.key().acquirer().equals(message.acquirer()))
        .filter(log -> log.message().type() != MessageType.DECLINE_ADVICE)
        .filter(log -> log.redirection().isEmpty() || hasRecorded(log))
        .flatMap(log -> log.requests().map(one -> new Found(log, one)))
        .toList();
  }

  /** A completion stands for its request, so the two are no ambiguity. */
  private static Optional<Found> only(List<Found> all, Predicate<Found> isNamed) {
    List<Found> named = all.stream().filter(isNamed).toList();
    long meant =
        named.stream()
            .map(one -> one.request().isIncrement() ? one.request() : one.authorisation().first())
            .distinct()
            .count();
    return meant == 1 ? Optional.of(named.get(0)) : Optional.empty();
  }

  private boolean hasStan(Found one) {
    return one.request().message().origin().stan().equals(named.stan());
  }

  private boolean isSentAsNamed(Found one) {
    RoutedMessage.Origin origin = one.request().message().origin();
    return CardRequest.transmission(origin.transmitted(), origin.bin())
        .equals(named.transmission());
  }

  /** RRNs and STANs recur, so only the code proves that no request is meant that was lost. */
  private boolean isNamedByCode(Found one) {
    String code = message.authorisationCode().strip();
    RoutedMessage stored = one.request().message();
    if (code.isEmpty() || !code.equals(one.request().authorisationCode())) {
      return false;
    }
    return named.transmission().isEmpty()
        && stored.origin().rrn().equals(message.key().rrn())
        && stored.pointOfSale().terminal().equals(message.key().terminal())
        && (named.stan().isEmpty() || hasStan(one));
  }
}
