package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.card.ApprovedCopies;
import io.tallystick.cards.scheme.card.ProcessingCode;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.cards.scheme.event.route.Way;
import io.tallystick.iso8583.MessageDraft;
import java.util.Optional;

/**
 * A request, increment or advice of a routed authorisation, and what became of it. As with a kept
 * card, an approval lasts while any of the request's copies may have got it.
 */
public final class RoutedRequest {
  private final int step;
  private final Change.Received received;
  private final ApprovedCopies copies = new ApprovedCopies();
  private Optional<Change.Decided> decision = Optional.empty();
  private boolean isReversed;
  private int lateApprovals;

  /** Minor units of an increment that no reversal of it, and no completion, has removed. */
  private long remains;

  /** Minor units that later partial reversals have removed from the whole authorisation. */
  private long loweredSince;

  RoutedRequest(int step, Change.Received received) {
    this.step = step;
    this.received = received;
  }

  void decide(Change.Decided decided) {
    decision = Optional.of(decided);
    copies.add(decided.copy());
    remains = isIncrement() ? decided.amount() : 0;
  }

  void apply(Change.Copied copied) {
    copies.apply(copied.step(), copied.copy());
  }

  /** Lowers an increment, and returns the minor units removed. */
  long lowerTo(long total) {
    long removed = Math.max(0, remains - total);
    remains -= removed;
    return removed;
  }

  /** The acquirer never counted the increment, so a total that it has named since must stay. */
  long withdrawIncrement() {
    return lowerTo(loweredSince);
  }

  void lowerWhole(long by) {
    loweredSince += by;
  }

  void markReversed() {
    isReversed = true;
  }

  void countLateApproval() {
    lateApprovals++;
  }

  /** The number of the step that received it. */
  public int step() {
    return step;
  }

  public RoutedMessage message() {
    return received.message();
  }

  public Way way() {
    return received.way();
  }

  /** Element 11 as the issuer gets it. */
  public String stan(RouteKey key) {
    return way().hasSteps() ? message().origin().stan() : MessageDraft.digits(key.stan(step), 6);
  }

  /** Whether the issuer has declined it, and has been owed no reversal for a later approval. */
  public boolean isDeclinedByIssuer() {
    return isForwarded()
        && lateApprovals == 0
        && decision.filter(one -> one.outcome() == Change.Outcome.DECLINED).isPresent();
  }

  Change.Received received() {
    return received;
  }

  /** An advice, and a request that the switch declined, have one from the start. */
  public Optional<Change.Decided> decision() {
    return decision;
  }

  public boolean isIncrement() {
    return message().type() == MessageType.INCREMENT;
  }

  public boolean isPreAuthorisation() {
    return ProcessingCode.isPreAuthorisation(
        message().pointOfSale().processingCode(), received.details().condition());
  }

  /** Whether it may have gone to the issuer for a decision. */
  public boolean isForwarded() {
    return received.isForwarded();
  }

  /** Whether it was approved or advised, and not withdrawn. It may have been reversed since. */
  public boolean isApproved() {
    return !isWithdrawn()
        && decision.filter(one -> one.outcome() == Change.Outcome.APPROVED).isPresent();
  }

  public boolean isWithdrawn() {
    return copies.isWithdrawn();
  }

  /** Whether the acquirer has reversed all of it. */
  public boolean isReversed() {
    return isReversed;
  }

  public String authorisationCode() {
    return decision.map(Change.Decided::authorisationCode).orElse("");
  }

  /** Minor units that remain of an increment; 0 for any other message. */
  public long remains() {
    return remains;
  }

  public int lateApprovals() {
    return lateApprovals;
  }

  public ApprovedCopies copies() {
    return copies;
  }
}
