package io.tallystick.cards.authorisation.routed.log;

import io.tallystick.cards.scheme.card.CardRequest;
import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.ResponseCode;
import io.tallystick.cards.scheme.event.route.Change;
import io.tallystick.cards.scheme.event.route.RouteKey;
import io.tallystick.cards.scheme.event.route.RouteStep;
import io.tallystick.cards.scheme.event.route.RoutedMessage;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The state of a routed authorisation after its steps. Amounts are minor units. Not thread-safe.
 */
public final class RoutedAuthorisation {
  private final RouteKey key;
  private final List<Logged> steps = new ArrayList<>();
  private final Map<Integer, RoutedRequest> requests = new LinkedHashMap<>();
  private final RoutedAmounts amounts = new RoutedAmounts();

  private Status status = Status.NONE;
  private int nextStep;
  private int holdStep;
  private boolean isExpired;
  private long reserved;

  /** That of the first message, and then of the approval. */
  public enum Status {
    /** No message has begun an authorisation under this key. */
    NONE,
    UNDECIDED,
    /** By the issuer, by the switch or by a time-out. */
    DECLINED,
    OPEN,
    /** By the acquirer, or withdrawn. */
    REVERSED,
    EXPIRED,
    PRESENTED
  }

  /** A step with its time on the ledger, in nanoseconds since 1970. */
  public record Logged(RouteStep step, long timestampNs) {}

  /** Without steps. */
  public RoutedAuthorisation(RouteKey key) {
    this.key = key;
  }

  /** Its state at a time, in nanoseconds since 1970. No step can be planned on it. */
  public RoutedAuthorisation asOf(long timeNs) {
    RoutedAuthorisation earlier = new RoutedAuthorisation(key);
    steps.stream().filter(step -> step.timestampNs() <= timeNs).forEach(earlier::replay);
    earlier.expireBy(timeNs);
    return earlier;
  }

  RoutedAuthorisation copy() {
    RoutedAuthorisation copy = new RoutedAuthorisation(key);
    steps.forEach(copy::replay);
    copy.nextStep = nextStep;
    copy.isExpired = isExpired;
    return copy;
  }

  /**
   * Applies the transfer that has taken the next step's id. Any other note only uses the number.
   */
  void add(Settled row) {
    int number = nextStep;
    RouteStep.read(row)
        .filter(step -> step.key().equals(key) && step.number() == number)
        .ifPresent(step -> replay(new Logged(step, row.timestampNs())));
    nextStep = number + 1;
  }

  private void replay(Logged logged) {
    apply(logged.step().number(), logged.step().change(), logged.timestampNs());
    append(logged);
  }

  /** Ends a step whose change has been applied. */
  void append(Logged logged) {
    RouteStep step = logged.step();
    steps.add(logged);
    isExpired |= step.isExpired();
    if (step.reserved() != reserved) {
      reserved = step.reserved();
      holdStep = step.number();
    }
    nextStep = step.number() + 1;
  }

  void apply(int number, Change change, long timeNs) {
    if (change instanceof Change.Received received) {
      receive(new RoutedRequest(number, received), timeNs);
    } else if (change instanceof Change.Decided decided) {
      undecided()
          .filter(one -> one.step() == decided.request())
          .ifPresent(one -> decide(one, decided));
    } else if (change instanceof Change.Copied copied) {
      request(copied.request()).ifPresent(one -> applyCopy(one, copied));
    } else if (change instanceof Change.ApprovedLate late) {
      request(late.request()).ifPresent(RoutedRequest::countLateApproval);
    } else if (change instanceof Change.Reversed reversed) {
      request(reversed.request()).ifPresent(one -> reverse(one, reversed.total()));
    } else if (change instanceof Change.Released) {
      isExpired = true;
    } else if (change instanceof Change.Presented presentment) {
      amounts.present(presentment.amount());
      if (status == Status.OPEN && presentment.isFinal()) {
        status = Status.PRESENTED;
      }
    }
    if (status == Status.OPEN && presented() > 0 && presented() >= authorised()) {
      status = Status.PRESENTED;
    }
    amounts.endStep();
  }

