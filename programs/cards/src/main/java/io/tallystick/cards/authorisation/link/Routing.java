package io.tallystick.cards.authorisation.link;

import io.tallystick.cards.authorisation.AcceptorEvents;
import io.tallystick.cards.authorisation.CardDirectory;
import io.tallystick.cards.authorisation.CreditLimits;
import io.tallystick.cards.authorisation.routed.Router;
import io.tallystick.cards.authorisation.routed.RouterHost;
import io.tallystick.cards.authorisation.routed.RouterSettings;
import io.tallystick.cards.authorisation.routed.log.OwedLimits;
import io.tallystick.cards.authorisation.routed.log.OwedMessages;
import io.tallystick.cards.authorisation.routed.log.RoutedAuthorisation;
import io.tallystick.cards.scheme.card.Acceptance;
import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.table.BinRange;
import io.tallystick.cards.scheme.table.Cap;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.cards.scheme.table.LinkRow;
import io.tallystick.cards.scheme.table.Member;
import io.tallystick.cards.scheme.table.Tables;
import io.tallystick.client.RowResult;
import io.tallystick.iso8583.Dialect;
import io.tallystick.program.ledger.CardholderAccounts;
import io.tallystick.program.ledger.Ledger;
import io.tallystick.program.ledger.Posting;
import java.time.Duration;
import java.time.Instant;
import java.time.InstantSource;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executor;
import java.util.function.Function;
import java.util.stream.Collectors;

/** Connects a {@link Router} to an acceptor's tables, limits and ledger calls. Thread-safe. */
final class Routing implements RouterHost {
  private final RoutingCalls calls;
  private final CardDirectory directory;
  private final Timers timers;
  private final InstantSource clock;
  private final AcceptorEvents events;
  private final FailureLog failures;
  private final CreditLimits credits;
  private final OwedLimits limits;
  private final Router router;

  Routing(
      RoutingCalls calls,
      CardDirectory directory,
      Timers timers,
      InstantSource clock,
      AcceptorEvents events,
      RouterSettings settings) {
    this.calls = calls;
    this.directory = directory;
    this.credits = new CreditLimits(calls);
    this.timers = timers;
    this.clock = clock;
    this.events = events;
    this.failures = new FailureLog(events::failure);
    this.limits = settings.limits();
    this.router = new Router(directory.ledger(), this, settings);
  }

  Router router() {
    return router;
  }

  /** See {@link Router#poll}. It reads nothing in a network that has never routed. */
  void poll(Executor folderThread) {
    if (directory.hasRouted()) {
      router.poll(folderThread);
    }
  }

  RoutingFigures figures() {
    Instant now = now();

    Map<String, OwedMessages.Backlog> backlogs = router.backlogs();
    return new RoutingFigures(
        routedIssuers().stream().filter(issuer -> !router.issuers().isLinked(issuer)).count(),
        backlogs.keySet().stream()
            .filter(issuer -> limits.level(issuer, backlogs) != OwedLimits.Level.NONE)
            .count(),
        router.issuers().timeOuts(),
        backlogs.values().stream().mapToLong(OwedMessages.Backlog::count).sum(),
        backlogs.values().stream()
            .mapToLong(one -> Duration.between(one.oldest(), now).toSeconds())
            .reduce(0, Math::max));
  }

  @Override
  public CompletableFuture<List<RowResult>> submit(List<Posting> chain) {
    return calls.submit(chain);
  }

  @Override
  public <T> CompletableFuture<T> read(Function<Ledger, T> query) {
    return calls.read(query);
  }

  @Override
  public CompletableFuture<RoutedAuthorisation> log(RouteKey key) {
    return calls.log(key);
  }

  @Override
  public Optional<String> routedIssuer(CardRequest request) {
    return directory
        .tables()
        .bins()
        .find(request.first())
        .filter(range -> range.isRouted() && !request.isTooShort())
        .map(BinRange::member);
  }

  @Override
  public Set<String> routedIssuers() {
    Tables tables = directory.tables();
    return tables.bins().routedIssuers().stream()
        .filter(issuer -> !tables.members().get(issuer).left())
        .collect(Collectors.toSet());
  }

