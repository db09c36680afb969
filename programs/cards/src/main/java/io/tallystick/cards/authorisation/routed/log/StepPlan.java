package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.card.AcquirerTag;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.CreditAccounts;
import io.tallystick.cards.scheme.event.route.Details;
import io.tallystick.cards.scheme.event.route.MessageOwed;
import io.tallystick.cards.scheme.event.route.RouteAccounts;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.client.UserData;
import io.tallystick.program.ledger.Movement;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.Posting;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.protocol.Id;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.function.Function;

/** The next step of an authorisation, with its change of the reservation and what it owes. */
public final class StepPlan {
  private final RoutedAuthorisation after;
  private final RouteStep step;
  private final Optional<MessageOwed> owed;
  private final long reservedBefore;
  private final int holdStepBefore;
  private final long nowNs;

  private StepPlan(RoutedAuthorisation before, Change change, long nowNs) {
    int number = before.nextStep();
    this.nowNs = nowNs;
    reservedBefore = before.reserved();
    holdStepBefore = before.holdStep();
    after = before.copy();
    after.apply(number, change, nowNs);
    owed = owedBy(change);
    step =
        new RouteStep(
            before.key(), number, after.exposure(), after.isExpired(), owed.isPresent(), change);
    after.append(new RoutedAuthorisation.Logged(step, nowNs));
  }

  /** Leaves {@code before} as it is. The time is in nanoseconds since 1970. */
  public static StepPlan of(RoutedAuthorisation before, Change change, long nowNs) {
    return new StepPlan(before, change, nowNs);
  }

  private Optional<MessageOwed> owedBy(Change change) {
    if (change instanceof Change.Received received && received.message().type().isAdvice()) {
      RoutedMessage advice = received.message();
      return Optional.of(
          new MessageOwed(
              after.key(),
              after.nextStep(),
              MessageOwed.Cause.ADVICE,
              0,
              0,
              after.message().origin().transmitted(),
              advice.authorisationCode(),
              advice,
              forwardedStan(after.first()),
              received.details()));
    }
    if (change instanceof Change.Decided decided) {
      return switch (decided.outcome()) {
        case APPROVED, DECLINED -> Optional.empty();
        case TIMED_OUT -> reversal(decided.request(), MessageOwed.Cause.TIME_OUT);
        case OVER_LIMIT -> reversal(decided.request(), MessageOwed.Cause.OVER_LIMIT);
        case INVALID -> reversal(decided.request(), MessageOwed.Cause.INVALID_APPROVAL);
      };
    }
    if (change instanceof Change.Copied copied && copied.step() == CopyRecorded.Step.WITHDRAWN) {
      return reversal(named(copied.request()), MessageOwed.Cause.WITHDRAWAL);
    }
    if (change instanceof Change.ApprovedLate late) {
      // A total in an earlier reversal may have removed a late increment, which must not go twice.
      boolean isLowered =
          after.changes(Change.Reversed.class).findAny().isPresent()
              || after.requests().anyMatch(RoutedRequest::isWithdrawn);
      return reversal(
          isLowered ? named(late.request()) : late.request(), MessageOwed.Cause.LATE_APPROVAL);
    }
    if (change instanceof Change.Reversed reversed
        && passesReversalOn(after, after.request(reversed.request()).orElseThrow())) {
      return reversal(
          named(reversed.request()), MessageOwed.Cause.ACQUIRER_REVERSAL, reversed.details());
    }
    return Optional.empty();
  }

  /**
   * Whether the issuer is owed the acquirer's reversal of a decided request. A decline such as 91
   * may come from a front end whose host holds the amount. Any other request has not reached the
   * issuer, or its reversal is owed already.
   */
  public static boolean passesReversalOn(RoutedAuthorisation found, RoutedRequest request) {
    return request.isApproved() || (request.isDeclinedByIssuer() && awaitsPresentment(found));
  }

  /** Whether a presentment takes a step. That of a declined sale stops its reversal too. */
  public static boolean awaitsPresentment(RoutedAuthorisation found) {
    return found.isReversible()
        || (found.status() == RoutedAuthorisation.Status.DECLINED
            && found.changes(Change.Presented.class).noneMatch(Change.Presented::isFinal));
  }

  private static String forwardedStan(RoutedRequest original) {
    return original.way().hasSteps() ? original.message().origin().stan() : "";
  }

  /**
   * The message that the reversal of an approval names. A total may have absorbed or removed an
   * increment at the issuer, so only the resulting total is right in every issuer's book.
   */
  private int named(int request) {
    return after.hasStatedTotal() ? 0 : request;
  }

  private Optional<MessageOwed> reversal(int request, MessageOwed.Cause cause) {
    return reversal(request, cause, Details.NONE);
  }

  private Optional<MessageOwed> reversal(int request, MessageOwed.Cause cause, Details details) {
    RoutedRequest original = after.request(request).orElseThrow();
    long remains = original.isIncrement() ? original.remains() : after.authorised();
    return Optional.of(
        new MessageOwed(
            after.key(),
            after.nextStep(),
            cause,
            remains,
            request,
            original.message().origin().transmitted(),
            original.authorisationCode(),
            original.message(),
            forwardedStan(original),
            details.over(original.received().details())));
  }

  /** The authorisation once the step has settled. */
  public RoutedAuthorisation after() {
    return after;
  }

  public Optional<MessageOwed> owed() {
    return owed;
  }

  /** Minor units by which its reservation rises. */
  public long reservedChange() {
    return step.reserved() - reservedBefore;
  }

  /** Whether its rows end a hold. */
  public boolean voids() {
    return reservedBefore > 0 && reservedChange() != 0;
  }

  /**
   * The rows, which the caller has to link. The step is first, so that a writer who has lost its
   * number uses up no id.
   *
   * @param publicId called only if it {@link #voids}
   */
  public List<Posting> rows(Function<Id, PublicId> publicId) {
    RouteKey key = step.key();
    List<Posting> rows = new ArrayList<>(List.of(step.posting()));
    if (voids()) {
      rows.add(
          reservation(key.voidId(step.number()), reservedBefore)
              .with(Phase.voiding(publicId.apply(key.holdId(holdStepBefore)))));
    }
    if (step.reserved() > 0 && reservedChange() != 0) {
      long seconds = Duration.between(Instant.ofEpochSecond(0, nowNs), after.expires()).toSeconds();
      if (after.isReservedCredit()) {
        seconds += CreditAccounts.OVERDUE_SECONDS;
      }
      rows.add(
          reservation(key.holdId(step.number()), step.reserved())
              .with(Phase.holding((int) Math.max(1, seconds))));
    }
    owed.ifPresent(message -> rows.add(message.posting()));
    return rows;
  }

  private Posting reservation(Id id, long amount) {
    RouteKey key = step.key();
    Movement movement =
        after.isReservedCredit()
            ? CreditAccounts.reservation(key.acquirer(), after.currency(), amount)
            : RouteAccounts.reservation(after.issuer(), after.currency(), amount);
    return Posting.of(id, Code.HOLD, movement)
        .with(new UserData(after.message().id(), key.networkId(), AcquirerTag.of(key.acquirer())));
  }
}
