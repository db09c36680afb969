package io.tallystick.cards.scheme.card;

import io.tallystick.cards.scheme.event.cardholder.CopyRecorded;
import io.tallystick.cards.scheme.event.cardholder.MessageAnswered;
import io.tallystick.cards.scheme.event.cardholder.MessageType;
import io.tallystick.cards.scheme.event.cardholder.RecordMatched;
import io.tallystick.cards.scheme.ledger.Code;
import io.tallystick.cards.scheme.table.HoldTerms;
import io.tallystick.program.ledger.KeyedIds;
import io.tallystick.program.ledger.Phase;
import io.tallystick.program.ledger.PublicId;
import io.tallystick.program.ledger.Settled;
import io.tallystick.protocol.Id;
import java.time.Instant;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Optional;
import java.util.Set;
import java.util.TreeMap;
import java.util.function.Predicate;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** An approved request and all that followed, rebuilt from its card's history. Not thread-safe. */
public final class Authorisation {
  private static final long NS_PER_SECOND = 1_000_000_000L;

  private final Settled origin;
  private final MessageAnswered request;

  /** By id in hex; the request is the first. */
  private final Map<String, Approval> approvals = new LinkedHashMap<>();

  /** Every amount that was authorised at some time, in minor units. */
  private final Set<Long> totals = new HashSet<>();

  /** New totals of earlier reversals, except those of increments; minor units. */
  private final Set<Long> loweredTo = new HashSet<>();

  /**
   * By the time of each advice, in nanoseconds since 1970: the minor units authorised until then.
   */
  private final NavigableMap<Long, Long> beforeAdvices = new TreeMap<>();

  private Settled hold;
  private Status status = Status.OPEN;
  private long authorised;
  private long presented;

  /** How its latest hold has ended, if at all. */
  public enum Status {
    OPEN,
    REVERSED,
    EXPIRED,
    PRESENTED
  }

  Authorisation(Settled origin, MessageAnswered request) {
    this.origin = origin;
    this.request = request;
    this.hold = origin;
    this.authorised =
        request.type() == MessageType.PARTIAL ? origin.movement().amount() : request.amount();
    totals.add(authorised);
    approvals.put(KeyedIds.hex(id()), new Approval(origin, request));
    if (isAdvised()) {
      beforeAdvices.put(origin.timestampNs(), 0L);
    }
  }

  /** Applies the next transfer with its network id. */
  void apply(Settled row) {
    if (row.phase().type() == Phase.Type.HOLD) {
      hold = row;
      status = Status.OPEN;
    } else if (row.phase().endsHold()) {
      end(row.phase().hold(), row.phase().type());
    } else if (row.code() == Code.REPAYMENT) {
      RecordMatched.read(row).ifPresent(event -> presented += event.amount());
    } else {
      MessageAnswered.read(row).ifPresent(event -> apply(row, event));
      CopyRecorded.read(row).ifPresent(event -> apply(row, event));
      totals.add(authorised);
    }
  }

  private void apply(Settled row, MessageAnswered event) {
    if (event.type() == MessageType.ADVICE) {
      beforeAdvices.put(row.timestampNs(), authorised);
      approvals.values().forEach(Approval::supersede);
    }
    authorised = Math.max(0, authorised + event.change());
    if (!event.type().isReversal()) {
      approvals.put(KeyedIds.hex(row.data().data128()), new Approval(row, event));
    } else if (event.reference().isEmpty()) {
      loweredTo.add(event.amount());
      approvals.values().forEach(approval -> approval.lowerWhole(-event.change()));
      approval(id()).orElseThrow().reverse(event);
    } else {
      Optional.ofNullable(approvals.get(event.reference())).ifPresent(one -> one.reverse(event));
    }
  }

  private void apply(Settled row, CopyRecorded event) {
    authorised = Math.max(0, authorised - event.released());
    approval(row.data().data128()).ifPresent(one -> one.apply(row.data().data32(), event));
  }

  /** Records the end of a hold, unless a later one has replaced it. */
  void end(PublicId ended, Phase.Type by) {
    if (ended.equals(hold.id())) {
      status =
          switch (by) {
            case POST -> Status.PRESENTED;
            case EXPIRY -> Status.EXPIRED;
            case VOID, SINGLE, HOLD -> isLoweredToPresented() ? Status.PRESENTED : Status.REVERSED;
          };
    }
  }

  /** It then ends as if the partial reversal had come before the presentment. */
  private boolean isLoweredToPresented() {
    return presented > 0 && presented >= authorised && !approval(id()).orElseThrow().isReversed();
  }

  /** The id of its request. */
  public Id id() {
    return origin.data().data128();
  }

  public long networkId() {
    return origin.data().data64();
  }

  public MessageAnswered request() {
    return request;
  }

  public CardAccounts accounts() {
    return CardAccounts.of(origin.movement());
  }

  public Status status() {
    return status;
  }

  public boolean isOpen() {
    return status == Status.OPEN;
  }

  /** Whether it is a partial approval that found nothing to hold. */
  public boolean isDeclined() {
    return request.type() == MessageType.PARTIAL && origin.movement().amount() == 0;
  }