  @Override
  public boolean hasSwitched(String issuer) {
    Member member = directory.tables().members().get(issuer);
    return member != null && member.hasSwitched();
  }

  @Override
  public List<Dialect> dialects(String issuer) {
    return directory.tables().links().stream()
        .filter(link -> link.isIssuer() && link.member().equals(issuer))
        .map(LinkRow::dialect)
        .toList();
  }

  @Override
  public Admission admit(CardRequest request, String issuer) {
    ResponseCode code = directory.screenRouted(request, issuer);
    if (code != ResponseCode.APPROVED
        || request.holdsNothing()
        || request.type() == MessageType.DECLINE_ADVICE) {
      return Admission.of(code);
    }
    String account = CardholderAccounts.issuer(issuer, request.currency());
    Optional<Runnable> endClaim =
        directory.limits().claim(account, request.amount(), request.type().isAdvice());
    if (endClaim.isEmpty()) {
      return Admission.of(ResponseCode.ISSUER_OVER_LIMIT);
    }
    boolean addsHold = request.type() != MessageType.INCREMENT;
    if (addsHold && !directory.takeShare(request.acquirer())) {
      endClaim.get().run();
      return Admission.of(ResponseCode.LEDGER_UNAVAILABLE);
    }
    return new Admission(
        code,
        directory.limits().isNear(account),
        hasSettled -> {
          endClaim.get().run();
          if (addsHold) {
            directory.shares().ended(request.acquirer(), hasSettled);
          }
        });
  }

  @Override
  public CompletableFuture<Boolean> isWithinLimit(
      String issuer, String currency, long amount, long atNs) {
    return directory
        .limits()
        .verify(CardholderAccounts.issuer(issuer, currency), amount, atNs, calls);
  }

  @Override
  public CompletableFuture<Admission> admitCredit(CardRequest request, String issuer) {
    ResponseCode code = directory.screenRouted(request, issuer);
    if (code != ResponseCode.APPROVED) {
      return CompletableFuture.completedFuture(Admission.of(code));
    }
    return refundLimit(request)
        .map(cap -> credits.fits(cap, request.amount()))
        .orElseGet(() -> CompletableFuture.completedFuture(true))
        .thenCombine(
            credits.hasAccount(request.acquirer(), request.currency()),
            (fits, hasAccount) ->
                fits
                    ? placeForCredit(request.acquirer(), hasAccount)
                    : Admission.of(ResponseCode.ISSUER_OVER_LIMIT));
  }

  private Admission placeForCredit(String acquirer, boolean hasAccount) {
    if (!hasAccount) {
      events.failure(
          "original credits of %s get 91 until cards serve or cards table import has opened the account for their reservations"
              .formatted(acquirer));
    }
    return hasAccount && directory.takeShare(acquirer)
        ? new Admission(
            ResponseCode.APPROVED,
            /* isNearLimit= */ true,
            hasSettled -> directory.shares().ended(acquirer, hasSettled))
        : Admission.of(ResponseCode.LEDGER_UNAVAILABLE);
  }

  @Override
  public CompletableFuture<Boolean> isCreditWithinLimit(CardRequest request, long atNs) {
    return refundLimit(request)
        .map(cap -> credits.verify(cap, request.amount(), atNs))
        .orElseGet(() -> CompletableFuture.completedFuture(true));
  }

  private Optional<Cap> refundLimit(CardRequest request) {
    return directory.tables().caps().ofRefunds(request.acquirer(), request.currency());
  }

  @Override
  public void reserved(String issuer, String currency, long change) {
    directory.limits().held(CardholderAccounts.issuer(issuer, currency), change);
  }

  @Override
  public HoldTerms terms(Acceptance acceptance) {
    return directory.terms(acceptance);
  }

  @Override
  public Instant now() {
    return clock.instant();
  }

  @Override
  public Runnable after(Duration delay, Runnable task) {
    return timers.after(delay, task);
  }

  @Override
  public void alarm(String code, String text) {
    events.alarm(code, text);
  }

  @Override
  public void failure(Throwable thrown) {
    failures.report(thrown);
  }

  @Override
  public void unmatchedReversal() {
    events.unmatchedReversal();
  }
}