  private void receive(RoutedRequest request, long timeNs) {
    int step = request.step();
    if (step == 0) {
      status = Status.UNDECIDED;
    } else if (!hasMessage()) {
      return;
    }
    requests.put(step, request);
    RoutedMessage message = request.message();
    if (message.type() == MessageType.ADVICE) {
      amounts.adviseAt(timeNs);
      requests.values().forEach(earlier -> earlier.lowerTo(0));
      decide(
          request,
          new Change.Decided(
              step,
              Change.Outcome.APPROVED,
              ResponseCode.APPROVED.digits(),
              message.authorisationCode(),
              message.amount(),
              CardRequest.NEVER_WITHDRAWN));
    } else if (message.type() == MessageType.DECLINE_ADVICE) {
      decide(request, Change.Decided.declined(step, message.response()));
    } else if (!request.isForwarded()) {
      decide(request, Change.Decided.declined(step, request.received().refusal()));
    }
  }

  private void decide(RoutedRequest request, Change.Decided decided) {
    request.decide(decided);
    if (request.isApproved()) {
      amounts.approve(request, decided.amount());
    }
    if (request.step() == 0) {
      status = request.isApproved() ? Status.OPEN : Status.DECLINED;
    } else if (request.isApproved() && authorised() == 0) {
      status = Status.REVERSED;
    }
  }

  private void applyCopy(RoutedRequest request, Change.Copied copied) {
    request.apply(copied);
    if (copied.step() != CopyRecorded.Step.WITHDRAWN) {
      return;
    }
    if (request.isIncrement()) {
      amounts.lowerBy(request.withdrawIncrement());
    } else {
      amounts.lowerBy(authorised());
      status = Status.REVERSED;
    }
  }

  private void reverse(RoutedRequest request, long total) {
    if (total == 0) {
      request.markReversed();
    }
    if (request.isIncrement()) {
      amounts.lowerBy(request.lowerTo(total));
    } else {
      long removed = Math.max(0, authorised() - total);
      requests.values().forEach(one -> one.lowerWhole(removed));
      amounts.lowerBy(removed);
    }
    if (status == Status.OPEN && authorised() == 0) {
      status = Status.REVERSED;
    }
  }

  /** The amount to reserve: all that is approved or undecided, and not yet presented. */
  long exposure() {
    if (!takesApproval() || !(message().kind().isDebit() || isReservedCredit())) {
      return 0;
    }
    return amounts.admittedUnpresented()
        + undecided().map(one -> one.message().amount()).orElse(0L);
  }

  /** Whether it is an original credit whose first step reserves its amount. Older ones did not. */
  public boolean isReservedCredit() {
    return hasMessage()
        && RoutedMessage.isOriginalCredit(message().pointOfSale().processingCode())
        && (steps.isEmpty() ? !message().type().isAdvice() : steps.get(0).step().reserved() > 0);
  }

  /** The part of a reserved credit that its issuer has paid out, and has yet to be repaid. */
  public long unpresentedCredit() {
    return isReservedCredit() && isReversible() ? authorised() - presented() : 0;
  }

  /** Whether the operator has ended a credit, and thereby repaid its issuer. */
  public boolean isReleasedCredit() {
    return isReservedCredit() && changes(Change.Released.class).findAny().isPresent();
  }

  /** Records that the ledger has refused to void its hold, which has therefore ended. */
  public void expire() {
    isExpired = true;
  }

  /**
   * Expires it if its term has passed at a time, in nanoseconds since 1970. A credit stays
   * reserved, since its issuer has paid it out.
   */
  public void expireBy(long nowNs) {
    isExpired |=
        hasMessage() && !isReservedCredit() && !Instant.ofEpochSecond(0, nowNs).isBefore(expires());
  }

  boolean isExpired() {
    return isExpired;
  }

  /** The step whose chain has the current hold. */
  int holdStep() {
    return holdStep;
  }

  public int nextStep() {
    return nextStep;
  }