  /** Whether it began with the acquirer's advice, without an approved request. */
  public boolean isAdvised() {
    return request.type() == MessageType.ADVICE;
  }

  /**
   * Whether a further presentment stays within the authorised amount and the tolerance.
   *
   * @param amount minor units
   * @param suspendedNs advices from this time on add nothing, since they cannot be declined
   */
  public boolean covers(long amount, long suspendedNs) {
    Map.Entry<Long, Long> late = beforeAdvices.ceilingEntry(suspendedNs);
    long approved = late == null ? authorised : Math.min(authorised, late.getValue());
    return presented + amount <= tolerated(approved, request.tolerancePpm());
  }

  static long tolerated(long approved, int tolerancePpm) {
    return approved + approved * tolerancePpm / HoldTerms.PPM_MAX;
  }

  /** Its latest hold. */
  public Settled hold() {
    return hold;
  }

  /** Minor units on hold now. */
  public long held() {
    return isOpen() ? hold.movement().amount() : 0;
  }

  /** Minor units after increments and reversals. An advice may hold less. */
  public long authorised() {
    return authorised;
  }

  /** Minor units of its presentments. */
  public long presented() {
    return presented;
  }

  /** Its request, increment or completion with this id. */
  public Optional<Approval> approval(Id id) {
    return Optional.ofNullable(approvals.get(KeyedIds.hex(id)));
  }

  /** Minor units that remain of an increment; empty if it has none with this id. */
  Optional<Long> increment(Id id) {
    return approval(id).filter(Approval::isIncrement).map(Approval::remains);
  }

  /** Whether an increment, a completion or a presentment has followed its request. */
  public boolean isContinued() {
    return approvals.size() > 1 || presented > 0;
  }

  /** The id of the only message with this STAN. A completion stands for the request. */
  public Optional<Id> messageWith(String stan) {
    return messageWith(event -> event.stan().equals(stan));
  }

  Optional<Id> messageWith(Predicate<MessageAnswered> isNamed) {
    List<Id> named =
        approvals.values().stream()
            .filter(one -> isNamed.test(one.event()))
            .map(one -> one.isIncrement() ? one.id() : id())
            .distinct()
            .toList();
    return named.size() == 1 ? Optional.of(named.get(0)) : Optional.empty();
  }

  /** The ids of its messages that have the STAN, time and acquirer of an element 90. */
  Stream<Id> messagesNamedBy(CardRequest.Original named) {
    return approvals.values().stream()
        .filter(one -> one.event().stan().equals(named.stan()))
        .filter(
            one ->
                !named.transmission().isEmpty()
                    && one.event().reference().equals(named.transmission()))
        .map(Approval::id);
  }

  /**
   * Whether a reversal without a remainder means all of its original: its amount is the requested,
   * approved or total one. Any amount does once there is nothing to release.
   *
   * @param amount minor units
   */
  public boolean isReversedInFullBy(Id original, long amount) {
    Approval named = approval(original).orElseThrow();
    // The acquirer may not have counted a partial reversal. A lower, earlier total is ambiguous.
    boolean isTotal =
        amount == authorised - presented || (amount >= authorised && totals.contains(amount));
    if (!isOpen() || isDeclined() || isTotal || amount == named.event().amount()) {
      return true;
    }
    return named.isIncrement()
        ? named.remains() == 0 || amount == named.remains()
        : amount == request.amount() || amount == origin.movement().amount();
  }

  CompletionRule.Candidate<Authorisation> candidateFor(CardRequest advice) {
    return new CompletionRule.Candidate<>(
        this,
        isOpen(),
        request.hasMerchant(advice.acceptance().merchant().strip()),
        request.extras().filter(MessageAnswered.Extras::isPreAuthorisation).isPresent(),
        approvals.values().stream()
            .filter(one -> !one.isWithdrawn() && !(one.isIncrement() && one.isReversed()))
            .map(Approval::event)
            .filter(event -> event.type().isRequest())
            .map(
                event ->
                    new CompletionRule.Approved(
                        event.type() == MessageType.INCREMENT,
                        event.amount(),
                        event.authorisationCode(),
                        event.rrn(),
                        event.terminal()))
            .toList());
  }

  boolean wasLoweredTo(long remains) {
    return loweredTo.contains(remains);
  }

  Set<String> rrns() {
    return approvals.values().stream().map(one -> one.event().rrn()).collect(Collectors.toSet());
  }

  Set<String> codes() {
    return approvals.values().stream()
        .map(one -> one.event().authorisationCode())
        .collect(Collectors.toSet());
  }

  public Instant requested() {
    return origin.time();
  }

  /** Increments do not postpone it. */
  public Instant expires() {
    return origin.time().plusSeconds(origin.phase().timeoutSeconds());
  }

  /** The timeout of a hold that replaces the current one: at least 1, since 0 means never. */
  int secondsLeft(long nowNs) {
    long timeout = origin.phase().timeoutSeconds();
    long passed = Math.max(0, nowNs - origin.timestampNs()) / NS_PER_SECOND;
    return (int) Math.max(1, timeout - passed);
  }

  /** The response to its request. */
  public CardResponse response() {
    return MessageRows.response(request, networkId(), origin.movement().amount());
  }
}