  public RouteKey key() {
    return key;
  }

  /** Whether its key is unused. */
  public boolean isEmpty() {
    return nextStep == 0;
  }

  /** Whether it has a {@link #first} message. A blocked or redirected key has none. */
  public boolean hasMessage() {
    return status != Status.NONE;
  }

  public RoutedRequest first() {
    return request(0).orElseThrow();
  }

  public RoutedMessage message() {
    return first().message();
  }

  public String issuer() {
    return message().issuer();
  }

  public String currency() {
    return message().currency();
  }

  public Status status() {
    return status == Status.OPEN && isExpired ? Status.EXPIRED : status;
  }

  /** Whether the undecided request is still backed by its reservation. */
  public boolean takesApproval() {
    return !isExpired && (status == Status.UNDECIDED || status == Status.OPEN);
  }

  public boolean isOpen() {
    return status() == Status.OPEN;
  }

  /** Whether the issuer may still hold the amount, as it can after the reservation has expired. */
  public boolean isReversible() {
    return status == Status.OPEN && !isReleasedCredit();
  }

  /**
   * Whether it was approved or advised, and not withdrawn. See {@link #status} for what followed.
   */
  public boolean isApproved() {
    return hasMessage() && first().isApproved();
  }

  /** Whether a completion or a partial reversal has given the issuer a new total. */
  public boolean hasStatedTotal() {
    return changes(Change.Reversed.class).anyMatch(one -> one.request() == 0)
        || requests().skip(1).anyMatch(one -> one.message().type() == MessageType.ADVICE);
  }

  /** Whether it began with the acquirer's advice, without an approved request. */
  public boolean isAdvised() {
    return hasMessage() && message().type() == MessageType.ADVICE;
  }

  public long authorised() {
    return amounts.authorised();
  }

  public long presented() {
    return amounts.presented();
  }

  public long reserved() {
    return isExpired ? 0 : reserved;
  }

  /** Whether this was the authorised amount at some time. */
  public boolean hadTotal(long amount) {
    return amounts.hadTotal(amount);
  }

  /**
   * Whether a further presentment stays within the authorised amount and the tolerance.
   *
   * @param suspendedNs advices from this time on add nothing, since they cannot be declined
   */
  public boolean covers(long amount, long suspendedNs) {
    return amounts.covers(amount, suspendedNs, first().received().tolerancePpm());
  }

  public Instant requested() {
    return Instant.ofEpochSecond(0, steps.get(0).timestampNs());
  }

  /** The time of a step, in nanoseconds since 1970. */
  public long timestampNs(int step) {
    return steps.stream()
        .filter(one -> one.step().number() == step)
        .findFirst()
        .orElseThrow()
        .timestampNs();
  }

  /** The end of its term, when a credit only becomes overdue. Increments do not postpone it. */
  public Instant expires() {
    return requested().plusSeconds(first().received().holdSeconds());
  }

  /** Oldest first. */
  public List<Logged> steps() {
    return Collections.unmodifiableList(steps);
  }

  /** Its changes of one kind, oldest first. */
  public <C extends Change> Stream<C> changes(Class<C> kind) {
    return steps.stream().map(one -> one.step().change()).filter(kind::isInstance).map(kind::cast);
  }

  /** The authorisation in which the message with this key is continued. */
  public Optional<RouteKey> redirection() {
    return changes(Change.Redirected.class).findFirst().map(to -> key.with(to.networkId()));
  }

  /** Oldest first. */
  public Stream<RoutedRequest> requests() {
    return requests.values().stream();
  }

  public Optional<RoutedRequest> request(int step) {
    return Optional.ofNullable(requests.get(step));
  }

  /** The first message with the id of a key. An advice may have the same key as its request. */
  public Optional<RoutedRequest> request(Id id) {
    return requests().filter(one -> one.message().id().equals(id)).findFirst();
  }

  public Optional<RoutedRequest> undecided() {
    return requests().filter(one -> one.decision().isEmpty()).findFirst();
  }
}
